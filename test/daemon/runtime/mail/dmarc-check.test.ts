// Tests that a signature proves only the author whom the box takes for the sender.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { test } from "node:test";
import { dkimSign } from "mailauth";
import { type MailResolver, verifyMailSender } from "#runtime/mail/received/dmarc-check.ts";
import { parseMailHeader } from "#runtime/mail/received/received-mail.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const { publicKey, privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
const published = publicKey.export({ type: "spki", format: "der" }).toString("base64");
const resolver: MailResolver = async (name) => [
  [name.startsWith("_dmarc.") ? "v=DMARC1; p=reject" : `v=DKIM1; k=rsa; p=${published}`],
];

/** `from` replaces the author that the box reads in the mail. */
async function verifySigned(signingDomain: string, field: string, from?: string) {
  const mail = Buffer.from(`From: ${field}\r\nSubject: To print\r\n\r\nPlease\r\n`);
  const key = privateKey.export({ type: "pkcs8", format: "pem" }).toString();
  const signer = { signingDomain, selector: "quoin", privateKey: key };
  const { signatures } = await dkimSign(mail, { ...signer, signatureData: [signer] });
  const raw = Buffer.concat([Buffer.from(signatures), mail]);
  const author = { from: from ?? (await parseMailHeader(raw))?.from };
  return verifyMailSender(raw, author, undefined, { resolver, clock: new ManualClock() });
}

test("a domain's signature proves its author, in any spelling of the domain", async () => {
  assert.equal(await verifySigned("school.example", "Ann <Ann@School.Example>"), "proven");
  assert.equal(await verifySigned("xn--cole-9oa.example", "ann@xn--cole-9oa.example"), "proven");
});

test("a signature proves nothing if the libraries read different domains in the From field", async () => {
  assert.equal(await verifySigned("school.example", "ann@school.example(comment).test"), "named");
  assert.equal(await verifySigned("school.example", "ann@school.example", "ann@other.example"), "named");
});
