// Tests the mailer against an SMTP server: mail is delivered once, retried, listed if undeliverable, and kept
// across a restart.

import assert from "node:assert/strict";
import { createSecretKey, randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { type Config, defaultConfig } from "#config/index.ts";
import type { Core } from "#core.ts";
import { checkMail } from "#features/diagnosis/findings/mail.ts";
import { issueCertificate, makeAuthority } from "#features/network/certificates/authority.ts";
import { systemClock } from "#runtime/clock.ts";
import { createTextCipher } from "#runtime/crypto/text-encryption.ts";
import { createLog } from "#runtime/logs/log.ts";
import { Mailer, maxQueuedMails } from "#runtime/mail/outgoing-mail-queue.ts";
import type { Mail } from "#runtime/mail/smtp.ts";
import { systemRandom } from "#runtime/random.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { mailSettings, noTokens } from "#test/fakes/mail/mail-settings.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { partial } from "#test/fakes/partial.ts";
import { untilEqual } from "#test/runner/deadline.ts";

const letter: Mail = {
  to: "amelie@school.example",
  subject: "Reçu n° 7 — été",
  text: "Voici.\n.\nFin.",
  language: "fr",
};
const secrets = createTextCipher(createSecretKey(randomBytes(32)), systemRandom);
const quiet = createLog({ level: "error", sink: { write: () => undefined } });

async function setUpMailer(t: TestContext, mail: Config["mail"], clock = new ManualClock()) {
  const directory = await mkdtemp(join(tmpdir(), "quoin-mail-"));
  const config = { mail };
  const open = (): Mailer =>
    new Mailer({ directory, config, secrets, clock, random: systemRandom, log: quiet, tokens: noTokens });
  t.after(() => rm(directory, { recursive: true, force: true }));
  return { directory, config, clock, open };
}

/** Polls in real time, because the disk and the mail server do not follow the manual clock. */
async function until(isSo: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isSo())) await systemClock.sleep(5);
}

test("a mail is delivered intact with its attachment, and then deleted from disk", async (t) => {
  await using server = await startSmtpServer();
  const { directory, open } = await setUpMailer(t, mailSettings(server.port));
  const mailer = open();
  const attachments = [
    { name: "rapport.csv", type: "text/csv", data: Buffer.from("a;b").toString("base64") },
  ];
  assert.equal(await mailer.send({ ...letter, html: "<p>Voici.</p>", attachments }), true);
  const { from, to, text } = await server.mail();
  assert.deepEqual([from, to], ["print@school.example", ["amelie@school.example"]]);
  assert.match(text, /^Subject: =\?UTF-8\?/m);
  assert.match(text, /^Content-Language: fr$/im);
  assert.match(text, /filename=rapport\.csv/);
  await untilEqual("pending mails and files", async () => [mailer.pending(), await readdir(directory)], [
    [],
    [],
  ]);
  await mailer.close();
});

test("a temporarily rejected mail is retried, even after a restart", async (t) => {
  await using server = await startSmtpServer();
  server.refusesRecipients = "451 4.3.0 later";
  const { clock, open } = await setUpMailer(t, mailSettings(server.port));
  const first = open();
  await first.send(letter);
  await until(() => first.pending()[0]?.failure !== undefined);
  assert.deepEqual(
    [first.pending()[0]?.failure?.problem, first.pending()[0]?.failedAt],
    ["rejected", undefined],
  );
  await first.close();
  server.refusesRecipients = "";
  const second = open();
  await untilEqual("the pending mails", () => second.pending().length, 1);
  assert.equal(server.mails.length, 0);
  clock.advance(60_000);
  await untilEqual("the pending mails", () => second.pending().length, 0);
  assert.equal(server.mails.length, 1);
  await second.close();
});

test("a mail whose recipient is permanently refused stays queued with the server's error, and is sent on a manual retry", async (t) => {
  await using server = await startSmtpServer();
  server.refusesRecipients = "550 5.1.1 no such mailbox";
  const { open } = await setUpMailer(t, mailSettings(server.port));
  const mailer = open();
  await mailer.send(letter);
  await until(() => mailer.pending()[0]?.failedAt !== undefined);
  const { problem, told } = mailer.pending()[0]?.failure ?? {};
  assert.deepEqual([problem, told], ["address", "550 5.1.1 no such mailbox"]);
  server.refusesRecipients = "";
  await mailer.retry();
  assert.equal((await server.mail()).to[0], letter.to);
  await untilEqual("the pending mails", () => mailer.pending().length, 0);
  await mailer.close();
});

test("a full outgoing mail queue rejects a new mail, and the box warns of the lost mail for a week", async (t) => {
  const { directory, clock, open } = await setUpMailer(t, defaultConfig.mail);
  for (let n = 0; n < maxQueuedMails; n++) {
    const waiting = { id: `${n}`, mail: letter, at: 0, tries: 0, nextAt: Number.MAX_SAFE_INTEGER };
    writeFileSync(join(directory, `${n}.json`), JSON.stringify(waiting));
  }
  let mailer = open();
  const core = partial<Core>({
    mailbox: partial({ state: () => undefined }),
    config: defaultConfig,
    zone: "UTC",
    clock,
  });
  const listFindings = () =>
    Array.from(checkMail({ ...core, mailer }, "en"), ({ code, facts }) => [code, facts]);
  assert.equal(await mailer.send(letter), false);
  assert.deepEqual(listFindings(), [
    ["mail-full", { n: maxQueuedMails }],
    ["mail-lost", { n: 1 }],
  ]);
  await mailer.amend(({ id, mail }) => (id === "0" ? undefined : mail));
  assert.deepEqual(listFindings(), [["mail-lost", { n: 1 }]]);
  await mailer.close();
  mailer = open();
  await mailer.close();
  assert.deepEqual(listFindings(), [["mail-lost", { n: 1 }]], "also after a restart");
  clock.advance(7 * 24 * 60 * 60_000);
  assert.deepEqual(listFindings(), []);
});

