// Tests printing by mail, with real DKIM signatures, over SMTP and from a mailbox.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { test } from "node:test";
import { dkimSign } from "mailauth";
import { simpleParser } from "mailparser";
import { createTransport } from "nodemailer";
import type Mail from "nodemailer/lib/mailer";
import type { Options as SMTPOptions } from "nodemailer/lib/smtp-transport";
import type { ScannerName, UserId } from "#domain/ids.ts";
import { noScanning } from "#domain/jobs/scans/scan.ts";
import { refuse } from "#domain/refusal.ts";
import type { Upload } from "#features/jobs/listeners/uploads.ts";
import { printMail } from "#features/jobs/mail-print.ts";
import { issueCertificate, makeAuthority } from "#features/network/certificates/authority.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import type { MailResolver } from "#runtime/mail/received/dmarc-check.ts";
import { fetchMail } from "#runtime/mail/received/imap-mailbox.ts";
import { MailboxBacklog } from "#runtime/mail/received/mailbox-backlog.ts";
import { parseMailHeader } from "#runtime/mail/received/received-mail.ts";
import { startSmtpListener } from "#runtime/mail/received/smtp-listener.ts";
import type { Tls } from "#runtime/network/tls.ts";
import { systemRandom } from "#runtime/random.ts";
import { setQuota } from "#test/daemon/state/limits/counted-jobs.ts";
import { amelie, colorCapabilities, createSchool, hall, operator, pages } from "#test/daemon/state/school.ts";
import { type FakeBox, fakeBox } from "#test/fakes/api/api-box.ts";
import type { BoxParts } from "#test/fakes/api/api-parts.ts";
import { noScans } from "#test/fakes/api/api-scans.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { startDovecot } from "#test/fakes/mail/dovecot.ts";
import { mailboxAt, mailSettings } from "#test/fakes/mail/mail-settings.ts";
import { type SmtpServer, startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { attachedPart, mailWith, multipart, textPart } from "#test/fixtures/mails.ts";
import { needs } from "#test/setup/tools.ts";

const address = "documents@school.example";
const { publicKey, privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
const published = publicKey.export({ type: "spki", format: "der" }).toString("base64");
const records: Readonly<Record<string, readonly string[]>> = {
  "TXT quoin._domainkey.school.example": [`v=DKIM1; k=rsa; p=${published}`],
  "TXT _dmarc.school.example": ["v=DMARC1; p=reject"],
};
const resolver: MailResolver = async (name, type) => {
  const found = records[`${type} ${name}`];
  if (!found) throw Object.assign(new Error("no such name"), { code: "ENOTFOUND" });
  return found.map((text) => [text]);
};

const dkim = {
  domainName: "school.example",
  keySelector: "quoin",
  privateKey: privateKey.export({ type: "pkcs8", format: "pem" }).toString(),
};
const letter: Mail.Options = {
  from: "Amélie <amelie@school.example>",
  to: address,
  subject: "To print",
  text: "Please",
  attachments: [
    { filename: "CV.pdf", content: "%PDF-1.7 one" },
    { filename: "Letter.pdf", content: "%PDF-1.7 two" },
    { filename: "Empty.pdf", content: "" },
  ],
};

async function composeMail(mail: Mail.Options, signed: boolean): Promise<Buffer> {
  const { message } = await createTransport({ streamTransport: true, buffer: true }).sendMail({
    ...mail,
    ...(signed ? { dkim } : {}),
  });
  return message as Buffer;
}

function boxWithAmelie(port: number): FakeBox {
  const fake = fakeBox();
  fake.world.records.clear();
  for (const [key, record] of createSchool().records) fake.world.records.set(key, record);
  const change = { email: "amelie@school.example", enteredEmail: "amelie@school.example", language: "en" };
  fake.world.must({ name: "change-user", by: operator, user: amelie, change });
  fake.config.mail = mailSettings(port, { sender: address });
  // Send uploads to the school's queue, whose printer has prices.
  const deps = { ...fake.deps, upload: (one: Upload) => uploadTo(fake, one) };
  return { ...fake, deps };
}

async function uploadTo(fake: FakeBox, { document, title, user, account }: Upload) {
  let bytes = 0;
  for await (const chunk of document) bytes += chunk.length;
  return bytes === 0
    ? refuse("document-empty")
    : fake.hold(title, user.id, { queue: pages, ...(account ? { activity: account } : {}) });
}

const intakeOptions = {
  clock: new ManualClock(),
  address: () => address,
  admits: () => true,
  log: createLog({ level: "error" }),
};

const heldTitles = ({ deps }: FakeBox, user: UserId = amelie) =>
  deps.accounting.query({ name: "jobs", user }).map(({ title }) => title);

test("a signed mail creates one job per attachment, and the reply gives price, printer and errors", async (t) => {
  await using answers = await startSmtpServer();
  const fake = boxWithAmelie(answers.port);
  const listener = await startSmtpListener(
    { host: "127.0.0.1", port: 0 },
    { ...intakeOptions, take: (raw, origin) => printMail(fake.deps, raw, origin, resolver) },
  );
  t.after(() => listener.close());
  const transport = createTransport({ host: "127.0.0.1", port: listener.port, ignoreTLS: true, dkim });
  const mail = { ...letter, messageId: "<one@school.example>", date: new Date(0) };
  await transport.sendMail(mail);
  await transport.sendMail(mail);
  assert.deepEqual(heldTitles(fake).toSorted(), ["CV.pdf", "Letter.pdf"]);
  const { to, text } = await answers.mail();
  assert.deepEqual(to, ["amelie@school.example"]);
  const plain = text.replaceAll(/=\n/g, "").replaceAll("=E2=82=AC", "€");
  assert.match(plain, /CV\.pdf.*2 pages, €0\.10 at hall/);
  assert.match(plain, /Empty\.pdf.*was not taken/);
  assert.equal(answers.mails.length, 1);
  await assert.rejects(
    transport.sendMail({ ...letter, to: "office@school.example" }),
    /nobody here has this address/,
  );
});

test("a mailed job's subject selects the paying budget, and the reply names it", async (t) => {
  await using answers = await startSmtpServer();
  const fake = boxWithAmelie(answers.port);
  const owner = { kind: "department", name: "Letters" } as const;
  fake.world.must({ name: "change-user", by: operator, user: amelie, change: { department: owner.name } });
  fake.world.must({ name: "set-budget", by: operator, owner, change: { unlimited: true } });
  const listener = await startSmtpListener(
    { host: "127.0.0.1", port: 0 },
    { ...intakeOptions, take: (raw, origin) => printMail(fake.deps, raw, origin, resolver) },
  );
  t.after(() => listener.close());
  const transport = createTransport({ host: "127.0.0.1", port: listener.port, ignoreTLS: true, dkim });
  await transport.sendMail({ ...letter, subject: "Monday [Payeur : letters]" });
  const { text } = await answers.mail();
  assert.match(text.replaceAll(/=\n/g, ""), /CV\.pdf.*Paid by the budget of .*Letters/);
});

test("the reply to a mailed job says that the quota is too small, and what could be printed", async () => {
  await using answers = await startSmtpServer();
  const fake = boxWithAmelie(answers.port);
  setQuota(fake.world, { kind: "user", name: amelie }, { pages: 1 });
  const capabilities = { ...colorCapabilities, pageRanges: true };
  fake.world.must({ name: "report-printer", by: operator, printer: hall, capabilities });
  await printMail(fake.deps, await composeMail(letter, false), undefined, resolver);
  const text = (await answers.mail()).text.replaceAll(/=\n/g, "");
  assert.match(text, /CV\.pdf.*2 pages.*1 page left.*you can choose: Print the first page/);
});

test("the reply to a mailed job says why its owner is suspended", async () => {
  await using answers = await startSmtpServer();
  const fake = boxWithAmelie(answers.port);
  const change = { suspension: { reason: "Flyers", zone: "UTC" } };
  fake.world.must({ name: "change-user", by: operator, user: amelie, change });
  await printMail(fake.deps, await composeMail(letter, true), undefined, resolver);
  assert.match((await answers.mail()).text.replaceAll(/=\n/g, ""), /CV\.pdf.*suspended\. Reason: Flyers/);
});

for (const startsWithTls of [false, true])
  test(`the SMTP listener ${startsWithTls ? "starts with" : "offers"} TLS, picks up a new certificate, and can require TLS`, async (t) => {
    const making = { clock: systemClock, random: systemRandom };
    const authority = await makeAuthority("the school", making);
    const names = { dns: ["quoin.school.example"], ip: [] };
    let identity = await issueCertificate(authority, names, making);
    const tls: Tls = { choose: async () => identity };
    const taken: string[] = [];
    const take = async (raw: Buffer): Promise<"done"> => {
      taken.push(raw.toString());
      return "done";
    };
    const listener = await startSmtpListener(
      { host: "127.0.0.1", port: 0 },
      { ...intakeOptions, take, tls, startsWithTls, admits: (_address, isEncrypted) => isEncrypted },
    );
    t.after(() => listener.close());
    const sent = (how: SMTPOptions) =>
      createTransport({ host: "127.0.0.1", port: listener.port, ...how }).sendMail(letter);
    if (!startsWithTls)
      await assert.rejects(sent({ ignoreTLS: true }), /must issue a STARTTLS command first/);
    const trusting = {
      secure: startsWithTls,
      requireTLS: true,
      tls: { ca: authority.chain, servername: "quoin.school.example" },
    };
    await sent(trusting);
    identity = await issueCertificate(await makeAuthority("another", making), names, making);
    await assert.rejects(sent(trusting), /certificate/);
    assert.equal(taken.length, 1);
  });

test("an unsigned or two-author mail needs its owner's confirmation, and auto-replies are ignored", async () => {
  await using answers = await startSmtpServer();
  const fake = boxWithAmelie(answers.port);
  const strengths = (): string[] =>
    fake.deps.accounting.query({ name: "jobs", user: amelie }).map(({ sender }) => sender.strength);
  const uploads: (string | undefined)[] = [];
  const { upload } = fake.deps;
  const watched: typeof upload = (one) => {
    uploads.push(one.sender?.strength);
    return upload(one);
  };
  const deps = { ...fake.deps, upload: watched };
  const one = { ...letter, attachments: [{ filename: "CV.pdf", content: "%PDF" }] };
  assert.equal(await printMail(deps, await composeMail(one, false), undefined, resolver), "done");
  assert.deepEqual(uploads, ["named"]);
  assert.equal(strengths().length, 1);
  assert.match((await answers.mail()).text, /could not check who sent/);
  const twoAuthors = Buffer.concat([
    Buffer.from("From: boss@school.example\r\n"),
    await composeMail(one, true),
  ]);
  await printMail(deps, twoAuthors, undefined, resolver);
  await printMail(
    deps,
    await composeMail({ ...one, headers: { "Auto-Submitted": "auto-replied" } }, true),
    undefined,
    resolver,
  );
  assert.deepEqual(uploads, ["named"]);
  const silent: MailResolver = () =>
    Promise.reject(Object.assign(new Error("timeout"), { code: "ETIMEOUT" }));
  assert.equal(
    await printMail(deps, await composeMail({ ...one, subject: "later" }, true), undefined, silent),
    "later",
  );
  assert.deepEqual(uploads, ["named"]);
});

test("two boxes that read one mailbox make one job of each document", {
  skip: needs("dovecot", "root"),
}, async () => {
  await using answers = await startSmtpServer();
  await using mailbox = await startDovecot();
  const fake = boxWithAmelie(answers.port);
  await mailbox.deliver(
    await composeMail({ ...letter, attachments: [{ filename: "CV.pdf", content: "%PDF" }] }, true),
  );
  const look = (): Promise<number> =>
    fetchMail(mailboxAt(mailbox), (raw) => printMail(fake.deps, raw, undefined, resolver));
  await Promise.all([look(), look()]);
  assert.deepEqual(heldTitles(fake), ["CV.pdf"]);
  await look();
  assert.equal(await mailbox.unread(), 0);
  assert.deepEqual(heldTitles(fake), ["CV.pdf"]);
});

test("a scanner's mails are imported once as scans, and mails that spoof its address are dropped", {
  skip: needs("dovecot", "root"),
}, async () => {
  await using answers = await startSmtpServer();
  await using mailbox = await startDovecot();
  const fake = boxWithAmelie(answers.port);
  const scanner = { name: "copier" as ScannerName, mail: "Copier@school.example" };
  fake.world.must({ name: "set-scanning", by: operator, scanning: { ...noScanning, scanners: [scanner] } });
  const scans: string[] = [];
  // The spool is full on the first attempt.
  let isFull = true;
  const take: BoxParts["scans"]["mailed"]["take"] = async ({ scanner: from, mail }) => {
    if (isFull) return "later";
    for (const { title, content } of mail.documents) scans.push(`${from} ${title} ${content}`);
    return "done";
  };
  const deps = { ...fake.deps, scans: { ...noScans, mailed: { ...noScans.mailed, take } } };
  const scan = {
    ...letter,
    from: "copier@school.example",
    attachments: [{ filename: "Scan001.pdf", content: "%PDF scanned" }],
  };
  await mailbox.deliver(
    await composeMail({ ...scan, headers: { "Auto-Submitted": "auto-generated" } }, true),
  );
  await mailbox.deliver(
    await composeMail({ ...scan, attachments: [{ filename: "Forged.pdf", content: "%PDF forged" }] }, false),
  );
  const look = (): Promise<number> =>
    fetchMail(mailboxAt(mailbox), (raw) => printMail(deps, raw, undefined, resolver));
  await look();
  assert.deepEqual([scans, await mailbox.unread()], [[], 1]);
  isFull = false;
  // Let the ten minutes pass in which another box could still be processing the mail.
  fake.world.now += 10 * 60_000;
  await look();
  await look();
  assert.deepEqual([scans, await mailbox.unread()], [["copier Scan001.pdf %PDF scanned"], 0]);
  assert.deepEqual([heldTitles(fake), answers.mails.length], [[], 0]);
});

const head = "From: amelie@school.example\r\n";
const tooManyParts = `${head}Content-Type: multipart/mixed; boundary=b\r\n\r\n${"--b\r\n\r\na\r\n".repeat(2_000)}`;

test("an unreadable mail gets a permanent SMTP error", async (t) => {
  const fake = boxWithAmelie(1);
  const listener = await startSmtpListener(
    { host: "127.0.0.1", port: 0 },
    { ...intakeOptions, take: (raw, origin) => printMail(fake.deps, raw, origin, resolver) },
  );
  t.after(() => listener.close());
  const transport = createTransport({ host: "127.0.0.1", port: listener.port, ignoreTLS: true });
  const envelope = { from: "amelie@school.example", to: address };
  for (const raw of [
    tooManyParts,
    `${head}${"A: b\r\n".repeat(50_000)}\r\na`,
    `${head}\r\n${"a".repeat(1_100_000)}`,
  ])
    await assert.rejects(transport.sendMail({ envelope, raw }), { responseCode: 554 });
});

test("a mail that cannot be read is set aside in the mailbox, and the next one is printed", {
  skip: needs("dovecot", "root"),
}, async () => {
  await using answers = await startSmtpServer();
  await using mailbox = await startDovecot();
  const fake = boxWithAmelie(answers.port);
  await mailbox.deliver(Buffer.from(tooManyParts));
  await mailbox.deliver(
    await composeMail({ ...letter, attachments: [{ filename: "CV.pdf", content: "%PDF" }] }, true),
  );
  await fetchMail(mailboxAt(mailbox), (raw) => printMail(fake.deps, raw, undefined, resolver));
  assert.deepEqual([heldTitles(fake), await mailbox.unread(), await mailbox.flagged()], [["CV.pdf"], 0, 1]);
});

const answerFrom = async (answers: SmtpServer): Promise<string> =>
  (await simpleParser((await answers.mail()).text)).text ?? "";

/** Returns the strength with which a mail's first document is submitted, or the outcome if there is none. */
async function strengthOf(fake: FakeBox, raw: Buffer, names = resolver): Promise<string> {
  let strength: string | undefined;
  const upload = async ({ sender }: Upload) => {
    strength ??= sender?.strength;
    return refuse("document-empty");
  };
  const outcome = await printMail({ ...fake.deps, upload }, raw, undefined, names);
  return strength ?? outcome;
}

const worksheet = attachedPart("Worksheet.pdf", "application/pdf", "%PDF");
const failingNames: MailResolver = () =>
  Promise.reject(Object.assign(new Error("server failure"), { code: "ESERVFAIL" }));

test("a DKIM signature over only part of a mail does not authenticate the sender", async () => {
  await using answers = await startSmtpServer();
  const fake = boxWithAmelie(answers.port);
  const sign = async (raw: Buffer, maxBodyLength?: number, headerList = "from:subject"): Promise<Buffer> => {
    const signer = {
      signingDomain: dkim.domainName,
      selector: dkim.keySelector,
      privateKey: dkim.privateKey,
    };
    const signatureData = [{ ...signer, ...(maxBodyLength === undefined ? {} : { maxBodyLength }) }];
    const { signatures } = await dkimSign(raw, { ...signer, headerList, signatureData });
    return Buffer.concat([Buffer.from(signatures), raw]);
  };
  const mail = (): Buffer => mailWith(multipart("mixed", textPart, worksheet));
  const withField = async (field: string) => Buffer.concat([Buffer.from(`${field}\r\n`), await sign(mail())]);
  assert.equal(await strengthOf(fake, await sign(mail())), "proven");
  assert.equal(await strengthOf(fake, await sign(mail(), 100_000)), "proven");
  assert.equal(await strengthOf(fake, await sign(mail(), 20)), "named");
  assert.equal(await strengthOf(fake, await sign(mail(), undefined, "from:to")), "named");
  assert.equal(await strengthOf(fake, await withField("Subject: [payer: Letters]")), "named");
  assert.equal(await strengthOf(fake, await withField("Message-ID: <again@school.example>")), "named");
});

test("a mail provider's Authentication-Results header is trusted only once that provider is configured", async () => {
  await using answers = await startSmtpServer();
  const fake = boxWithAmelie(answers.port);
  const internal = (): Buffer =>
    mailWith(worksheet, { fields: ["X-MS-Exchange-Organization-AuthAs: Internal"] });
  assert.equal(await strengthOf(fake, internal()), "named");
  fake.config.mailToPrint = { ...fake.config.mailToPrint, trustedService: "microsoft" };
  assert.equal(await strengthOf(fake, internal(), failingNames), "proven");
});

test("a mail through a group address is printed, and a delivery report is not", async () => {
  await using answers = await startSmtpServer();
  const fake = boxWithAmelie(answers.port);
  const fields = ["List-ID: <print.school.example>", "Precedence: list"];
  assert.equal(await strengthOf(fake, mailWith(textPart, { fields })), "done");
  assert.equal(await strengthOf(fake, mailWith(multipart("report", textPart, worksheet))), "done");
  assert.equal(await strengthOf(fake, mailWith(worksheet, { fields })), "named");
  assert.match(await answerFrom(answers), /Worksheet\.pdf/);
  const rewritten = { from: address, fields: [...fields, "X-Original-Sender: Amelie@school.example"] };
  assert.equal(await strengthOf(fake, mailWith(worksheet, rewritten)), "named");
});

test("the reply to a mailed job lists the free pages, the total price and skipped attachments", async () => {
  await using answers = await startSmtpServer();
  const fake = boxWithAmelie(answers.port);
  setQuota(fake.world, { kind: "user", name: amelie }, { pages: 3 }, { offered: { beyond: "credit" } });
  const parts = [
    attachedPart("CV.pdf", "application/pdf", "%PDF"),
    worksheet,
    attachedPart("image001.gif", "image/gif", "GIF89a"),
    attachedPart("winmail.dat", "application/ms-tnef", "no winmail"),
  ];
  await printMail(fake.deps, mailWith(multipart("mixed", textPart, ...parts)), undefined, resolver);
  const text = await answerFrom(answers);
  assert.match(text, /^“CV\.pdf”: 2 pages, €0\.00 at hall\. Free/);
  assert.match(text, /All together: €0\.05 at hall\./);
  assert.match(text, /“winmail\.dat” was not taken\. It can't be opened/);
  assert.match(text, /1 small picture was left out as a logo/);
});

test("a person whose mail in the mailbox is too large is told so, once", async () => {
  await using answers = await startSmtpServer();
  const fake = boxWithAmelie(answers.port);
  const start = mailWith(worksheet);
  const take = () => printMail(fake.deps, start, undefined, resolver, { isTooLarge: true, isOverdue: false });
  assert.deepEqual([await take(), await take()], ["too-large", "too-large"]);
  assert.match(await answerFrom(answers), /^Your e-mail is too large/);
  assert.deepEqual([heldTitles(fake), answers.mails.length], [[], 1]);
});

test("mails with failing DNS block no others, and are accepted as unverified after ten minutes", {
  skip: needs("dovecot", "root"),
}, async () => {
  await using answers = await startSmtpServer();
  await using mailbox = await startDovecot();
  const fake = boxWithAmelie(answers.port);
  for (let n = 0; n < 52; n++) await mailbox.deliver(mailWith(textPart, { from: "news@broken.example" }));
  await mailbox.deliver(mailWith(worksheet));
  const clock = new ManualClock();
  const backlog = new MailboxBacklog(clock);
  const look = () =>
    fetchMail(
      mailboxAt(mailbox),
      (raw, fetched) => printMail(fake.deps, raw, undefined, failingNames, fetched),
      backlog,
    );
  await look();
  assert.deepEqual([heldTitles(fake), await mailbox.unread()], [[], 1]);
  clock.advance(10 * 60_000);
  await look();
  assert.deepEqual([heldTitles(fake), await mailbox.unread()], [["Worksheet.pdf"], 0]);
  assert.match(await answerFrom(answers), /could not check who sent/);
});

test("a mail that another box claimed and never finished is kept, and taken after ten minutes", async () => {
  await using answers = await startSmtpServer();
  const fake = boxWithAmelie(answers.port);
  const raw = await composeMail(letter, true);
  const { id } = (await parseMailHeader(raw)) ?? assert.fail("the mail has no header");
  fake.world.must({ name: "claim-received-mail", by: { kind: "box", name: "annex" }, mail: id });
  assert.equal(await printMail(fake.deps, raw, undefined, resolver), "later");
  fake.world.now += 10 * 60_000;
  assert.equal(await printMail(fake.deps, raw, undefined, resolver), "done");
  assert.deepEqual(heldTitles(fake).toSorted(), ["CV.pdf", "Letter.pdf"]);
  await answers.mail();
});
