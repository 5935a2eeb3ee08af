// Tests that the mail queue loses no good mail and tells the truth, whatever a mail server replies.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs, hourMs, minuteMs, secondMs } from "#domain/time-units.ts";
import type { Mailer } from "#runtime/mail/outgoing-mail-queue.ts";
import type { SmtpStep } from "#test/fakes/mail/smtp-server.ts";
import { fc } from "#test/runner/properties.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { listNames, mailTo, sendBulk, startSite } from "./mail-site.ts";

/** The mails that the server never takes, by the beginning of their address. */
const badMails: Readonly<Record<string, readonly [SmtpStep, string]>> = {
  gone: ["RCPT", "550 5.1.1 No such person"],
  bare: ["RCPT", "550 No such person"],
  closed: ["RCPT", "554 5.7.1 Members only"],
  full: ["RCPT", "452 4.2.2 No room"],
  large: ["END", "552 5.3.4 Too heavy"],
  spam: ["END", "554 5.7.1 Looks like advertising"],
};
function refuseBadMail(step: SmtpStep, to: string): string | false {
  const [refusedStep, reply = ""] = badMails[to.replace(/\d.*/, "")] ?? [];
  return step === refusedStep && reply;
}
const isGood = (name: string): boolean => name.startsWith("good");
const listGivenUp = (mailer: Mailer): string[] =>
  mailer
    .pending()
    .flatMap(({ mail, failedAt }) => (failedAt === undefined ? [] : mail.to.replace(/@.*/, "")));

const batch = fc.record({
  kind: fc.oneof(fc.constant("good"), fc.constantFrom(...Object.keys(badMails))),
  count: fc.constantFrom(1, 2, 7),
});
/** Any refusal whose codes do not claim that the address or the size is wrong. It spares some mails or none. */
const outage = fc.record({
  step: fc.constantFrom<SmtpStep>("GREETING", "EHLO", "AUTH", "MAIL", "RCPT", "RCPT", "DATA", "END", "END"),
  code: fc.constantFrom(421, 450, 451, 452, 500, 521, 530, 535, 550, 550, 552, 553, 554, 571),
  status: fc.constantFrom("", "", "0.0", "1.0", "1.8", "2.0", "3.0", "3.2", "4.1", "6.0", "7.1", "7.606"),
  refuses: fc.oneof(fc.constant([true]), fc.array(fc.boolean(), { minLength: 2, maxLength: 6 })),
});
const event = fc.oneof(
  { weight: 4, arbitrary: fc.record({ batch }) },
  { weight: 3, arbitrary: fc.record({ outage }) },
  { weight: 2, arbitrary: fc.record({ waitMs: fc.constantFrom(secondMs, minuteMs, 11 * minuteMs) }) },
  { weight: 3, arbitrary: fc.record({ act: fc.constantFrom("repair", "restart", "test", "lose answers") }) },
);
type Value<T> = T extends fc.Arbitrary<infer V> ? V : never;

/** A server that follows the events, and keeps its own record of what it did. */
async function startStory() {
  const state = { outage: undefined as Value<typeof outage> | undefined, outages: 0, turn: 0 };
  const seen = { last: "" as "" | "accepted" | "refused anew", refused: new Set<string>() };
  const lostAnswers: string[] = [];
  let isSignInRefused = false;
  const refuseAll = (step: SmtpStep): string | false => {
    if (state.outage?.step !== step) return false;
    const { code, status, refuses } = state.outage;
    const codes = status ? `${code} ${String(code)[0]}.${status}` : code;
    return (refuses[state.turn++ % refuses.length] ?? false) && `${codes} Wording ${state.outages}`;
  };
  const site = await startSite((step, to): string | false => {
    const general = refuseAll(step);
    const reply = general || refuseBadMail(step, to);
    if (reply) {
      // Once a mail has been refused before and after an accepted one, the box may blame that mail.
      const isNew = state.outage?.refuses.length === 1 && !seen.refused.has(to);
      seen.last = general && isNew ? "refused anew" : "";
      if (to) seen.refused.add(to);
      isSignInRefused = ["GREETING", "EHLO", "AUTH"].includes(step);
    } else if (step === "AUTH" && isSignInRefused) {
      // The box signs in again without any mail, to notice such a repair.
      seen.last = "";
      isSignInRefused = false;
    } else if (step === "END") {
      seen.last = site.server.dropsAnswers ? "" : "accepted";
      if (site.server.dropsAnswers) lostAnswers.push(to.replace(/@.*/, ""));
    }
    return reply;
  });
  return { site, state, seen, lostAnswers };
}

