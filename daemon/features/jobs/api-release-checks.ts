// The rules for releasing a held job for printing through the API: who may release which job, from where, and
// what is reserved.

import type { Core } from "#core.ts";
import { networkAllows } from "#domain/access/place-networks.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId, JobId, PrinterName } from "#domain/ids.ts";
import type { ReservationAnswer } from "#domain/jobs/charges/reservation.ts";
import { isShareable } from "#domain/jobs/delegation.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import type { Purse } from "#domain/limits/purse.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { totalAmount } from "#domain/sum.ts";
import { isValidPresenceCode } from "#features/terminals/index.ts";
import type { WholeRefusal } from "#http/error-responses.ts";
import type { Call } from "#http/handler.ts";
import { isOnSite } from "#http/on-site.ts";
import { printerDisplayName } from "#http/printer-titles.ts";
import { type JobRef, resolveJobToRelease, unknownJob } from "./job-refs.ts";
import type { myJobRoutes } from "./routes/my-jobs.ts";
import type { JobsContext } from "./service.ts";

/** The total amount reserved for printing a job, over all paying accounts. */
export const reservedAmount = ({ holds }: ReservationAnswer): number => totalAmount(holds);

export const releaseView = (reservation: ReservationAnswer) => ({
  reservation: reservation.id,
  reserved: reservedAmount(reservation),
  impressions: reservation.quote.impressions,
});

/** Releases a job. A refusal that is about the print, and not about the request, names all other obstacles too. */
export async function releaseOrExplain(
  { accounting, release }: JobsContext,
  request: Parameters<JobsContext["release"]>[0],
): Promise<ReservationAnswer | WholeRefusal> {
  const outcome = await release(request);
  if (!isRefusal(outcome)) return outcome;
  const jobs = [{ job: request.job, printers: [request.printer] }];
  const { obstacles } = accounting.query({ name: "explain-releases", jobs, depth: "verdict" })[0]?.[0] ?? {};
  return obstacles?.some(({ refused }) => refused === outcome.refused) ? { ...outcome, obstacles } : outcome;
}

/**
 * Sets the activity that a held job is charged to. A job that is printing or has ended is left unchanged, so
 * that a retried release succeeds.
 */
export async function chooseActivity(
  { accounting }: Core,
  id: JobId,
  activity: string,
  by: Actor,
): Promise<Refusal | undefined> {
  const job = accounting.query({ name: "job", id });
  // Refuse a text that is one activity's name and another's code, since the caller could mean either.
  if (job && isHeld(job) && accounting.query({ name: "typed-account", text: activity }) !== activity)
    return refuse("purse-not-allowed", { account: activity, ambiguous: 1, typed: 1 });
  const owner = job?.sender.user && accounting.query({ name: "user", id: job.sender.user });
  if (owner?.activities?.length) {
    const [found] = accounting.query({
      name: "activities-of",
      user: owner.id,
      search: activity,
      limit: 1,
    }).activities;
    // A closed activity is no longer listed. Its release says that it is closed.
    const isKnown = [found?.name, found?.code, ...owner.activities].includes(activity) && activity !== "*";
    if (!isKnown) return notFound("activity", activity);
  }
  if (job && isHeld(job) && job.activity !== activity)
    await accounting.execute({ name: "change-job", by, job: id, activity });
  return undefined;
}

/**
 * Sets who pays for a held job. A job that is printing or has ended is left unchanged, so that a retried
 * release succeeds.
 */
export async function chooseJobPurse(
  { accounting }: Core,
  id: JobId,
  purse: Purse | undefined,
  by: Actor,
): Promise<Refusal | undefined> {
  const job = accounting.query({ name: "job", id });
  if (purse === undefined || !job || !isHeld(job) || job.purse === purse) return undefined;
  const changed = await accounting.execute({ name: "change-job", by, job: id, purse });
  return isRefusal(changed) ? changed : undefined;
}

/**
 * Says whether the caller is allowed to release a job for printing from where they are. It is allowed in
 * three cases: the caller is on the site's network, the caller gives the code shown on the printer's screen,
 * or the settings allow printing from anywhere.
 */
const mayReleaseFrom = (
  core: Core,
  address: string,
  { printer, code }: { readonly printer: PrinterName; readonly code?: string },
): boolean =>
  mayReleaseWithoutCode(core, address) || (code !== undefined && isValidPresenceCode(core, printer, code));

export const mayReleaseWithoutCode = (core: Core, address: string): boolean =>
  isOnPrintingNetwork(core, address) || core.settings.config.people.printFromAnywhere;

/** A named network is the site's own, whatever its addresses. */
function isOnPrintingNetwork({ accounting }: Core, address: string): boolean {
  const network = accounting.query({ name: "client-network", address });
  return networkAllows(network, "print") && (network.name !== undefined || isOnSite(address));
}

/** Says whether the job's owner has delegated its release to this user. */
export const isDelegatedTo = ({ accounting }: Core, me: User, job: Job): boolean =>
  isShareable(job) &&
  accounting
    .query({ name: "delegations", user: me.id })
    .some(({ from, to }) => from === job.sender.user && to === me.id);

/**
 * Finds a job that the user owns, or is allowed to release on its owner's behalf. Ended jobs are found too,
 * because the request could be a retry of a release that already succeeded.
 */
function findReleasableJob(core: Core, me: User, ref: JobRef, command: CommandId): Job | undefined {
  const { accounting } = core;
  const id = resolveJobToRelease(core, ref, command);
  const job =
    id && (accounting.query({ name: "job", id }) ?? accounting.query({ name: "ended-job", id })?.job);
  return job && (job.sender.user === me.id || isDelegatedTo(core, me, job)) ? job : undefined;
}

type OwnRelease = Call<(typeof myJobRoutes)["POST /api/v1/me/jobs/{job}/release"]>["body"];

interface Releaser {
  readonly me: User;
  readonly by: Actor;
  readonly id: CommandId;
  readonly address: string;
}

/** Releases a user's own job, or one that is delegated to them, from the portal. */
export async function releaseOwnJob(
  context: JobsContext,
  ref: JobRef,
  request: OwnRelease,
  { me, by, id, address }: Releaser,
): Promise<ReservationAnswer | Refusal> {
  if (!mayReleaseFrom(context, address, request))
    return refuse("not-at-printer", { name: printerDisplayName(context, request.printer) });
  const job = findReleasableJob(context, me, ref, id);
  if (!job) return unknownJob(ref);
  const { printer, instead, effect, purse } = request;
  const refused = await chooseJobPurse(context, job.id, purse, by);
  if (refused) return refused;
  return releaseOrExplain(context, {
    id,
    job: job.id,
    printer,
    by,
    shown: money(request.shown),
    ...defined({ instead, effect }),
  });
}
