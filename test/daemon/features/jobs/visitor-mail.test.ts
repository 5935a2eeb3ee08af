// Tests the mails of people without an account. The site's mail service says which senders are proven.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { type TestContext, test } from "node:test";
import { simpleParser } from "mailparser";
import { createTransport } from "nodemailer";
import { minuteMs } from "#domain/time-units.ts";
import type { Upload } from "#features/jobs/listeners/uploads.ts";
import { printMail } from "#features/jobs/mail-print.ts";
import { closeEndedUsersOnce } from "#features/people/account-closing.ts";
import type { MailResolver } from "#runtime/mail/received/dmarc-check.ts";
import { keys } from "#state/storage/keys.ts";
import { cookieOf, requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { createSchool, pages } from "#test/daemon/state/school.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { mailSettings } from "#test/fakes/mail/mail-settings.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";

const sender = "zoe@home.example";
const proof = { "Authentication-Results": "mx.library.example; dmarc=pass header.from=home.example" };
const failingWith =
  (code: string): MailResolver =>
  () =>
    Promise.reject(Object.assign(new Error(code), { code }));

interface Letter {
  readonly from?: string;
  readonly headers?: Record<string, string>;
  readonly files?: number;
  readonly resolver?: MailResolver;
}

async function openLibrary(t: TestContext) {
  const answers = await startSmtpServer();
  const clock = new ManualClock();
  const box = fakeBox(clock);
  t.after(() => answers[Symbol.asyncDispose]());
  box.world.records.clear();
  for (const [key, record] of createSchool().records) box.world.records.set(key, record);
  box.world.now = clock.now();
  box.config.mail = mailSettings(answers.port);
  box.config.visits = { ...box.config.visits, open: true, keepHours: 24 };
  box.config.mailToPrint = {
    ...box.config.mailToPrint,
    address: "print@library.example",
    visitors: true,
    trustedService: "mx.library.example",
  };
  const deps = {
    ...box.deps,
    upload: async ({ title, user }: Upload) => box.hold(title, user.id, { queue: pages }),
  };
  const read = new Set<unknown>();
  return {
    box,
    clock,
    countVisits: () => box.world.records.get(keys.visitCount)?.value ?? 0,
    pass(ms: number): void {
      clock.advance(ms);
      box.world.now = clock.now();
    },
    async send({
      from = sender,
      headers = proof,
      files = 1,
      resolver = failingWith("ENOTFOUND"),
    }: Letter = {}) {
      const { message } = await createTransport({ streamTransport: true, buffer: true }).sendMail({
        from,
        headers,
        messageId: `<${randomUUID()}@home.example>`,
        text: "Please",
        attachments: Array.from({ length: files }, (_, n) => ({
          filename: `${n}.pdf`,
          content: `%PDF-1.7 ${n}`,
        })),
      });
      return printMail(deps, message as Buffer, undefined, resolver);
    },
    async readAnswer() {
      const mail = await answers.mail((each) => !read.has(each));
      read.add(mail);
      const { text = "" } = await simpleParser(mail.text);
      return {
        to: mail.to,
        text,
        code: /Your code: (\d+)/.exec(text)?.[1],
        link: /#visit=(\S+)/.exec(text)?.[1],
      };
    },
  };
}

test("a proven sender gets a code, the price and a link, which all end with the visit", async (t) => {
  const { box, clock, send, readAnswer, pass } = await openLibrary(t);
  await using it = await startTestApi(undefined, box);
  const url = it.api.addresses.http;
  const follow = (link: unknown) => requestApi({ url }, "POST", "/api/v1/visits/link", { body: { link } });
  assert.equal(
    (await requestApi({ url }, "GET", "/api/v1/visits")).json.mailAddress,
    "print@library.example",
  );
  await send();
  const first = await readAnswer();
  assert.deepEqual(first.to, [sender]);
  assert.match(first.text, /0\.pdf”: 2 pages, €0\.10 at hall.*kept until/s);
  assert.doesNotMatch(first.text, /credit|card/);
  await send();
  const second = await readAnswer();
  assert.deepEqual([second.code, second.link], [first.code, first.link]);
  assert.match(second.text, /2 documents: €0\.20 at hall/);
  await send({ from: "max@home.example" });
  assert.notEqual((await readAnswer()).code, first.code);

  const headers = { cookie: cookieOf(await follow(first.link)) };
  const { code, bill, endsAt } = (await requestApi({ url, headers }, "GET", "/api/v1/me/visit")).json;
  assert.deepEqual([code, bill.due], [first.code, 2_000]);
  assert.equal((await follow("made-up")).status, 404);
  const stored = (): string => JSON.stringify([...box.world.records]);
  assert.doesNotMatch(stored(), /home\.example/);
  assert.match(stored(), /"mail:/);

  pass(endsAt - clock.now() + minuteMs);
  assert.equal((await follow(first.link)).status, 404);
  await closeEndedUsersOnce(box.deps);
  assert.doesNotMatch(stored(), /"mail:/);
});

test("the link outlasts a page that closes by itself, and ends when the visitor leaves the device", async (t) => {
  const { box, send, readAnswer } = await openLibrary(t);
  await using it = await startTestApi(undefined, box);
  const url = it.api.addresses.http;
  await send();
  const { link } = await readAnswer();
  const follow = () => requestApi({ url }, "POST", "/api/v1/visits/link", { body: { link } });
  const opened = await follow();
  const browser = { url, headers: { cookie: cookieOf(opened), "quoin-csrf": opened.json.csrf } };
  const closed = await requestApi(browser, "DELETE", "/api/v1/session?keepLink=true");
  assert.match(cookieOf(closed), /=$/);
  assert.deepEqual([closed.status, (await follow()).status], [200, 200]);
  assert.equal(
    (await requestApi(browser, "GET", "/api/v1/me/jobs")).status,
    401,
    "the link revives no browser",
  );
  const again = await follow();
  await requestApi(
    { url, headers: { cookie: cookieOf(again), "quoin-csrf": again.json.csrf } },
    "DELETE",
    "/api/v1/session",
  );
  assert.equal((await follow()).status, 404);
});

test("unproven senders, lists and programs get neither a visit nor an answer", async (t) => {
  const { send, readAnswer, countVisits } = await openLibrary(t);
  for (const headers of [
    {},
    { ...proof, "List-Id": "<news.home.example>" },
    { ...proof, "List-Unsubscribe": "<mailto:stop@home.example>" },
    { ...proof, "Auto-Submitted": "auto-replied" },
  ])
    assert.equal(await send({ headers }), "done");
  assert.equal(await send({ headers: {}, resolver: failingWith("ESERVFAIL") }), "later");
  await send({ from: "max@home.example", files: 0 });
  const { to, text } = await readAnswer();
  assert.deepEqual(to, ["max@home.example"]);
  assert.match(text, /Attach the document/);
  assert.equal(countVisits(), 0);
});

test("a place that has not switched it on begins no visit by mail", async (t) => {
  const { box, send, readAnswer, countVisits } = await openLibrary(t);
  box.config.mailToPrint = { ...box.config.mailToPrint, visitors: false };
  await send();
  assert.match((await readAnswer()).text, /belongs to nobody/);
  assert.equal(countVisits(), 0);
});

test("a visit takes ten documents, and a mailbox sends ten mails in a quarter of an hour", async (t) => {
  const { send, readAnswer, countVisits, pass } = await openLibrary(t);
  await send({ files: 11 });
  assert.match((await readAnswer()).text, /10\.pdf” was not taken.*10 documents: €1\.00/s);
  for (let n = 1; n < 10; n++) assert.equal(await send({ from: `zoe+${n}@home.example`, files: 0 }), "done");
  assert.equal(await send(), "later");
  await Promise.all([send({ from: "max@home.example" }), send({ from: "max@home.example" })]);
  assert.equal(countVisits(), 2);
  pass(16 * minuteMs);
  assert.equal(await send(), "done");
});

test("a mail begins a new visit if the open one is about to end", async (t) => {
  const { send, countVisits, pass } = await openLibrary(t);
  await send();
  pass((24 * 60 - 10) * minuteMs);
  await send();
  assert.equal(countVisits(), 2);
});
