// The rules around a release through the API: who may release which job, from where, and what it reserves.
import { type JobRef, jobId, liveJob } from "./job-refs.ts";
import type { ReservationAnswer } from "../../domain/reservation.ts";
import type { JobId, PrinterName } from "../../domain/ids.ts";
import { isHeld, type Job } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Core } from "../../core.ts";
import { isShareable } from "../../domain/delegation.ts";
import type { User } from "../../domain/user.ts";
import { isOnSite } from "../../http/on-site.ts";
import { isShownNow } from "../terminals/index.ts";

/** The sum that a release set aside, over all accounts that pay. */
export const reservedAmount = ({ holds }: ReservationAnswer): number =>
  holds.reduce((sum, hold) => sum + hold.amount, 0);

export const releaseView = (reservation: ReservationAnswer) => ({
  reservation: reservation.id,
  reserved: reservedAmount(reservation),
  impressions: reservation.quote.impressions,
});

/** Notes what a job is for. One that is printing or over keeps what it has: a repeated request finds it so. */
export async function chooseActivity(
  { accounting }: Core,
  id: JobId,
  activity: string,
  by: Actor,
): Promise<Refusal | undefined> {
  const job = accounting.query({ name: "job", id });
  const owner = job?.sender.user && accounting.query({ name: "user", id: job.sender.user });
  if (owner?.activities?.length) {
    const [found] = accounting.query({
      name: "activities-of",
      user: owner.id,
      search: activity,
      limit: 1,
    }).activities;
    if (found?.name !== activity) return refuse("no-such-thing", { kind: "activity", name: activity });
  }
  if (job && isHeld(job) && job.activity !== activity)
    await accounting.execute({ name: "change-job", by, job: id, activity });
  return undefined;
}

/** Says whether a release comes from the site's network, or from someone who sees the printer's screen. */
export const isNear = (
  deps: Core,
  address: string,
  { printer, code }: { readonly printer: PrinterName; readonly code?: string },
): boolean =>
  isOnSite(address) ||
  deps.settings.config.people.printFromAnywhere ||
  (code !== undefined && isShownNow(deps, printer, code));

/** Says whether its owner lets this user release the job. */
const isShared = ({ accounting }: Core, me: User, job: Job): boolean =>
  isShareable(job) &&
  accounting
    .query({ name: "delegations", user: me.id })
    .some(({ from, to }) => from === job.sender.user && to === me.id);

/** Finds a job that the user owns or may release for its owner. It may have ended since, if the request is a repeat. */
export function findReleasableJob(core: Core, me: User, ref: JobRef): Job | undefined {
  const live = liveJob(core, ref);
  const endedId = live ? undefined : jobId(core, ref);
  const job = live ?? (endedId && core.accounting.query({ name: "ended-job", id: endedId })?.job);
  return job && (job.sender.user === me.id || isShared(core, me, job)) ? job : undefined;
}
