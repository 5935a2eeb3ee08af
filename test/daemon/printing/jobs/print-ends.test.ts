// Tests that the owner of a job reads how each release ended: printed, stopped, or not printed and why.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { noticeEvents } from "#domain/reports/user-notification.ts";
import { type Fault, printerFault } from "#runtime/faults.ts";
import { messageSentence, questionSentence } from "#words/messages.ts";
import {
  ann,
  createArrivalsFixture,
  hall,
  main,
  minute,
  onePagePrinted,
  operator,
  printerOffFault,
  second,
} from "../arrivals-fixture.ts";

type Fixture = ReturnType<typeof createArrivalsFixture>;

const byAnn = { kind: "user", name: "ann" } as const;

const abortedFor = (...reasons: string[]): Evidence => ({
  source: "paper-log",
  final: "aborted",
  impressions: 0,
  sent: true,
  reasons,
});

const listMessages = ({ accounting }: Fixture): string[] =>
  accounting
    .query({ name: "messages", user: ann })
    .map((message) => messageSentence("en", message, "EUR", message.title ?? ""));

const listMessageIds = ({ accounting }: Fixture): string[] =>
  accounting.query({ name: "messages", user: ann }).map(({ id }) => id);

function readQuestion({ accounting, job }: Fixture): string | undefined {
  const found = accounting.query({ name: "job-question", job: job.id });
  return found && questionSentence("en", found.refusal, "EUR");
}

/** Ann has turned every message off, and sends a letter. */
async function sendLetter(mode: "direct" | "tracked" | "pull", deliveries: readonly (Evidence | Fault)[]) {
  const it = createArrivalsFixture(mode, deliveries);
  for (const event of noticeEvents)
    await it.act({ name: "choose-notice", by: operator, user: ann, event, notice: "none" });
  const arrivals = it.begin();
  arrivals.accepted(it.job);
  await it.live(arrivals, 5 * second);
  const release = async (by: Actor = byAnn, stoppedBy?: Actor): Promise<void> => {
    const running = await it.releases.release({ job: it.job.id, printer: hall, ticket: it.job.ticket, by });
    assert.ok(!isRefusal(running));
    if (stoppedBy) running.stop(stoppedBy);
    await running.done;
  };
  return { it, arrivals, release };
}

const unreadable =
  "Nothing came out at hall: it can't read the document. Nothing was charged. Print it again, or choose another printer.";

for (const [mode, releaser] of [
  ["direct", undefined],
  ["tracked", undefined],
  ["pull", byAnn],
  ["pull", operator],
] as const)
  test(`a ${mode} job that ${releaser?.name ?? "the box"} releases and the printer aborts waits with the cause`, async () => {
    const { it, arrivals, release } = await sendLetter(mode, [
      abortedFor("aborted-by-system", "document-format-error", "toner-low-warning"),
    ]);
    if (releaser) await release(releaser);
    await it.live(arrivals, 11 * minute);
    assert.deepEqual(
      [it.tried.length, readQuestion(it), listMessages(it)],
      [1, unreadable, [`“letter” is waiting. ${unreadable}`]],
    );
  });

test("a cause without words is named, and an abort without a cause is called that", async () => {
  const { it, release } = await sendLetter("pull", [abortedFor("fuser-over-temp-error"), abortedFor()]);
  await release();
  assert.match(listMessages(it).join(), /at hall: fuser-over-temp\./);
  await release();
  assert.equal(listMessages(it).length, 1);
  assert.match(listMessages(it).join(), /at hall: it gave up without giving a reason\./);
});

test("a printer that wants a password is not tried again, and the owner is told at once", async () => {
  const fault = printerFault("401", "never", "printer-wants-password");
  const { it, arrivals } = await sendLetter("tracked", [fault, onePagePrinted]);
  assert.match(listMessages(it).join(), /needs a password.*Choose another printer/);
  await it.live(arrivals, 5 * minute);
  assert.equal(it.tried.length, 1);
});

