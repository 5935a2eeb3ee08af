// Checks the choice of who pays for a waiting job. The release checks it again.
import { isUser } from "#domain/access/actor.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Purse } from "#domain/limits/purse.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { choosePurse } from "#state/money/purse-choice.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { ownerOfJob } from "../users.ts";

/** Refuses a purse that the job's owner does not have. Somebody who releases for the owner may not choose. */
export function checkPurseChoice(view: View, job: Job, chosen: Purse, by: Actor): Refusal | undefined {
  const owner = ownerOfJob(view, job);
  if (!owner) return refuse("account-info-needed");
  if (by.kind === "user" && !isUser(by, owner)) return refuse("account-authorization-failed");
  const choice = choosePurse(view, owner, { chosen });
  return isRefusal(choice) ? choice : undefined;
}
