// Takes up the documents that the last run left in the spool, or destroys them.
import type { Accounting } from "../../accounting.ts";
import type { Books } from "../../books/index.ts";
import type { BoxId, JobId } from "../../domain/ids.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import { every } from "../../runtime/schedule.ts";
import type { Shutdown } from "../../runtime/shutdown.ts";
import { sweepScratch } from "../documents/convert/scratch.ts";
import type { Documents } from "./remote-documents.ts";
import type { LeftoverState, Intake } from "./intake.ts";
import type { Spool } from "../spool/spool.ts";

interface Parts {
  readonly data: string;
  readonly box: BoxId;
  readonly accounting: Accounting;
  readonly books: Pick<Books, "findJob" | "highestNumber">;
  /** Boxes with the ledger, where this one has none. */
  readonly voters?: () => readonly string[];
  readonly clock: Clock;
  readonly log: Log;
  readonly shutdown: Shutdown;
}

const askAgainEveryMs = 10_000;

interface LeftoverParts {
  readonly spool: Spool;
  readonly intake: Intake;
  readonly documents: Documents | undefined;
}

/**
 * Takes up or destroys what the last run left.
 * The spool knows whether a file is new; whether its job has ended, the state and the ledger say, which saves one sync for each job. Where
 * no box can answer now, it is asked again, and the result names the files that must be kept until then.
 */
export async function settleSpool(
  parts: Parts,
  { spool, intake, documents }: LeftoverParts,
): Promise<(id: JobId) => boolean> {
  const { voters, clock, log, shutdown } = parts;
  await sweepScratch(parts.data);
  if (documents) await destroyGuests(parts, spool);
  if (!documents || !voters) documents?.serveFates((id) => fateOf(parts, id));
  const unsure = new Set<JobId>();
  const fate = async (id: JobId): Promise<LeftoverState> => {
    const known = fateOf(parts, id);
    const told = known === "unknown" && documents && voters ? await documents.fateAt(voters(), id) : known;
    if (told === "unsure") unsure.add(id);
    else unsure.delete(id);
    return told;
  };
  await intake.recover(fate);
  const isUnsure = (id: JobId): boolean => unsure.has(id);
  if (unsure.size === 0) return isUnsure;
  const askAgain = async (): Promise<void> => {
    if (unsure.size > 0) await intake.recover(fate, [...unsure]);
  };
  const again = every(askAgainEveryMs, "jobs nobody could say the fate of", askAgain, { clock, log });
  shutdown.add("fates", () => again.stop());
  return isUnsure;
}

/** Other boxes' documents that a crash left, but for second copies: none is printed any more. Of one that was being sent, the record stays until it is settled. */
async function destroyGuests({ accounting, box }: Parts, spool: Spool): Promise<void> {
  for (const id of await spool.ids()) {
    if (accounting.query({ name: "job", id })?.copy === box) continue;
    const found = await spool.header(id).catch(() => undefined);
    if (found && found.job.spoolBox !== box && (await spool.deliveryOf(id)) === undefined)
      await spool.destroy(id);
  }
}

/** Jobs end in any order, but hardly this many older ones after the youngest; reading them takes 30 ms of a start. */
const numbersLookedAt = 5_000;

/** The highest job number anything here remembers; a restored box has a spool that begins again. */
export function highestNumber({ accounting, books, box }: Parts): number {
  let highest = books.highestNumber(box, numbersLookedAt);
  const see = (number: number): void => void (highest = Math.max(highest, number));
  for (const job of accounting.query({ name: "jobs" })) if (job.spoolBox === box) see(job.number);
  for (const { row } of accounting.rows(Number.POSITIVE_INFINITY))
    if (row.kind === "job" && row.spoolBox === box) see(row.number);
  return highest;
}

/** Fate of a file's job according to the state, the outbox and the ledger. */
function fateOf({ accounting, books, box }: Parts, id: JobId): LeftoverState {
  if (accounting.query({ name: "job", id })) return "live";
  // The job ended elsewhere, and its delivery from here is not settled.
  if (accounting.query({ name: "reservations" }).some(({ job, settler }) => job === id && settler === box))
    return "live";
  const onItsWay = accounting
    .rows(Number.POSITIVE_INFINITY)
    .some(({ row }) => row.kind === "job" && row.job === id);
  return onItsWay || books.findJob(id) ? "ended" : "unknown";
}
