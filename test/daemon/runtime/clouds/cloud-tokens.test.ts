// Tests the token client against the simulated token services of Microsoft and Google.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { CloudTokens } from "#runtime/clouds/cloud-tokens.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { clientOfClouds } from "#test/fakes/clouds/client.ts";
import { startClouds } from "#test/fakes/clouds/clouds.ts";
import { googleScopes } from "#test/fakes/clouds/google-identity.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("openssl");
const outlook = "https://outlook.office365.com/.default";
const mailbox = "print@school.example";

async function visit(t: TestContext) {
  const clock = new ManualClock();
  const clouds = await startClouds(clock);
  t.after(() => clouds[Symbol.asyncDispose]());
  const application = clouds.microsoft.identity.register({ mailboxes: [mailbox] });
  const { clientId, secret } = application;
  const microsoft = { cloud: "microsoft", tenant: "school.example", clientId, secret } as const;
  return {
    clock,
    clouds,
    application,
    microsoft,
    tokens: new CloudTokens({ http: clientOfClouds(clouds), clock }),
  };
}

test("an OAuth token is cached until shortly before expiry, and never reused for another secret", {
  skip,
}, async (t) => {
  const { clock, clouds, microsoft, tokens } = await visit(t);
  const [first, shared] = await Promise.all([tokens.get(microsoft, outlook), tokens.get(microsoft, outlook)]);
  assert.ok(clouds.opensMailbox(first, mailbox, "imap"));
  clock.advance(50 * 60_000);
  assert.deepEqual([shared, await tokens.get(microsoft, outlook), clouds.requests.length], [first, first, 1]);
  await assert.rejects(tokens.get({ ...microsoft, secret: "other" }, outlook), { code: "secret-wrong" });
  clock.advance(6 * 60_000);
  const second = await tokens.get(microsoft, outlook);
  tokens.forget(microsoft, outlook);
  assert.equal(new Set([first, second, await tokens.get(microsoft, outlook)]).size, 3);
});

test("Microsoft tokens can be requested with a certificate, and each refusal has an error code", {
  skip,
}, async (t) => {
  const { clouds, application, microsoft, tokens } = await visit(t);
  const { identity } = clouds.microsoft;
  const { key, cert } = identity.addCertificate(application);
  assert.ok(
    clouds.opensMailbox(await tokens.get({ ...microsoft, secret: cert + key }, outlook), mailbox, "smtp"),
  );
  const refused = (changed: object, error: object) =>
    assert.rejects(tokens.get({ ...microsoft, ...changed }, outlook), error);
  await refused({ secret: cert }, { code: "certificate-refused" });
  await refused({ tenant: "other.example" }, { code: "tenant-unknown" });
  await refused({ tenant: "../common" }, { code: "tenant-unknown", detail: "" });
  await refused({ clientId: application.secretId }, { code: "application-unknown" });
  identity.troubles.add("throttled", { retryAfter: 2.5 });
  await refused({}, { code: "cloud-busy", retryAfterMs: 2500 });
  for (const damage of ["html", "truncated", "broken"] as const) {
    identity.troubles.add(damage);
    await refused({}, { code: "cloud-garbled" });
  }
  application.secretExpired = true;
  await refused({}, { code: "secret-expired", detail: "AADSTS7000222" });
});

test("a Google service account gets a user's token from Google's own URL, and each refusal has a code", {
  skip,
}, async (t) => {
  const { clouds, tokens } = await visit(t);
  const account = clouds.google.identity.register({ tokenUrl: `${clouds.origin}/elsewhere` });
  clouds.google.directory.addUser("print");
  const google = { cloud: "google", secret: account.keyFile, subject: mailbox } as const;
  assert.ok(clouds.opensMailbox(await tokens.get(google, googleScopes.mail), mailbox, "smtp"));
  assert.deepEqual(
    clouds.requests.map(({ url }) => url.href),
    ["https://oauth2.googleapis.com/token"],
  );
  const refused = (changed: object, error: object) =>
    assert.rejects(tokens.get({ ...google, ...changed }, googleScopes.users), error);
  await refused({ secret: account.keyFile.slice(0, 900) }, { code: "key-unreadable", detail: "" });
  await refused({ subject: "nobody@school.example" }, { code: "subject-unknown" });
  account.delegatedScopes = [];
  await refused({}, { code: "delegation-missing", detail: account.clientId });
  account.keyDeleted = true;
  await refused({}, { code: "key-refused" });
});
