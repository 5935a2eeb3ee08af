// Tests the questions of jobs that print without a card: who is asked, how long a job waits, and what the owner
// is told.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, PriceName, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { isMessageCurrent } from "#domain/reports/user-notification.ts";
import { messageSentence } from "#words/messages.ts";
import {
  ann,
  createArrivalsFixture,
  hall,
  minute,
  onePage,
  onePagePrinted,
  operator,
  printerOffFault,
  second,
} from "../arrivals-fixture.ts";

type Fixture = ReturnType<typeof createArrivalsFixture>;

const copier = "copier" as PrinterName;
const byAnn = { kind: "user", name: "ann" } as const;

/** A page costs 0.05 at the queue's printer. A rule suggests a printer of another queue, where it costs 0.02. */
function withSuggestion(mode: "direct" | "tracked", isOpen: boolean, isOff = false): Fixture {
  const it = createArrivalsFixture(mode, isOff ? [printerOffFault, onePagePrinted] : [onePagePrinted]);
  const price = "cheap" as PriceName;
  const profile = { name: price, mono: money(200), color: money(200), sizes: {} };
  it.world.must({ name: "set-price", by: operator, profile });
  it.world.must({ name: "set-printer", by: operator, printer: copier, uri: "folder:/copier", price });
  it.world.must({
    name: "set-queue",
    makeDefault: false,
    by: operator,
    queue: {
      name: "pull" as QueueName,
      mode: "pull",
      printers: [copier],
      leastStrength: "named",
      tell: "auto",
    },
  });
  const rules = [
    { id: "r", when: { printers: [hall] }, action: { do: "suggest", printer: copier } },
  ] as const;
  it.world.must({ name: "set-rules", by: operator, rules, zone: "UTC" });
  it.window.isOpen = isOpen;
  return it;
}

const listSentences = ({ accounting, clock }: Fixture): string[] =>
  accounting
    .query({ name: "messages", user: ann })
    .filter((message) => isMessageCurrent(message, clock.now()))
    .map((message) => messageSentence("en", message, "EUR", message.title ?? ""));

const findQuestion = ({ accounting, job }: Fixture, id = job.id) =>
  accounting.query({ name: "job-question", job: id })?.refusal?.refused;

/** Returns where the job printed, what it cost, and what the savings report counts. */
function readOutcome({ world }: Fixture) {
  const row = world.rows.find((each) => each.kind === "job");
  assert.ok(row?.kind === "job");
  const { cheaper, declined } = row.report?.saved ?? {};
  return [row.printer, row.charged, cheaper?.amount, declined?.amount];
}

for (const mode of ["direct", "tracked"] as const) {
  test(`${mode}: without a window, a job prints at once and its owner is told of the cheaper printer`, async () => {
    const it = withSuggestion(mode, false);
    const arrivals = it.begin();
    arrivals.accepted(it.job);
    await it.live(arrivals, 5 * second);
    assert.deepEqual(readOutcome(it), [hall, 500, undefined, undefined]);
    assert.deepEqual(listSentences(it), [
      "“letter” was printed at hall: 1 page, €0.05. At copier, it would have cost €0.03 less.",
    ]);
  });

  test(`${mode}: an unanswered suggestion waits half a minute, also across a restart, and counts as declined`, async () => {
    const it = withSuggestion(mode, true);
    const before = it.begin();
    before.accepted(it.job);
    await it.live(before, 15 * second);
    assert.deepEqual(listSentences(it), ["Print “letter” at copier and save €0.03?"]);
    before.close();
    it.window.isOpen = false;
    const after = it.begin();
    after.resume();
    await it.live(after, 10 * second);
    assert.deepEqual([it.tried.length, findQuestion(it)], [0, "rule-suggests"]);
    await it.live(after, 15 * second);
    assert.deepEqual([it.tried.length, ...readOutcome(it)], [1, hall, 500, undefined, 300]);
    assert.doesNotMatch(listSentences(it).join(), /copier/);
  });

  test(`${mode}: an accepted suggestion prints once, at the printer of another queue, and counts as a saving`, async () => {
    const it = withSuggestion(mode, true);
    const arrivals = it.begin();
    arrivals.accepted(it.job);
    await it.live(arrivals, 10 * second);
    const { id, ticket } = it.job;
    const running = await it.releases.release({
      job: id,
      printer: copier,
      ticket,
      shown: money(200),
      by: byAnn,
    });
    assert.ok(!isRefusal(running));
    await it.live(arrivals, minute);
    assert.deepEqual([it.tried.length, ...readOutcome(it)], [1, copier, 200, 300, undefined]);
  });

  test(`${mode}: a printer that its owner may not use is not suggested`, async () => {
    const it = withSuggestion(mode, true);
    const rules = [
      { id: "r", when: { printers: [hall] }, action: { do: "suggest", printer: copier } },
      { id: "no", when: { printers: [copier] }, action: { do: "refuse" } },
    ] as const;
    it.world.must({ name: "set-rules", by: operator, rules, zone: "UTC" });
    const arrivals = it.begin();
    arrivals.accepted(it.job);
    await it.live(arrivals, 5 * second);
    assert.deepEqual(readOutcome(it), [hall, 500, undefined, undefined]);
    assert.doesNotMatch(listSentences(it).join(), /copier/);
  });
}