test("the box's retries bring one message, which goes when the job prints", async () => {
  const { it, arrivals } = await sendLetter("direct", [
    printerOffFault,
    printerOffFault,
    printerOffFault,
    onePagePrinted,
  ]);
  const first = listMessageIds(it);
  await it.live(arrivals, 45 * second);
  assert.deepEqual([first.length, it.tried.length, listMessageIds(it)], [1, 3, first]);
  await it.live(arrivals, 2 * minute);
  assert.deepEqual([it.still(), listMessages(it)], [undefined, []]);
});

test("a job that was left to its owner is never promised an automatic retry", async () => {
  const { it, arrivals, release } = await sendLetter("direct", [
    abortedFor(),
    printerOffFault,
    onePagePrinted,
  ]);
  await release();
  await it.live(arrivals, 2 * minute);
  assert.equal(it.tried.length, 2);
  assert.match(
    listMessages(it).join("|"),
    /^[^|]*it does not answer\. Nothing was charged\. Print it again[^|]*$/,
  );
});

test("a direct job that is given up at a busy printer keeps that cause", async () => {
  const { it, arrivals } = await sendLetter("direct", [printerFault("0x507", "later", "printer-busy")]);
  await it.live(arrivals, 11 * minute);
  assert.match(
    listMessages(it).join("|"),
    /^[^|]*at hall: it is busy\. Nothing was charged\. Print it again[^|]*$/,
  );
});

for (const [name, deliveries, expected] of [
  [
    "prints at its second printer says nothing of the first",
    [printerOffFault, onePagePrinted],
    /^“letter” was printed at annex[^|]*$/,
  ],
  [
    "every printer refuses tells its owner once",
    [printerFault("413", "never", "printer-too-large")],
    /^“letter” is waiting\. Nothing came out at annex: the document is too large[^|]*$/,
  ],
] as const)
  test(`a pool's job that ${name}`, async () => {
    const it = createArrivalsFixture("tracked", deliveries);
    const annex = "annex" as PrinterName;
    it.world.must({ name: "set-printer", by: operator, printer: annex, uri: "folder:/annex" });
    const queue = {
      name: main,
      mode: "tracked",
      printers: [hall, annex],
      leastStrength: "named",
      tell: "auto",
    } as const;
    it.world.must({ name: "set-queue", by: operator, makeDefault: true, queue });
    const arrivals = it.begin();
    arrivals.accepted(it.job);
    await it.live(arrivals, 5 * minute);
    assert.equal(it.tried.length, 2);
    assert.match(listMessages(it).join("|"), expected);
  });

test("an owner who stops their print gets no message, but is told if an administrator stops it", async () => {
  const { it, release } = await sendLetter("pull", [
    { ...abortedFor("job-canceled-by-user"), final: "canceled" },
  ]);
  await release(byAnn, operator);
  assert.match(listMessages(it).join(), /an administrator stopped the print/);
  await release(byAnn, byAnn);
  assert.deepEqual([readQuestion(it), listMessages(it)], [undefined, []]);
});

test("a terminal that reports a failed print adds no second message", async () => {
  const { it, release } = await sendLetter("pull", [abortedFor("document-format-error")]);
  await release();
  const before = listMessageIds(it);
  const refusal = refuse("job-waited-too-long", { causes: "document-format-error" });
  await it.releases.tellOwner({ job: it.job.id, by: byAnn }, refusal);
  assert.deepEqual([listMessageIds(it), readQuestion(it)], [before, unreadable]);
});

test("a print that came out on one side says so with its charge, although such messages are off", async () => {
  const { it } = await sendLetter("direct", [
    { ...onePagePrinted, reasons: ["job-completed-successfully", "sides-ignored"] },
  ]);
  assert.deepEqual(listMessages(it), [
    "“letter” was printed at hall: 1 page, €0.05. hall: it printed on one side only.",
  ]);
  assert.equal(it.world.rows.find((row) => row.kind === "job")?.reason, "sides-ignored");
});

test("a print that stopped without a count asks its owner to check the pages", async () => {
  const { it } = await sendLetter("direct", [
    { source: "ipp", final: "aborted", sent: true, reasons: ["printer-error"] },
  ]);
  assert.match(
    listMessages(it).join(),
    /^“letter” stopped\. Check which pages came out\. Printer: it reports an internal error\./,
  );
});
