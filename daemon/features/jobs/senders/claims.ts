// Decides which jobs without an owner a person may claim, and what a claim teaches.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { isAtSites, listSitesOfBox } from "#domain/boxes/cut-plan.ts";
import { type Job, maySenderBe, type Sender } from "#domain/jobs/job.ts";
import { appendStep } from "#domain/jobs/sender-steps.ts";
import { resemblesPerson } from "#domain/jobs/taught-name.ts";
import type { User } from "#domain/people/user.ts";
import { namesComputer } from "#domain/people/windows-name.ts";
import type { Refusal } from "#domain/refusal.ts";
import { minuteMs } from "#domain/time-units.ts";
import { readName, workingDayMs } from "#printing/jobs/job-sender.ts";
import { findLiveJob, type JobRef, unknownJob } from "../job-refs.ts";
import type { JobsService } from "../service.ts";

type ClaimContext = Core & Pick<JobsService, "signedIn">;

/** A signed-in person's request. */
interface Claimant {
  readonly me: User;
  readonly by: Actor;
  readonly browser: { readonly address: string };
}

/** After this time the computer, or its address, may have passed to somebody else. */
export const claimWithinMs = 10 * minuteMs;

type Withheld = "shared" | "late" | "name" | "busy";

/** Says why a job from the claimant's address is not offered to them. */
function whyWithheld(context: ClaimContext, claimant: Claimant, job: Job): Withheld | undefined {
  const { accounting, clock } = context;
  const { me, browser } = claimant;
  const age = clock.now() - job.createdAt;
  if (
    job.sender.sharedAddress ||
    accounting.query({ name: "sending-address", address: browser.address }).shared
  )
    return "shared";
  if (age >= claimWithinMs) return "late";
  const { fits = [me.id] } = readName(job.sender, accounting);
  if (!fits.includes(me.id) && !resemblesPerson(job.sender.named, me)) return "name";
  return maySenderBe(job, me.id, browser.address) && wasAloneFor(context, claimant, age) ? undefined : "busy";
}

/** Another site has other computers under the same private addresses. */
function isAtThisSite({ accounting, box }: ClaimContext, { spoolBox }: Job): boolean {
  if (spoolBox === box) return true;
  const sites = accounting.query({ name: "units", kind: "site" }).map(({ unit }) => unit);
  const [here, there] = [listSitesOfBox(sites, box), listSitesOfBox(sites, spoolBox)];
  return there.length === 0 || there.some((site) => isAtSites(here, site));
}

const wasAloneFor = ({ signedIn }: ClaimContext, { me, browser }: Claimant, ms: number): boolean =>
  signedIn.listSignedIn(browser.address, ms).every((user) => user === me.id);

/** Lists the jobs that the claimant may claim, and says why the latest other job from their address is withheld. */
export function listUnclaimedJobs(
  context: ClaimContext,
  claimant: Claimant,
): { jobs: Job[]; withheld: Withheld | undefined } {
  const { address } = claimant.browser;
  const fromHere = context.accounting
    .query({ name: "jobs", held: true, unclaimed: true, address })
    .filter((job) => isAtThisSite(context, job));
  const reasons = fromHere.map((job) => whyWithheld(context, claimant, job));
  return { jobs: fromHere.filter((_, index) => !reasons[index]), withheld: reasons.findLast(Boolean) };
}

/** Makes the claimant the owner of a job. A job that is not offered to them is reported as unknown. */
export async function claimJob(
  context: ClaimContext,
  claimant: Claimant,
  ref: JobRef,
): Promise<Job | Refusal> {
  const job = findLiveJob(context, ref);
  if (!job || !isAtThisSite(context, job) || whyWithheld(context, claimant, job)) return unknownJob(ref);
  const { me, by } = claimant;
  const { named, address, steps } = job.sender;
  const sender: Sender = {
    strength: "bound",
    user: me.id,
    named,
    address,
    steps: appendStep(steps, "claimed"),
  };
  const teaching = { holds: "always", sessionSince: 0, namesakes: 0 } as const;
  return context.accounting.execute({
    name: "claim-job",
    by,
    job: job.id,
    sender,
    ...(teachesName(context, claimant, job.sender) ? { teaching } : {}),
  });
}

/**
 * A claim teaches only the account of a person's own computer, such as `DESKTOP-4F7\ame`. Where others sign in too,
 * `ROOM-3\hugo` may be everybody's account at a school that is named after Victor Hugo.
 */
function teachesName(context: ClaimContext, claimant: Claimant, sender: Sender): boolean {
  const { accounting } = context;
  const { named } = sender;
  return (
    namesComputer(named) &&
    readName(sender, accounting).user === undefined &&
    accounting.query({ name: "taught-name-owner", named }) === undefined &&
    accounting.query({ name: "is-own-name", user: claimant.me.id, named }) &&
    wasAloneFor(context, claimant, workingDayMs)
  );
}
