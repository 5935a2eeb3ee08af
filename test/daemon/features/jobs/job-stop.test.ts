// Tests undoable job deletions: the result reported to the administrator is accurate and stays so.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId, PriceName, PrinterName, QueueName, ReservationId, UserId } from "#domain/ids.ts";
import { toPrintingJob } from "#domain/jobs/job.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { deleteSoon, keepJob } from "#features/jobs/job-stop.ts";
import { buildJobView } from "#features/jobs/job-view.ts";
import { PendingJobDeletions } from "#printing/jobs/undoable-deletion.ts";
import { Fault } from "#runtime/faults.ts";
import type { Command } from "#state/commands.ts";
import { discardingLog } from "#test/daemon/printing/spool-fixture.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import type { BoxParts } from "#test/fakes/api/api-parts.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const by = { kind: "operator", name: "cli" } as const;
const asAnn = { kind: "user", name: "ann" } as const;
const ann = "u-ann" as UserId;
const hall = "hall" as PrinterName;
const main = "main" as QueueName;

function setUpHeldJob() {
  const clock = new ManualClock();
  const fake = fakeBox(clock);
  const { world } = fake;
  world.must({
    name: "set-price",
    by,
    profile: { name: "default" as PriceName, mono: money(500), color: money(500), sizes: {} },
  });
  world.must({ name: "set-printer", by, printer: hall, uri: "folder:/paper" });
  world.must({
    name: "set-queue",
    by,
    makeDefault: true,
    queue: { name: main, mode: "pull", printers: [hall] },
  });
  world.must({ name: "add-user", by, user: ann, login: "ann", displayName: "Ann", limited: true });
  world.must({
    name: "top-up",
    by,
    id: "c-1" as CommandId,
    user: ann,
    amount: money(50_000),
    reason: "cash",
  });
  const { id: job } = fake.hold("letter", ann);
  const deps: BoxParts = { ...fake.deps, log: discardingLog };
  const isThere = (): boolean => deps.accounting.query({ name: "job", id: job }) !== undefined;
  return { clock, fake, deps, job, isThere, deletion: { job, by, reason: "sent twice" } };
}

const flushPromises = async (): Promise<void> => {
  for (let turn = 0; turn < 20; turn++) await new Promise((resolve) => setImmediate(resolve));
};

test("a job's deletion can be undone until its document is destroyed", async () => {
  const { clock, deps, job, isThere, deletion } = setUpHeldJob();
  assert.deepEqual(await deleteSoon(deps, deletion, 10, "en"), { done: true, pending: true });
  assert.deepEqual(await keepJob(deps, job, asAnn), refuse("job-not-possible"), "its owner cannot");
  assert.ok(!isRefusal(await keepJob(deps, job, by)));
  assert.ok(!isRefusal(await keepJob(deps, job, by)), "asked again after a lost answer");
  await deleteSoon(deps, deletion, 10, "en");
  clock.advance(10_000);
  await flushPromises();
  assert.deepEqual([isThere(), await keepJob(deps, job, by)], [false, refuse("job-not-found")]);
});

/**
 * Simulates another box of the cluster. It shares this box's stored records, but none of its in-memory state.
 */
const asOtherBox = (deps: BoxParts, clock: ManualClock): BoxParts => ({
  ...deps,
  deletions: new PendingJobDeletions(clock),
});

test("no other box can release a job whose deletion is pending, and undo makes it held again", async () => {
  const { clock, deps, job, isThere, deletion } = setUpHeldJob();
  const other = asOtherBox(deps, clock);
  const release = () => deps.release({ id: `c-${clock.now()}` as CommandId, job, printer: hall, by: asAnn });
  await deleteSoon(deps, deletion, 10, "en");
  assert.deepEqual(await release(), refuse("job-not-found"));
  assert.deepEqual(await keepJob(other, job, asAnn), refuse("job-not-possible"), "its owner cannot");
  assert.ok(!isRefusal(await keepJob(other, job, by)));
  clock.advance(10_000);
  await flushPromises();
  assert.deepEqual([isThere(), deps.deletions.has(job)], [true, false]);
  assert.ok(!isRefusal(await release()));
});

test("if a job is released while its deletion can still be undone, undo is refused and the job is deleted after the delay", async () => {
  const { clock, fake, deps: linked, job, isThere, deletion } = setUpHeldJob();
  fake.cameOut = 0;
  // A cut-off box cannot tell the other boxes about its pending deletion.
  const propose = (async (command: Command) =>
    command.name === "delete-later"
      ? refuse("box-cut-off")
      : linked.accounting.execute(command)) as BoxParts["accounting"]["execute"];
  const deps: BoxParts = { ...linked, accounting: { ...linked.accounting, execute: propose } };
  await deleteSoon(deps, deletion, 10, "en");
  assert.ok(!isRefusal(await deps.release({ id: "c-2" as CommandId, job, printer: hall, by: asAnn })));
  assert.deepEqual(await keepJob(asOtherBox(deps, clock), job, by), refuse("job-not-possible"));
  clock.advance(10_000);
  await flushPromises();
  assert.equal(isThere(), false);
});

test("deleting a job stored on an unreachable box takes effect at once, with no time to undo", async () => {
  const { deps, job, isThere, deletion } = setUpHeldJob();
  const silent: BoxParts = { ...deps, unreachableBox: () => ({ box: "south" }) };
  const cutOff: BoxParts = {
    ...silent,
    accounting: { ...deps.accounting, execute: async () => refuse("box-cut-off") },
  };
  assert.deepEqual(await deleteSoon(cutOff, deletion, 10, "en"), refuse("box-cut-off"));
  assert.deepEqual([isThere(), deps.deletions.has(job)], [true, false]);
  assert.deepEqual(await deleteSoon(silent, deletion, 10, "en"), { done: true });
  assert.equal(isThere(), false);
});

test("a job that was released at a silent box says that it may still print, and why its price is held", () => {
  const { deps, job } = setUpHeldJob();
  const silent: BoxParts = { ...deps, unreachableBox: () => ({ box: "south" }) };
  const held = deps.accounting.query({ name: "job", id: job }) ?? assert.fail();
  const queued = toPrintingJob(held, { id: "r" as ReservationId, attempt: 1, printer: hall }, true);
  assert.match(
    buildJobView(silent, queued, "en").sentence ?? "",
    /^The box south doesn't answer, but may still print .* stays reserved until/,
  );
  assert.equal(buildJobView(silent, held, "en").sentence, undefined);
  assert.equal(buildJobView(deps, queued, "en").sentence, undefined);
});

test("a pending job deletion is retried if the store does not respond", async () => {
  const { clock, deps, job, isThere, deletion } = setUpHeldJob();
  let attempts = 0;
  const propose = (async (command: Command) => {
    if (command.name === "cancel-job" && attempts++ === 0)
      throw new Fault("store-unavailable", "no answer", { retry: "later" });
    return deps.accounting.execute(command);
  }) as BoxParts["accounting"]["execute"];
  await deleteSoon({ ...deps, accounting: { ...deps.accounting, execute: propose } }, deletion, 10, "en");
  clock.advance(10_000);
  await flushPromises();
  assert.deepEqual([isThere(), deps.deletions.has(job)], [true, true]);
  clock.advance(10_000);
  await flushPromises();
  assert.deepEqual([isThere(), deps.deletions.has(job), attempts], [false, false, 2]);
});
