// Counts waiting documents that cannot be decrypted: the spool's key, or their own file, is damaged or gone.
import type { Accounting } from "../../accounting.ts";
import type { BoxId, JobId } from "../../domain/ids.ts";
import { isHeld } from "../../domain/job.ts";
import type { Log } from "../../runtime/log.ts";
import type { Spool } from "../spool/spool.ts";

interface Parts {
  readonly accounting: Accounting;
  readonly spool: Pick<Spool, "header">;
  readonly box: BoxId;
  readonly log: Log;
}

/** The oldest ones: a key that is damaged between two starts spoils all of them. Reading these takes a tenth of a second. */
const mostRead = 1_000;

/** Reads what the last life left, in the background. Answers how many of the unreadable ones still wait. */
export function countUnreadable({ accounting, spool, box, log }: Parts): () => number {
  const found = new Set<JobId>();
  const waits = (id: JobId): boolean => {
    const job = accounting.query({ name: "job", id });
    return job !== undefined && isHeld(job) && job.spoolBox === box;
  };
  const read = async (): Promise<void> => {
    const left = accounting.query({ name: "jobs" }).filter(({ id }) => waits(id));
    for (const { id } of left.slice(0, mostRead))
      if ((await spool.header(id)) === undefined && waits(id)) found.add(id);
    if (found.size > 0) log.error("documents that wait cannot be decrypted", { documents: found.size });
  };
  read().catch((error: unknown) => log.error("the spool could not be looked through", { error }));
  return () => [...found].filter(waits).length;
}
