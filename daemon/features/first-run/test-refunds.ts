// Refunds the wizard's test prints once they have ended. They are noted in a file, since neither the browser nor this
// process need still be there by then. An observer may refund nothing without a session, so it has a voter note them.

import { join } from "node:path";
import { z } from "zod";
import { operatorShape } from "#access/operator-shape.ts";
import type { StartupCore } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { JobId } from "#domain/ids.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { testPageCount } from "#domain/printers/counting-rules.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { refundJob } from "#features/credit/index.ts";
import { replaceFile } from "#runtime/files.ts";
import { readDispensableFile, type Stored, storedText } from "#runtime/formats/json-file.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import { actAtVoter, type VoterAct } from "#runtime/voter-act.ts";

const dueRefund = z.object({
  job: storedText<JobId>(),
  reason: z.string(),
  at: z.number(),
});
type DueRefund = Stored<typeof dueRefund>;

const checkIntervalMs = 1_000;
/** A job can vanish without an end, as when a backup is restored. */
const giveUpMs = 7 * dayMs;

const testPrint = z.object({ job: storedText<JobId>(), reason: z.string().max(200), by: operatorShape });

/** Returns the function that notes an operator's test print. */
export async function openTestRefunds(
  core: StartupCore,
): Promise<(test: { job: JobId; reason: string; by: Actor }) => Promise<Refusal | undefined>> {
  const note = await watchTestPrints(core);
  const act: VoterAct<StartupCore, { job: JobId; reason: string; by: Actor }, { done: true }> = {
    path: "note-test-print",
    request: testPrint,
    callerOf: ({ by }) => by,
    async carryOut({ accounting, clock, box }, { job, reason, by }, from) {
      const refusal =
        from !== box && accounting.query({ name: "operator-refusal", by, permission: "settings.change" });
      if (refusal) return refusal;
      await note({ job, reason, at: clock.now() });
      return { done: true };
    },
  };
  core.voterActs?.serve(act, core);
  return async (test) => {
    const noted = await actAtVoter(act, core, test);
    return isRefusal(noted) ? noted : undefined;
  };
}

async function watchTestPrints(core: StartupCore): Promise<(refund: DueRefund) => Promise<void>> {
  const file = join(core.data, "test-prints.json");
  const due = new Set(await readDispensableFile(file, z.array(dueRefund), core.log));
  let timer: ScheduledTask | undefined;
  const enqueue = createSerialQueue();
  const save = (): Promise<void> => enqueue(() => replaceFile(file, JSON.stringify([...due])));
  const pass = async (): Promise<void> => {
    for (const each of due) {
      const row = core.books.endedJob(each.job);
      const isOver = row !== undefined && (!isRefundDue(core, row) || (await refund(core, each)));
      if (!isOver && core.clock.now() - each.at < giveUpMs) continue;
      due.delete(each);
      if (row?.restJob) due.add({ ...each, job: row.restJob });
      await save();
    }
    if (due.size > 0) return;
    void timer?.stop();
    timer = undefined;
  };
  const watch = (): void => {
    timer ??= runEvery(checkIntervalMs, "refund test prints", pass, core);
  };
  if (due.size > 0) watch();
  core.shutdown.add("refunds of test prints", () => timer?.stop());
  return (each) => {
    due.add(each);
    watch();
    return save();
  };
}

/** While the job waits, its owner can ask for more copies, or make it an order, whose charge has no lines. */
const isRefundDue = ({ books }: StartupCore, { job, charged, impressions }: JobRow): boolean =>
  charged > 0 && impressions <= testPageCount && books.chargesOfJob(job).every(({ lines }) => lines?.length);

/** Says whether the refund is decided. Only an outage is worth another attempt. */
async function refund(core: StartupCore, { job, reason }: DueRefund): Promise<boolean> {
  const outcome = await refundJob(core, job, job, { body: { reason }, by: { kind: "box", name: core.box } });
  if (!isRefusal(outcome) || outcome.refused === "refunded-before") return true;
  if (outcome.refused === "box-cut-off") return false;
  core.log.warn("test print not refunded", { job, refused: outcome.refused });
  return true;
}
