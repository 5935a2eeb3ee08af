// Says what a job's own record, its queue and its owner allow: that the box prints it without anybody's release.
import type { User } from "../people/user.ts";
import type { QueueMode } from "../printers/printing.ts";
import { isSentTwice } from "./duplicate-job.ts";
import type { Job } from "./job.ts";

export function printsWithoutCard(
  job: Job,
  mode: QueueMode | undefined,
  owner: Pick<User, "release"> | undefined,
): boolean {
  const isAutomatic = mode === "tracked" || (mode === "direct" && owner?.release !== "manual");
  return isAutomatic && !job.heldByClient && job.pin === undefined && !job.isReprint;
}

/** A direct queue keeps the second of two equal documents for its owner. */
export const isKeptAsRepeat = (job: Job, mode: QueueMode | undefined): boolean =>
  isSentTwice(job) && mode === "direct";
