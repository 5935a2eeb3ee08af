// Tests a job's phase over every combination of state and marks that the box writes.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { OrderId, PrinterName, QueueName, ReservationId, UserId } from "#domain/ids.ts";
import {
  isHeld,
  isReleased,
  type Job,
  mayDisown,
  refuseUnlessReleasable,
  toHeldJob,
  toPrintingJob,
} from "#domain/jobs/job.ts";
import { isEnded, type JobPhase, phaseOf, phaseOfView, phaseRules, rulesOf } from "#domain/jobs/job-phase.ts";
import { refuse } from "#domain/refusal.ts";
import { buildTrialJob } from "#state/release/trial-job.ts";

const now = 1_000;
const by = { kind: "user", name: "amelie" } as const;
const reservation = { id: "r" as ReservationId, attempt: 1, printer: "hall" as PrinterName };
const page = { pages: 1, colorPages: 0, size: "a4", sides: "one-sided", copies: 1 } as const;
const essay = buildTrialJob("amelie" as UserId, "pull" as QueueName, page);

/** Each mark that a job can bear. Two that set the same field replace each other. */
const marks = {
  unowned: ({ sender: { user: _, ...sender }, ...job }) => ({ ...job, sender }),
  withoutDocument: ({ document: _, ...job }) => job,
  ordered: (job) => ({ ...job, order: "o" as OrderId }),
  onceDeleted: (job) => ({ ...job, leaving: { by, until: now } }),
  deleted: (job) => ({ ...job, leaving: { by, until: now + 1 } }),
  heldByClient: (job) => ({ ...job, heldByClient: true }),
  forTonight: (job) => ({ ...job, holdUntil: "night" }),
  withPin: (job) => ({ ...job, pin: "hash" }),
  asked: (job) => ({ ...job, question: refuse("job-sent-twice") }),
  unsent: (job) => ({ ...job, unsent: true }),
} satisfies Record<string, (job: Job) => Job>;
type Mark = keyof typeof marks;

const combinations = (Object.keys(marks) as Mark[])
  .reduce<Mark[][]>((sets, mark) => sets.flatMap((set) => [set, [...set, mark]]), [[]])
  .map((set) => ({ set, job: toHeldJob(set.reduce<Job>((job, mark) => marks[mark](job), essay)) }));

/** The first of these marks that a held job bears gives its phase. */
const precedence: readonly (readonly [Mark, JobPhase])[] = [
  ["deleted", "deleting"],
  ["ordered", "ordered"],
  ["withoutDocument", "incoming"],
  ["unowned", "unowned"],
];
const expectedPhaseOf = (set: readonly Mark[]): JobPhase =>
  precedence.find(([mark]) => set.includes(mark))?.[1] ?? "held";

test("a held job's phase follows from its foremost mark, and no other mark changes it", () => {
  assert.equal(combinations.length, 1_024);
  for (const { set, job } of combinations) {
    assert.equal(phaseOf(job, now), expectedPhaseOf(set), set.join());
    assert.deepEqual([isHeld(job), isReleased(job), isEnded(job.state)], [true, false, false], set.join());
  }
});

test("without the time, a job that is being deleted has the phase to which an undo returns it", () => {
  for (const { set, job } of combinations)
    assert.equal(phaseOf(job), expectedPhaseOf(set.filter((mark) => mark !== "deleted")), set.join());
});

test("a reserved job is queued or printing whatever its marks, and is not released again", () => {
  for (const { set, job } of combinations) {
    const reserved = [toPrintingJob(job, reservation, true), toPrintingJob(job, reservation)];
    assert.deepEqual(
      reserved.map((each) => phaseOf(each, now)),
      ["queued", "printing"],
      set.join(),
    );
    for (const each of [...reserved, { ...job, reservation: reservation.id }]) {
      assert.deepEqual([isHeld(each), isReleased(each), mayDisown(each)], [false, true, false], set.join());
      assert.equal(refuseUnlessReleasable(each, now)?.refused, "job-not-possible", set.join());
    }
  }
});

test("an ended job stays ended, although its last record names a reservation", () => {
  for (const state of ["completed", "aborted", "canceled"] as const)
    for (const { job } of combinations) {
      const ended = { ...toPrintingJob(job, reservation), state };
      assert.deepEqual(
        [phaseOf(ended, now), rulesOf(ended), isEnded(state)],
        [state, { stage: "ended" }, true],
      );
    }
});

test("a job that is being deleted counts as absent until the time for the undo is over", () => {
  const deleted = marks.deleted(essay);
  assert.equal(refuseUnlessReleasable(deleted, now)?.refused, "job-not-found");
  assert.equal(refuseUnlessReleasable(deleted, now + 1), undefined);
});

test("the API's view of a job has the phase of its record, unless its printer has stopped", () => {
  for (const { set, job } of combinations)
    for (const each of [job, toPrintingJob(job, reservation, true), toPrintingJob(job, reservation)]) {
      const phase = phaseOf(each, now);
      const view = {
        state: each.state,
        reasons: each.reasons,
        ...(each.order && { order: each.order }),
        ...(each.sender.user && { login: "amelie" }),
        ...(phase === "deleting" && { deleting: true as const }),
      };
      assert.equal(phaseOfView(view), phase, set.join());
    }
  assert.equal(phaseOfView({ state: "processing-stopped", reasons: ["job-queued"] }), "stopped");
});

test("only a held job may be released or changed, is listed at a terminal, or expires", () => {
  for (const [phase, { stage, ...allowed }] of Object.entries(phaseRules))
    if (stage !== "held") assert.deepEqual(allowed, {}, phase);
});

test("a table that lacks a phase, or a reason that the box does not give, does not compile", () => {
  const { stopped: _, ...others } = phaseRules;
  // @ts-expect-error: the table says nothing of a stopped job.
  const table: Record<JobPhase, unknown> = others;
  // @ts-expect-error: the reason is misspelt.
  const misspelt: Job = { ...toPrintingJob(essay, reservation), reasons: ["job-qeued"] };
  assert.deepEqual([table.stopped, phaseOf(misspelt)], [undefined, "printing"]);
});