test("a tracked job that only bears a name is not held for that person's window", async () => {
  const it = withSuggestion("tracked", true);
  const arrivals = it.begin();
  arrivals.accepted({ ...it.job, sender: { ...it.job.sender, strength: "named" } });
  await it.live(arrivals, 5 * second);
  assert.deepEqual(readOutcome(it), [hall, 0, undefined, undefined]);
});

test("no job leaves its queue for a printer that no rule suggests for it", async () => {
  const it = withSuggestion("direct", true);
  const arrivals = it.begin();
  arrivals.accepted(it.job);
  await it.live(arrivals, 5 * second);
  const rules = [{ id: "r", when: { pagesOver: 9 }, action: { do: "suggest", printer: copier } }] as const;
  it.world.must({ name: "set-rules", by: operator, rules, zone: "UTC" });
  const quote = it.accounting.query({ name: "quote", job: it.job.id, printer: copier });
  assert.equal(isRefusal(quote) && quote.refused, "printer-not-compatible");
  arrivals.close();
});

for (const [mode, isOpen, waits] of [
  ["direct", false, true],
  ["tracked", true, true],
  ["tracked", false, false],
] as const)
  test(`${mode}, window ${isOpen ? "open" : "closed"}: a job ${waits ? "waits" : "does not wait"} for its activity`, async () => {
    const it = createArrivalsFixture(mode, [onePagePrinted]);
    it.world.must({
      name: "change-user",
      by: operator,
      user: ann,
      change: { activities: ["a", "b"], asksActivity: true },
    });
    it.window.isOpen = isOpen;
    const before = it.begin();
    before.accepted(it.job);
    await it.live(before, minute);
    before.close();
    const after = it.begin();
    after.resume();
    await it.live(after, minute);
    assert.deepEqual([it.tried.length, findQuestion(it)], waits ? [0, "activity-needed"] : [1, undefined]);
    if (!waits) return;
    assert.deepEqual(listSentences(it), ["“letter” is waiting. Choose what this document is for."]);
    await it.act({ name: "change-job", by: byAnn, job: it.job.id, activity: "b" });
    assert.deepEqual(it.accounting.query({ name: "job-question", job: it.job.id }), {});
  });

for (const isOpen of [false, true])
  test(`a direct job ${isOpen ? "waits for an optional activity in an open" : "prints without its optional activity if there is no"} window`, async () => {
    const it = createArrivalsFixture("direct", [onePagePrinted]);
    const change = { activities: ["grant"], optionalActivities: ["grant"], asksActivity: true };
    it.world.must({ name: "change-user", by: operator, user: ann, change });
    it.window.isOpen = isOpen;
    const arrivals = it.begin();
    arrivals.accepted(it.job);
    await it.live(arrivals, minute);
    arrivals.close();
    assert.deepEqual([it.tried.length, findQuestion(it)], isOpen ? [0, "activity-needed"] : [1, undefined]);
  });

test("a direct job whose printer stays off is given up after ten minutes, and its owner is told each step once", async () => {
  const it = createArrivalsFixture("direct", [printerOffFault, onePagePrinted]);
  await it.act({ name: "choose-notice", by: operator, user: ann, event: "refused", notice: "none" });
  it.printer.answers = false;
  const arrivals = it.begin();
  arrivals.accepted(it.job);
  await it.live(arrivals, 9 * minute);
  assert.deepEqual(
    [findQuestion(it), listSentences(it)],
    [
      "pool-stopped",
      [
        "“letter” is waiting. Nothing came out at hall: it does not answer. Nothing was charged. It will be sent again automatically.",
      ],
    ],
  );
  await it.live(arrivals, 2 * minute);
  it.printer.answers = true;
  await it.live(arrivals, minute);
  it.clock.advance(120 * minute);
  assert.deepEqual(
    [it.tried.length, findQuestion(it), listSentences(it)],
    [
      1,
      "job-waited-too-long",
      ["“letter” is waiting. hall stayed off too long. Print it again if you still need it."],
    ],
  );
  const [message] = it.accounting.query({ name: "messages", user: ann });
  await it.act({ name: "confirm-message", by: byAnn, user: ann, message: message?.id ?? "" });
  const restarted = it.begin();
  restarted.resume();
  await it.live(restarted, minute);
  assert.deepEqual([it.tried.length, findQuestion(it), listSentences(it)], [1, "job-waited-too-long", []]);
});

