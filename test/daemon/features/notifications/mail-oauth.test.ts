// Tests mail by OAuth against a real Dovecot and the simulated token services, and the findings about mail.
import assert from "node:assert/strict";
import { createSecretKey, randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { type Config, defaultConfig } from "#config/index.ts";
import type { Core } from "#core.ts";
import { minuteMs } from "#domain/time-units.ts";
import { checkMail } from "#features/diagnosis/findings/mail.ts";
import { systemClock } from "#runtime/clock.ts";
import { CloudTokens } from "#runtime/clouds/cloud-tokens.ts";
import { createTextCipher } from "#runtime/crypto/text-encryption.ts";
import { createLog } from "#runtime/logs/log.ts";
import type { MailTokens } from "#runtime/mail/mail-accounts.ts";
import { Mailer } from "#runtime/mail/outgoing-mail-queue.ts";
import { listUnread } from "#runtime/mail/received/imap-connection.ts";
import { WatchedMailbox } from "#runtime/mail/received/watched-mailbox.ts";
import { systemRandom as random } from "#runtime/random.ts";
import { until } from "#test/e2e/support/box-process.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { clientOfClouds } from "#test/fakes/clouds/client.ts";
import { startClouds } from "#test/fakes/clouds/clouds.ts";
import { printAddress, startMailHost } from "#test/fakes/clouds/mail-host.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { mailSettings, noTokens } from "#test/fakes/mail/mail-settings.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("dovecot", "submission-login", "root", "openssl");
const letter = { to: "amelie@school.example", subject: "Report", text: "Here it is.", language: "en" };
const secrets = createTextCipher(createSecretKey(randomBytes(32)), random);

async function openMail(t: TestContext, settings: Partial<Config>, tokens: MailTokens = noTokens) {
  const config = structuredClone({ ...defaultConfig, ...settings });
  const directory = await mkdtemp(join(tmpdir(), "quoin-mail-"));
  const clock = new ManualClock();
  const log = createLog({ level: "error", sink: { write: () => undefined } });
  const parts = { directory, config, tokens, secrets, clock, random, log };
  const [mailer, mailbox] = [new Mailer(parts), new WatchedMailbox(parts)];
  t.after(async () => {
    await mailer.close();
    await rm(directory, { recursive: true, force: true });
  });
  const core = { config, clock, mailer, mailbox, zone: "UTC" } as unknown as Core;
  return {
    config,
    clock,
    mailer,
    mailbox,
    findings: () => [...checkMail(core, "en")].map(({ level, code }) => `${level} ${code}`),
    remedies: () =>
      [...checkMail(core, "en")]
        .map(({ facts }) => (facts && "remedy" in facts ? facts.remedy : ""))
        .join(" "),
    /** Returns how sending and reading go. */
    tryBoth: async () => {
      const [sent, read] = [await mailer.attempt(letter), await mailbox.read(listUnread)];
      return [sent, "failure" in read ? read.failure : undefined].map(
        (one) => one?.cloud ?? one?.problem ?? "works",
      );
    },
  };
}

async function openCloudMail(t: TestContext, mechanisms: string) {
  const clouds = await startClouds();
  const host = await startMailHost(clouds, { tls: false, mechanisms });
  t.after(async () => {
    await host[Symbol.asyncDispose]();
    await clouds[Symbol.asyncDispose]();
  });
  const mail = mailSettings(host.dovecot.submissionPort, { signIn: "oauth" });
  const { server, encryption, signIn } = mail;
  const reading = { server, encryption, signIn, port: host.dovecot.port, address: printAddress };
  const tokens = new CloudTokens({ http: clientOfClouds(clouds), clock: systemClock });
  const settings = { mail, mailToPrint: { ...defaultConfig.mailToPrint, ...reading } };
  const countTokens = (): number =>
    clouds.requests.filter(({ url }) => url.pathname.endsWith("/token")).length;
  return { clouds, ...host, countTokens, ...(await openMail(t, settings, tokens)) };
}

test("a Microsoft mail account reports a wrong secret or missing permission, and sends and receives once both are set", {
  skip,
}, async (t) => {
  const { clouds, config, tryBoth, findings, remedies, countTokens, relay } = await openCloudMail(
    t,
    "xoauth2",
  );
  const { identity, tenant } = clouds.microsoft;
  const application = identity.register({ outlookRoles: [] });
  const { clientId, secret, secretId } = application;
  assert.deepEqual(await tryBoth(), ["no-secret", "no-secret"]);
  Object.assign(config.mail.oauth, { tenant: tenant.id, clientId, secret: secretId });
  assert.deepEqual(await tryBoth(), ["secret-wrong", "secret-wrong"]);
  assert.deepEqual(findings(), ["needs mail-stuck", "needs mailbox-unread"]);
  assert.match(remedies(), /not its Secret ID/);

  Object.assign(config.mail.oauth, { secret });
  assert.deepEqual(findings(), [], "a failure is forgotten with the settings that caused it");
  application.mailboxes.push(printAddress);
  application.outlookRoles.push("SMTP.SendAsApp");
  assert.deepEqual(await tryBoth(), ["works", "microsoft-refused"]);
  assert.deepEqual(findings(), ["needs mailbox-unread"]);
  application.outlookRoles.push("IMAP.AccessAsApp");
  assert.deepEqual([await tryBoth(), findings()], [["works", "works"], []]);

  const before = countTokens();
  await tryBoth();
  assert.equal(countTokens(), before);
  identity.expireTokens();
  assert.deepEqual([await tryBoth(), countTokens()], [["works", "works"], before + 1]);
  assert.deepEqual(
    relay.mails.map(({ from, to }) => `${from} ${to}`),
    Array(4).fill(`${printAddress} ${letter.to}`),
  );
});

test("Google mail is queued until domain-wide delegation is granted, and then sent", {
  skip,
}, async (t) => {
  const made = await openCloudMail(t, "xoauth2 oauthbearer");
  const { clouds, config, clock, mailer, relay, tryBoth, findings, remedies } = made;
  const account = clouds.google.identity.register({ delegatedScopes: [] });
  clouds.google.directory.addUser("print");
  Object.assign(config.mail.oauth, { provider: "google", secret: account.keyFile });
  assert.deepEqual(await tryBoth(), ["delegation-missing", "delegation-missing"]);
  assert.ok(remedies().includes(`client ID ${account.clientId} with the scope https://mail.google.com/`));

  await mailer.send(letter);
  for (const minutes of [1, 5, 15, 60, 240]) {
    await mailer.sendDue();
    clock.advance(minutes * minuteMs);
  }
  await mailer.sendDue();
  assert.equal(mailer.pending()[0]?.tries, 5);
  account.delegatedScopes.push("https://mail.google.com/");
  clock.advance(10 * minuteMs);
  await mailer.sendDue();
  assert.deepEqual(mailer.pending(), [], "the mail left within ten minutes of the repair");
  assert.match((await relay.mail()).text, /Subject: Report/);
  assert.deepEqual([await tryBoth(), findings()], [["works", "works"], []]);
});

test("an unreachable mail server gives a notice, which turns urgent after five minutes", async (t) => {
  const port = await freePort();
  const reading = { server: "127.0.0.1", port, encryption: "none", address: printAddress } as const;
  const mailToPrint = { ...defaultConfig.mailToPrint, ...reading };
  const { clock, tryBoth, findings } = await openMail(t, { mail: mailSettings(port), mailToPrint });
  assert.deepEqual(await tryBoth(), ["unreachable", "unreachable"]);
  assert.deepEqual(findings(), ["advice mail-stuck", "advice mailbox-unread"]);
  clock.advance(5 * minuteMs);
  await tryBoth();
  assert.deepEqual(findings(), ["needs mail-stuck", "needs mailbox-unread"]);
});

test("a permanent SMTP error about the box's own account loses no mail", async (t) => {
  await using server = await startSmtpServer();
  const { mailer, findings } = await openMail(t, { mail: mailSettings(server.port) });
  const replies = {
    "530 5.7.57 Client not authenticated to send mail.": "sign-in-needed",
    "535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Tenant.":
      "smtp-off",
    "550 5.7.30 Basic authentication is not supported for Client Submission.": "oauth-needed",
    "554 5.2.252 SendAsDenied; print@school.example not allowed to send as head@school.example": "sender",
    "550 5.4.5 Daily user sending limit exceeded.": "quota",
  };
  for (const [response, problem] of Object.entries(replies)) {
    server.refusesRecipients = response;
    const failure = await mailer.attempt(letter);
    assert.deepEqual([failure?.problem, failure?.told, failure?.isFinal], [problem, response, false]);
    assert.deepEqual(findings(), ["needs mail-stuck"]);
  }
  server.refusesRecipients = "";
  await mailer.attempt(letter);
  server.refusesRecipients = "550 5.1.1 no such mailbox";
  assert.deepEqual([(await mailer.attempt(letter))?.isFinal, findings()], [true, []]);
  server.refusesRecipients = "452 4.2.2 this mailbox is full";
  await mailer.send(letter);
  await until("a try", async () => mailer.pending()[0]?.failure);
  assert.deepEqual(findings(), ["advice mail-waits"]);
});

test("the mail OAuth secret gives a notice 30 days before expiry, and an urgent one from 7 days", async (t) => {
  const { config, clock, findings } = await openMail(t, { mail: mailSettings(9, { signIn: "oauth" }) });
  const findingsFor = (days: number): string[] => {
    const secretEndsOn = new Date(clock.now() + days * 24 * 60 * minuteMs).toISOString().slice(0, 10);
    Object.assign(config.mail.oauth, { secretEndsOn });
    return findings();
  };
  assert.deepEqual([31, 30, 7].map(findingsFor), [
    [],
    ["advice mail-secret-ends"],
    ["needs mail-secret-ends"],
  ]);
});
