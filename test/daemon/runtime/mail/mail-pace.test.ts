// Tests the mail queue against servers that limit their senders, under a clock that the test moves.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs, hourMs, minuteMs } from "#domain/time-units.ts";
import { testStart } from "#test/fakes/clock.ts";
import type { SmtpStep } from "#test/fakes/mail/smtp-server.ts";
import { listNames, mailTo, type Rule, sendBulk, startSite } from "./mail-site.ts";

const dailyLimit = "550 5.7.1 Daily SMTP relay limit exceeded for customer.";

function limitPerMinute(limit: number): Rule {
  const begun: number[] = [];
  return (step, _to, now) => {
    if (step !== "MAIL") return false;
    if (begun.filter((at) => at > now - minuteMs).length >= limit)
      return "421 4.4.2 Message submission rate for this client has exceeded the configured limit";
    begun.push(now);
    return false;
  };
}

test("800 links through a server that takes 30 a minute each arrive once, and an alarm passes them", async () => {
  await using site = await startSite(limitPerMinute(30));
  const { mailer, pass, settle, counts, listArrived, listFindings } = site;
  await sendBulk(mailer, listNames(800));
  const { waiting, doneAt, pause } = mailer.outlook();
  assert.deepEqual([waiting, doneAt, pause?.until], [770, testStart + 30 * minuteMs, testStart + minuteMs]);
  assert.deepEqual(listFindings(mailer), ["advice mail-queue"]);
  await pass(5 * minuteMs, 750);
  await mailer.send(mailTo("technician"), { priority: "awaited" });
  await settle();
  assert.equal(listArrived().at(-1), "technician");
  await pass(27 * minuteMs, 750);
  assert.deepEqual(listArrived().toSorted(), [...listNames(800), "technician"].toSorted());
  assert.deepEqual([mailer.pending(), listFindings(mailer)], [[], []]);
  // A refusal on a kept connection is repeated on a new one.
  assert.ok(counts.refusals <= 2 * 4 && counts.signIns <= 5 + 4, JSON.stringify(counts));
});

test("three boxes that share an account deliver everything once, although one restarts", async () => {
  await using site = await startSite(limitPerMinute(10));
  const { start, pass, counts, listArrived } = site;
  const boxes = ["a", "b", "c"];
  for (const box of boxes) await sendBulk(await start(box), listNames(30, box));
  await pass(3 * minuteMs, 1_000);
  await start("b");
  await pass(37 * minuteMs, 1_000);
  assert.deepEqual(listArrived().toSorted(), boxes.flatMap((box) => listNames(30, box)).toSorted());
  assert.ok(counts.refusals < 2 * 45, `${counts.refusals} refusals`);
});

test("a limit that lasts for days loses no mail, and a code that expired meanwhile is not sent", async () => {
  await using site = await startSite((step, _to, now) => step === "END" && now < 3 * dayMs && dailyLimit);
  await sendBulk(site.mailer, listNames(3));
  assert.deepEqual([site.counts.refusals, site.mailer.outlook().doneAt], [1, testStart + dayMs]);
  assert.deepEqual(site.listFindings(site.mailer), ["needs mail-stuck", "advice mail-queue"]);
  await site.mailer.send(mailTo("newcomer"), { priority: "awaited", expiresAt: testStart + 30 * minuteMs });
  await site.mailer.send(mailTo("visitor"), { forgetAt: testStart + 30 * minuteMs });
  await site.pass(hourMs, minuteMs);
  // Each of the five mails is tried at growing intervals, of ten minutes in the end.
  assert.ok(site.counts.refusals <= 3 * 9 + 2 * 6, `${site.counts.refusals} refusals`);
  const mailer = await site.start();
  await site.pass(3 * dayMs, 2 * hourMs);
  await mailer.retry();
  await site.settle();
  assert.deepEqual(site.listArrived().toSorted(), listNames(3));
  assert.deepEqual(
    mailer.pending().map(({ failure }) => failure?.problem),
    ["expired"],
  );
});

