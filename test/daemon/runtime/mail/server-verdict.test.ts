// Tests when the box believes what the site's mail service says about a sender.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isConfirmedByService } from "#runtime/mail/received/server-verdict.ts";
import { mailWith, textPart } from "#test/fixtures/mails.ts";

const from = "amelie@school.example";
const confirms = (trustedService: string | undefined, ...fields: string[]): boolean =>
  isConfirmedByService(mailWith(textPart, { fields }), from, undefined, {
    trustedService,
    trustedRelays: [],
  });
const verdict = (text: string): string => `Authentication-Results: ${text}`;
const dmarcPass = "dmarc=pass action=none header.from=school.example";
const internal = "X-MS-Exchange-Organization-AuthAs: Internal";

test("Microsoft's headers authenticate senders within the tenant, and external ones that passed DMARC", () => {
  const unsigned = verdict(
    "dkim=none (message not signed)\r\n header.d=none;dmarc=none action=none header.from=school.example;",
  );
  assert.equal(confirms("microsoft", unsigned, internal), true);
  assert.equal(confirms("microsoft", unsigned), false);
  assert.equal(confirms("microsoft", "X-MS-Exchange-Organization-AuthAs: Anonymous", internal), false);
  assert.equal(confirms("microsoft", internal, "X-MS-Exchange-Organization-AuthMechanism: 10"), false);
  for (const name of ["", "mx.microsoft.com 1; "])
    assert.equal(
      confirms("microsoft", verdict(`${name}dkim=none header.d=none;${dmarcPass};compauth=pass`)),
      true,
    );
  assert.equal(confirms("microsoft", unsigned, verdict(dmarcPass)), false);
  assert.equal(confirms("microsoft", verdict("gateway.example; none"), verdict(dmarcPass)), false);
  for (const service of [undefined, "google"])
    assert.equal(confirms(service, internal, verdict(dmarcPass)), false);
});

test("a mail's sender is confirmed only if the trusted server's newest Authentication-Results header passes their domain", () => {
  const isConfirmed = (checks: string): boolean =>
    confirms("google", verdict(`mx.google.com;\r\n       ${checks}`));
  assert.equal(isConfirmed("dkim=pass header.i=@school.example header.s=google"), true);
  assert.equal(
    isConfirmed(`spf=pass (google.com: domain of ${from} designates 192.0.2.1) smtp.mailfrom=${from}`),
    true,
  );
  assert.equal(isConfirmed(`auth=pass smtp.auth=${from}`), true);
  assert.equal(isConfirmed("auth=pass smtp.auth=hugo@school.example"), false);
  assert.equal(isConfirmed("dkim=pass header.d=other.example; dmarc=pass header.from=other.example"), false);
  assert.equal(
    isConfirmed("dkim=pass header.d=school.example; dmarc=fail header.from=school.example"),
    false,
  );
  const ours = (checks: string): string => verdict(`mail.school.example; ${checks}`);
  assert.equal(confirms("Mail.school.example", verdict("filter.example; none"), ours(dmarcPass)), true);
  assert.equal(confirms("mail.school.example", ours("dmarc=none"), ours(dmarcPass)), false);
  assert.equal(confirms("mail.school.example", verdict(`other.example; ${dmarcPass}`)), false);
});

test("sender-supplied text quoted in Authentication-Results is not read as a result", () => {
  for (const checks of [
    `spf=none (domain of a; ${dmarcPass} ;b) smtp.mailfrom=other.example`,
    `spf=none smtp.mailfrom="a; ${dmarcPass} ;"@other.example`,
    `spf=none (domain of a); ${dmarcPass} ;b) smtp.mailfrom=other.example`,
    `arc=pass (i=1 ${dmarcPass})`,
    `spf=pass smtp.mailfrom="${from} "@other.example`,
  ])
    assert.equal(confirms("mx", verdict(`mx; ${checks}`)), false, checks);
});

test("an authentication result that may rest on a partial DKIM signature is not trusted", () => {
  const partial = "DKIM-Signature: v=1; d=school.example;\r\n l = 20; b=AAAA";
  assert.equal(
    confirms("mx", verdict(`mx; dkim=pass header.d=school.example; ${dmarcPass}`), partial),
    false,
  );
  assert.equal(confirms("mx", verdict(`mx; spf=pass smtp.mailfrom=${from}; ${dmarcPass}`), partial), true);
});

test("over SMTP, Authentication-Results is trusted only from the mail service's addresses", () => {
  const raw = mailWith(textPart, { fields: [verdict(`mx; ${dmarcPass}`)] });
  const confirmsFrom = (address: string, ...trustedRelays: string[]): boolean =>
    isConfirmedByService(
      raw,
      from,
      { address, hello: "mx", returnPath: from },
      { trustedService: "mx", trustedRelays },
    );
  assert.equal(confirmsFrom("::ffff:192.0.2.25", "192.0.2.16/28"), true);
  assert.equal(confirmsFrom("192.0.2.99", "192.0.2.16/28"), false);
  assert.equal(confirmsFrom("192.0.2.25"), false);
});