async function play(events: readonly Value<typeof event>[]): Promise<void> {
  const { site: started, state, seen, lostAnswers } = await startStory();
  await using site = started;
  let { mailer } = site;
  const queued: string[] = [];
  const count = (names: readonly string[], name: string): number =>
    names.filter((each) => each === name).length;
  const check = (): void => {
    const listed = mailer.pending().map(({ mail }) => mail.to.replace(/@.*/, ""));
    for (const name of queued) {
      const copies = count(site.listArrived(), name);
      assert.ok(copies > 0 || listed.includes(name), `${name} has vanished`);
      assert.ok(copies <= 1 + count(lostAnswers, name), `${name} came twice`);
      assert.ok(copies > 0 || !isGood(name) || !listGivenUp(mailer).includes(name), `${name} was given up`);
    }
    const findings = site.listFindings(mailer).join();
    const { failure } = mailer.servers()[0] ?? {};
    if (seen.last === "accepted")
      assert.deepEqual([failure, /mail-stuck/.test(findings)], [undefined, false]);
    if (seen.last === "refused anew") assert.ok(failure, "the status says that the server works");
    if (mailer.pending().some((each) => each.failure?.told.startsWith("5"))) assert.notEqual(findings, "");
    assert.equal(/mail-failed/.test(findings), listGivenUp(mailer).length > 0);
  };
  for (const each of [...events, { act: "repair" }]) {
    if ("batch" in each) {
      const names = listNames(each.batch.count, `${each.batch.kind}${queued.length}-`);
      queued.push(...names);
      await sendBulk(mailer, names);
    } else if ("outage" in each) Object.assign(state, { outage: each.outage, outages: state.outages + 1 });
    else if ("waitMs" in each) await site.pass(each.waitMs);
    else if (each.act === "lose answers") site.server.dropsAnswers = true;
    else if (each.act === "repair") {
      state.outage = undefined;
      site.server.dropsAnswers = false;
    } else if (each.act === "restart") {
      seen.last = "";
      mailer = await site.start();
    } else {
      const name = `trial${site.counts.signIns}-${site.counts.refusals}`;
      const failure = await mailer.attempt(mailTo(name));
      assert.equal(!failure, site.listArrived().includes(name) && !lostAnswers.includes(name));
    }
    await site.settle();
    check();
  }
  const listMissing = (): string[] =>
    queued.filter((name) => isGood(name) && !site.listArrived().includes(name));
  for (let minutes = 0; minutes < 75 && listMissing().length > 0; minutes++) await site.pass(minuteMs);
  assert.deepEqual(listMissing(), []);
  check();
}

test("whatever the server replies, good mail arrives, no mail is repeated needlessly, and the status is true", () =>
  fc.assert(fc.property(fc.array(event, { minLength: 6, maxLength: 14, size: "max" }), play), {
    numRuns: isSweep ? 200 : 40,
  }));

for (const kind of Object.keys(badMails))
  test(`good mail amid 40 that get ${JSON.stringify(badMails[kind]?.[1])} leaves within three minutes`, async () => {
    await using site = await startSite((step, to, now) =>
      now === 0 ? "421 Later" : refuseBadMail(step, to),
    );
    // The queue fills while the server is away, so that the good mails stand among the bad ones.
    for (const names of [listNames(12, kind), listNames(2, "good"), listNames(28, `${kind}9`)])
      await sendBulk(site.mailer, names);
    await site.pass(minuteMs);
    await site.pass(3 * minuteMs, secondMs / 2);
    assert.deepEqual(site.listArrived().toSorted(), listNames(2, "good"));
    const isFinal = kind === "gone" || kind === "large";
    assert.deepEqual([site.mailer.pending().length, listGivenUp(site.mailer).length], [40, isFinal ? 40 : 0]);
    assert.deepEqual(site.listFindings(site.mailer), [isFinal ? "advice mail-failed" : "advice mail-waits"]);
  });

test("after a class whose mailboxes are gone and one good mail, the class is given up and the server works", async () => {
  await using site = await startSite(refuseBadMail);
  await sendBulk(site.mailer, listNames(30, "gone"));
  assert.deepEqual([listGivenUp(site.mailer), site.listFindings(site.mailer)], [[], ["needs mail-stuck"]]);
  await sendBulk(site.mailer, ["good"]);
  assert.deepEqual([site.listArrived(), listGivenUp(site.mailer).length], [["good"], 30]);
  assert.deepEqual(site.listFindings(site.mailer), ["advice mail-failed"]);
});