test("mail errors distinguish problems with the server, account, encryption and certificate", async (t) => {
  const making = { clock: systemClock, random: systemRandom };
  const authority = await makeAuthority("a stranger", making);
  const { key, chain } = await issueCertificate(authority, { dns: ["localhost"], ip: ["127.0.0.1"] }, making);
  await using server = await startSmtpServer({ account: "print:secret", tls: { key, chain } });
  await using bare = await startSmtpServer();
  const right = mailSettings(server.port, { user: "print", password: "secret" });
  const { config, open } = await setUpMailer(t, right);
  const mailer = open();
  const tried = async (mail: Partial<Config["mail"]>): Promise<string> => {
    config.mail = { ...right, ...mail };
    return (await mailer.attempt(letter))?.problem ?? "sent";
  };
  assert.equal(await tried({}), "sent");
  assert.equal(server.mails[0]?.user, "print");
  assert.equal(await tried({ password: "other" }), "sign-in");
  assert.equal(await tried({ encryption: "starttls" }), "certificate");
  assert.equal(await tried({ port: bare.port, user: "", encryption: "starttls" }), "no-tls");
  assert.equal(await tried({ port: 1 }), "unreachable");
  assert.equal(await tried({ server: undefined }), "not-set-up");
  await mailer.close();
});

test("one mail server after the other is tried, each with its own TLS and account", async (t) => {
  const making = { clock: systemClock, random: systemRandom };
  const authority = await makeAuthority("the school", making);
  const { key, chain } = await issueCertificate(authority, { dns: ["localhost"], ip: ["127.0.0.1"] }, making);
  const before = getCACertificates("default");
  setDefaultCACertificates([...before, authority.chain]);
  t.after(() => setDefaultCACertificates(before));
  await using first = await startSmtpServer();
  await using second = await startSmtpServer({ account: "print:secret", tls: { key, chain } });
  await using third = await startSmtpServer({
    account: "quoin:other",
    tls: { key, chain },
    isEncrypted: true,
  });
  const { sender: _, ...local } = defaultConfig.mail.second;
  const { config, clock, open } = await setUpMailer(t, {
    ...mailSettings(first.port),
    second: { ...local, server: "127.0.0.1", port: second.port, user: "print", password: "secret" },
    third: {
      ...local,
      server: "127.0.0.1",
      port: third.port,
      encryption: "tls",
      user: "quoin",
      password: "other",
      sender: "quoin@provider.example",
    },
  });
  const mailer = open();
  const sent = async (): Promise<void> => {
    await mailer.send(letter);
    await untilEqual("the pending mails", () => mailer.pending().length, 0);
  };
  const counts = (): number[] => [first, second, third].map(({ mails }) => mails.length);
  await sent();
  assert.deepEqual(counts(), [1, 0, 0]);
  // The first mail server accepts the mail, but its reply is lost. The second server must then get an
  // identical mail, so that mail clients show only one.
  first.dropsAnswers = true;
  await sent();
  assert.deepEqual(counts(), [2, 1, 0]);
  const idOf = ({ text = "" } = {}): string | undefined => /^Message-ID: (.*)$/im.exec(text)?.[1];
  assert.equal(idOf(second.mails[0]), idOf(first.mails[1]));
  assert.deepEqual([second.mails[0]?.encrypted, second.mails[0]?.user], [true, "print"]);
  assert.deepEqual(
    mailer.servers().map(({ number, failure }) => [number, failure?.problem]),
    [
      [1, "unreachable"],
      [2, undefined],
      [3, undefined],
    ],
  );
  // A permanent rejection by one server must not stop the next from being tried.
  second.refusesRecipients = "550 5.7.1 relaying denied";
  first.refusesRecipients = "451 4.3.0 later";
  await sent();
  assert.deepEqual(counts(), [2, 1, 1]);
  assert.deepEqual([third.mails[0]?.encrypted, third.mails[0]?.from], [true, "quoin@provider.example"]);
  // After a while, the first server is tried again.
  first.dropsAnswers = false;
  first.refusesRecipients = "";
  clock.advance(5 * 60_000);
  await sent();
  assert.deepEqual(counts(), [3, 1, 1]);
  config.mail = { ...config.mail, third: { ...config.mail.third, password: "wrong" } };
  assert.equal((await mailer.attempt(letter, 3))?.problem, "sign-in");
  assert.equal(await mailer.attempt(letter, 1), undefined);
  await mailer.close();
});

test("a mail server that is slow gets each mail once", async (t) => {
  await using server = await startSmtpServer();
  server.delayMs = 100;
  const { open } = await setUpMailer(t, mailSettings(server.port));
  const mailer = open();
  await Promise.all([mailer.send(letter), mailer.send(letter)]);
  await untilEqual("the pending mails", () => mailer.pending().length, 0);
  assert.equal(server.mails.length, 2);
  await mailer.close();
});

test("a mail that is deleted during its delivery is not written back when the delivery fails", async (t) => {
  await using server = await startSmtpServer();
  server.refusesRecipients = "451 4.3.0 later";
  const { directory, open } = await setUpMailer(t, mailSettings(server.port));
  const mailer = open();
  await mailer.send(letter);
  await mailer.amend(() => undefined);
  await mailer.close();
  assert.deepEqual([mailer.pending(), await readdir(directory)], [[], []]);
});