const refusalsOfSender: readonly (readonly [SmtpStep, string, string])[] = [
  ["AUTH", "454 4.7.0 Too many login attempts, please try again later.", "busy"],
  ["MAIL", "451 Réessayez plus tard", "busy"],
  ["END", "432 4.3.2 Concurrent connections limit exceeded.", "busy"],
  ["RCPT", "450 4.7.1 Error: too many recipients from 192.0.2.7", "busy"],
  ["RCPT", "550-5.7.1 Daily SMTP relay\r\n550 5.7.1 limit exceeded for customer.", "quota"],
  ["END", "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", "quota"],
  ["END", "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException", "sender-full"],
  ["END", "550 5.2.251 Sender throttled due to continuous mailbox full errors.", "throttled"],
  ["RCPT", "550 5.2.255 Sender throttled due to continuous invalid recipients errors.", "throttled"],
  ["RCPT", "553 5.7.1 <print@school.example>: Sender address rejected: not owned by user", "sender"],
  ["RCPT", "554 5.7.1 <unknown[192.0.2.7]>: Client host rejected: Access denied", "blocked"],
  ["GREETING", "554 Heute nicht", "blocked"],
  ["EHLO", "550 Heute nicht", "blocked"],
  ["MAIL", "550 Heute nicht", "sender"],
  ["RCPT", "550 5.7.606 Access denied, banned sending IP [192.0.2.1]", "refused"],
  ["RCPT", "550 SMTP AUTH is required", "refused"],
  ["RCPT", "554 5.7.1 Relay access denied", "relay"],
  ["DATA", "554 Heute nicht", "refused"],
  ["END", "550 5.7.26 Heute nicht", "refused"],
];
for (const [refusedStep, reply, problem] of refusalsOfSender)
  test(`${JSON.stringify(reply)} at ${refusedStep} pauses all mail, until a test mail is accepted`, async () => {
    let isRepaired = false;
    await using site = await startSite((step) => step === refusedStep && !isRepaired && reply);
    await sendBulk(site.mailer, listNames(8));
    assert.ok(site.counts.refusals <= 5, `${site.counts.refusals} refusals`);
    assert.equal(site.mailer.outlook().pause?.failure.problem, problem);
    const scan = await site.mailer.sendUnstored(mailTo("scan"), { id: "1", tries: 0 });
    assert.deepEqual([scan?.problem, scan?.isFinal], [problem, false]);
    assert.equal((await site.mailer.attempt(mailTo("test")))?.problem, problem);
    isRepaired = true;
    await site.mailer.attempt(mailTo("test"));
    await site.settle();
    assert.deepEqual(site.listArrived().toSorted(), [...listNames(8), "test"]);
  });

test("the refusal of a recipient holds up no other mail, and costs no sign-in", async () => {
  const replies: Record<string, string> = {
    full: "554 5.2.2 mailbox full",
    unknown: "550 5.1.1 <daily.limit@school.example>: Recipient address rejected",
    popular: "450 4.2.1 The user you are trying to contact is receiving mail too quickly.",
    mistyped: "550 Unrouteable address",
  };
  await using site = await startSite((_step, to) => replies[to.replace(/@.*/, "")] ?? false);
  for (const name of [...Object.keys(replies), "ann"]) await sendBulk(site.mailer, [name]);
  assert.deepEqual([site.listArrived(), site.counts.signIns], [["ann"], 1]);
  assert.deepEqual(
    site.mailer.pending().map(({ failedAt }) => failedAt !== undefined),
    [true, true, false, false],
  );
});

test("a server that puts every mail off without a reason is paused after five", async () => {
  await using site = await startSite(
    (step, _to, now) => step === "END" && now < minuteMs && "451 4.3.0 later",
  );
  await sendBulk(site.mailer, listNames(8));
  assert.equal(site.counts.refusals, 5);
  await site.pass(minuteMs);
  assert.equal(site.listArrived().length, 8);
});

test("one mail whose refusal sounds like the sender's does not block the queue, and ends after 30 days", async () => {
  await using site = await startSite(
    (_step, to) => to.startsWith("list") && "554 5.7.1 Sender address rejected",
  );
  await site.mailer.send(mailTo("list"), { priority: "awaited" });
  await sendBulk(site.mailer, listNames(9));
  await site.pass(3 * minuteMs, minuteMs);
  assert.deepEqual(site.listArrived().toSorted(), listNames(9));
  await site.pass(30 * dayMs);
  assert.deepEqual([site.mailer.outlook().waiting, site.mailer.pending().length], [0, 1]);
});

test("ten mails whose refusals sound like the sender's do not slow a bulk down for good", async () => {
  await using site = await startSite(
    (_step, to) => to.startsWith("list") && "554 5.7.1 Sender address rejected",
  );
  await sendBulk(site.mailer, listNames(10, "list"));
  await site.pass(minuteMs);
  await sendBulk(site.mailer, listNames(200));
  await site.pass(6 * hourMs, minuteMs);
  assert.equal(site.listArrived().length, 200);
});

test("a connection that the server ends between two mails is replaced at once", async () => {
  let begun = 0;
  await using site = await startSite(
    (step) => step === "MAIL" && ++begun % 3 === 0 && "421 too many messages in this connection",
  );
  await sendBulk(site.mailer, listNames(5));
  assert.deepEqual([site.listArrived().toSorted(), site.counts.signIns], [listNames(5), 3]);
});

test("a mail whose answer is lost is repeated once, and then listed as unconfirmed", async () => {
  await using site = await startSite(() => false);
  site.server.dropsAnswers = true;
  await site.mailer.send(mailTo("ann"));
  await site.pass(5 * hourMs, hourMs);
  assert.deepEqual(
    [site.listArrived(), site.mailer.pending()[0]?.failure?.problem],
    [["ann", "ann"], "unconfirmed"],
  );
});

test("a test mail fails if the password no longer works, although the kept connection does", async () => {
  let signIns = 0;
  await using site = await startSite(
    (step) => step === "AUTH" && ++signIns > 1 && "535 5.7.8 wrong password",
  );
  await sendBulk(site.mailer, ["ann"]);
  assert.equal((await site.mailer.attempt(mailTo("test")))?.problem, "sign-in");
});

test("a refusal to relay a scan is not final, since the server's policy can change", async () => {
  await using site = await startSite((step) => step === "RCPT" && "554 5.7.1 Relay access denied");
  const failure = await site.mailer.sendUnstored(mailTo("scan"), { id: "1", tries: 0 });
  assert.deepEqual([failure?.isFinal, site.listFindings(site.mailer)], [false, ["needs mail-stuck"]]);
});