test("a box that was off for a quarter of an hour during a countdown prints nothing, and says so", async () => {
  const it = withSuggestion("direct", true);
  const before = it.begin();
  before.accepted(it.job);
  await it.live(before, 5 * second);
  before.close();
  it.clock.advance(15 * minute);
  const after = it.begin();
  after.resume();
  await it.live(after, 10 * second);
  assert.deepEqual(
    [it.tried.length, listSentences(it)],
    [0, ["“letter” is waiting. It couldn't print in time. Print it again if you still need it."]],
  );
});

test("the owner of a document that was sent twice is asked about the second one", async () => {
  const it = createArrivalsFixture("direct", [onePagePrinted], [onePage], true);
  const arrivals = it.begin();
  const again = { ...it.job, id: "j2" as JobId, number: 2 };
  arrivals.accepted(it.job);
  arrivals.accepted(again);
  await it.live(arrivals, minute);
  assert.deepEqual([it.tried.length, findQuestion(it, again.id)], [1, "job-sent-twice"]);
  assert.match(listSentences(it).join(), /“letter” is waiting\. You just sent the same document/);
});

test("a tracked job needs credit at the suggested printer", async () => {
  const it = withSuggestion("tracked", true);
  const arrivals = it.begin();
  arrivals.accepted({ ...it.job, ticket: { ...it.job.ticket, copies: 300 } });
  await it.live(arrivals, 5 * second);
  const ticket = it.still()?.ticket ?? assert.fail("the job waits");
  const outcome = await it.releases.release({ job: it.job.id, printer: copier, ticket, by: byAnn });
  assert.equal(isRefusal(outcome) && outcome.refused, "account-limit-reached");
  arrivals.close();
});

for (const printer of [hall, copier])
  test(`an answer that finds ${printer} off is ${printer === hall ? "retried" : "told"}`, async () => {
    const it = withSuggestion("direct", true, true);
    const arrivals = it.begin();
    arrivals.accepted(it.job);
    await it.live(arrivals, 5 * second);
    await it.releases.release({ job: it.job.id, printer, ticket: it.job.ticket, by: byAnn });
    await it.live(arrivals, minute);
    if (printer === hall) assert.deepEqual(readOutcome(it), [hall, 500, undefined, 300]);
    else assert.deepEqual([it.tried.length, findQuestion(it)], [1, "job-waited-too-long"]);
  });

test("making a pull queue direct tells nobody that their old jobs were given up", async () => {
  const it = createArrivalsFixture("pull", [onePagePrinted]);
  const before = it.begin();
  before.accepted(it.job);
  await it.live(before, 5 * second);
  it.clock.advance(15 * minute);
  const queue = {
    name: it.job.queue,
    mode: "direct",
    printers: [hall],
    leastStrength: "named",
    tell: "auto",
  } as const;
  await it.act({ name: "set-queue", by: operator, makeDefault: true, queue });
  const after = it.begin();
  after.resume();
  await it.live(after, 10 * second);
  assert.deepEqual([it.tried.length, listSentences(it)], [0, []]);
});

test("an approved job whose printer stays off is given up, and its owner is told", async () => {
  const it = createArrivalsFixture("direct", [onePagePrinted]);
  const bob = "u-bob" as UserId;
  it.world.must({
    name: "add-user",
    by: operator,
    user: bob,
    login: "bob",
    displayName: "Bob",
    limited: true,
  });
  const rules = [
    { id: "r", when: {}, action: { do: "approve", approver: { kind: "person", name: "bob" } } },
  ] as const;
  it.world.must({ name: "set-rules", by: operator, rules, zone: "UTC" });
  const arrivals = it.begin();
  arrivals.accepted(it.job);
  await it.live(arrivals, 5 * second);
  it.printer.answers = false;
  await it.act({ name: "answer-print-approval", by: operator, job: it.job.id, number: 1, approves: true });
  it.clock.advance(11 * minute);
  await it.live(arrivals, 10 * second);
  assert.deepEqual([it.tried.length, findQuestion(it)], [0, "job-waited-too-long"]);
});