test("a server that knows no address for a while loses no mail, even across a restart", async () => {
  await using site = await startSite((step, _to, now) => step === "RCPT" && now < hourMs && "550 5.1.1 Who?");
  await sendBulk(site.mailer, listNames(8));
  await site.start();
  await site.pass(hourMs + 10 * minuteMs, 5 * minuteMs);
  assert.deepEqual(site.listArrived().toSorted(), listNames(8));
});

test("a lone mail that is refused without a status code waits out a long outage", async () => {
  await using site = await startSite((step, _to, now) => step === "RCPT" && now < 4 * dayMs && "550 No");
  await sendBulk(site.mailer, ["ann"]);
  assert.deepEqual(site.listFindings(site.mailer), ["advice mail-waits"]);
  await site.pass(4 * dayMs + hourMs, 4 * hourMs);
  assert.deepEqual(site.listArrived(), ["ann"]);
});

test("a mail that is refused for two days while others pass is listed as undelivered", async () => {
  await using site = await startSite(refuseBadMail);
  await sendBulk(site.mailer, ["bare1", "spam1"]);
  for (const [n, name] of listNames(20, "good").entries()) {
    if (n <= 8) assert.deepEqual(listGivenUp(site.mailer), []);
    await site.pass(5 * hourMs);
    await sendBulk(site.mailer, [name]);
  }
  assert.deepEqual([site.listArrived().length, listGivenUp(site.mailer).length], [20, 2]);
  assert.deepEqual(site.listFindings(site.mailer), ["advice mail-failed"]);
});

test("a recipient's status code loses no mail if the reply names only the sender", async () => {
  let reply: string | false = "550 5.1.1 <Print@school.example>... Who?";
  await using site = await startSite((step) => step === "RCPT" && reply);
  await sendBulk(site.mailer, ["ann"]);
  assert.deepEqual([listGivenUp(site.mailer), site.listFindings(site.mailer)], [[], ["needs mail-stuck"]]);
  reply = false;
  await site.pass(minuteMs);
  reply = "550 5.1.1 <gone@school.example> unknown, from <print@school.example>";
  await sendBulk(site.mailer, ["gone"]);
  assert.deepEqual([site.listArrived(), listGivenUp(site.mailer)], [["ann"], ["gone"]]);
});

test("a restart during a pause gives up none of the mails that wait", async () => {
  let isRepaired = false;
  await using site = await startSite((step) => step === "RCPT" && !isRepaired && "550 5.1.1 Who?");
  await sendBulk(site.mailer, listNames(4));
  await site.pass(30 * secondMs);
  await sendBulk(site.mailer, ["fifth"]);
  await site.mailer.amend(({ mail }) => (mail.to.startsWith("fifth") ? undefined : mail));
  const mailer = await site.start();
  await site.pass(minuteMs);
  assert.deepEqual([listGivenUp(mailer), site.listFindings(mailer)], [[], ["needs mail-stuck"]]);
  isRepaired = true;
  await site.pass(2 * minuteMs);
  assert.deepEqual(site.listArrived().toSorted(), listNames(4));
});

test("mails that were given up wait again if a test mail is the fifth to be refused", async () => {
  let isRepaired = false;
  await using site = await startSite((step) => step === "RCPT" && !isRepaired && "550 5.1.1 Who?");
  await sendBulk(site.mailer, listNames(4));
  await site.mailer.attempt(mailTo("test"));
  isRepaired = true;
  await site.mailer.attempt(mailTo("test"));
  await site.settle();
  assert.deepEqual(site.listArrived().toSorted(), [...listNames(4), "test"]);
});

for (const replies of [["550 5.1.1 Who?"], ["554 5.7.1 Relay access denied", "554 5.7.1 No"]])
  test(`a server that keeps answering ${JSON.stringify(replies)} is asked ever more slowly`, async () => {
    let turn = 0;
    await using site = await startSite((step) => step === "RCPT" && (replies[turn++ % replies.length] ?? ""));
    await sendBulk(site.mailer, listNames(60));
    await site.pass(5 * minuteMs, secondMs);
    const before = site.counts.refusals;
    await site.pass(5 * minuteMs, secondMs);
    assert.ok(site.counts.refusals - before <= 20, `${site.counts.refusals - before} refusals`);
  });
