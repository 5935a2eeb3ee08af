// Decides which ownerless jobs a user may claim, what proof is needed, and which user names are learnt from claims.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { isSameComputer } from "#domain/access/network-address.ts";
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import { countOf } from "#domain/access/sign-in-lockout.ts";
import { isAtSites, listSitesOfBox } from "#domain/boxes/cut-plan.ts";
import { type Job, maySenderBe, type Sender } from "#domain/jobs/job.ts";
import { appendStep } from "#domain/jobs/sender-steps.ts";
import { resemblesPerson } from "#domain/jobs/taught-name.ts";
import { isFromTitle, listTellingWords } from "#domain/jobs/title-words.ts";
import type { User } from "#domain/people/user.ts";
import { namesComputer } from "#domain/people/windows-name.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { hourMs, minuteMs } from "#domain/time-units.ts";
import { readName } from "#printing/jobs/job-sender.ts";
import { findLiveJob, type JobRef, unknownJob } from "../job-refs.ts";
import type { JobsService } from "../service.ts";
import { hasReachedVisitLimit } from "../upload-rules.ts";

type ClaimContext = Core & Pick<JobsService, "signedIn" | "visits" | "claimAttempts">;

/** A signed-in person's request. */
interface Claimant {
  readonly me: User;
  readonly by: Actor;
  readonly session: Pick<BrowserSession, "address" | "createdAt">;
  readonly browser: { readonly address: string };
}

/** After this time the computer, or its address, may have passed to somebody else. */
const claimWithinMs = 10 * minuteMs;

/** Somebody who is seen at an address still counts as one of its users for this long. */
const workingDayMs = 8 * hourMs;

type Withheld = "shared" | "late" | "name" | "busy";

function mayBeNamed({ accounting }: ClaimContext, sender: Sender, me: User): boolean {
  const { fits = [me.id] } = readName(sender, accounting);
  return fits.includes(me.id) || resemblesPerson(sender.named, me);
}

/** A job that the desk has given to somebody else still counts for the person whose name it bears. */
const wasSentBy = (context: ClaimContext, sender: Sender, me: User): boolean =>
  sender.user === me.id || (sender.steps?.includes("assigned") === true && mayBeNamed(context, sender, me));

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
  if (!mayBeNamed(context, job.sender, me)) return "name";
  return maySenderBe(job, me.id, browser.address) && wasAloneFor(context, claimant, age) ? undefined : "busy";
}

/** Another site has other computers under the same private addresses. */
function isAtThisSite({ accounting, box }: ClaimContext, { spoolBox }: Job): boolean {
  if (spoolBox === box) return true;
  const sites = accounting.query({ name: "units", kind: "site" }).map(({ unit }) => unit);
  const [here, there] = [listSitesOfBox(sites, box), listSitesOfBox(sites, spoolBox)];
  return there.length === 0 || there.some((site) => isAtSites(here, site));
}

/** The session must be this browser's own: one that somebody left open before closing the browser proves nothing. */
const cameDuringSignIn = ({ me, session }: Claimant, { sender, createdAt }: Job): boolean =>
  session.createdAt < createdAt &&
  (isSameComputer(session.address, sender.address) || sender.boundUser === me.id);

/**
 * Anybody can begin a visit, and nothing names them. So a visitor hears only of jobs that reached the visitors' queue
 * after their page was opened at that computer, and cannot guess at what the person before them left.
 */
const mayLearnOf = (context: ClaimContext, claimant: Claimant, job: Job): boolean =>
  isAtThisSite(context, job) &&
  (claimant.me.visit === undefined ||
    (job.queue === context.visits.queue?.name && cameDuringSignIn(claimant, job)));

const wasAloneFor = ({ signedIn }: ClaimContext, { me, browser }: Claimant, ms: number): boolean =>
  signedIn.listSignedIn(browser.address, ms).every((user) => user === me.id);

/** Lists the jobs that the claimant may claim. Says why the latest is withheld, unless they have sent another since. */
export function listUnclaimedJobs(
  context: ClaimContext,
  claimant: Claimant,
): { jobs: Job[]; withheld: Withheld | undefined } {
  const { accounting, clock } = context;
  const { address } = claimant.browser;
  const fromHere = accounting
    .query({ name: "jobs", held: true, unclaimed: true, address })
    .filter((job) => mayLearnOf(context, claimant, job));
  const reasons = fromHere.map((job) => whyWithheld(context, claimant, job));
  const jobs = fromHere.filter((_, index) => !reasons[index]);
  const latest = fromHere.at(-1);
  const hasSentAgain =
    latest &&
    accounting
      .query({ name: "senders-at", address, withinMs: clock.now() - latest.createdAt })
      .some((sender) => wasSentBy(context, sender, claimant.me));
  return { jobs, withheld: hasSentAgain ? undefined : reasons.at(-1) };
}

/** Describes a job to a user who may claim it. One who must first give a title word sees only its arrival time. */
export function toClaimOffer(claimant: Claimant, job: Job) {
  const { id, createdAt, document } = job;
  const offer = { id, createdAt, until: createdAt + claimWithinMs };
  if (!cameDuringSignIn(claimant, job)) return { ...offer, needsWord: true as const };
  return document?.facts ? { ...offer, impressions: document.facts.pages.length } : offer;
}

/** Wrong words count against the job too, so that a class cannot pool its guesses. */
async function checkWord(
  { claimAttempts }: ClaimContext,
  { me, browser: { address } }: Claimant,
  job: Job,
  typed: string,
): Promise<Refusal | undefined> {
  if (typed.trim() === "") return refuse("title-word-needed");
  if (listTellingWords(typed, job).length === 0) return refuse("title-word-needed", { common: 1 });
  const outcome = await claimAttempts.attempt(
    [countOf("job-secrets", me.id), countOf("job-secrets", job.id)],
    { way: "web", proof: "title-word", user: me, address },
    () => (isFromTitle(typed, job) ? job : undefined),
  );
  if (!isRefusal(outcome)) return undefined;
  return outcome.refused === "sign-in-failed" ? refuse("title-word-needed", { wrong: 1 }) : outcome;
}

/** Makes the claimant the owner of a job. A job that is not offered to them is reported as unknown. */
export async function claimJob(
  context: ClaimContext,
  claimant: Claimant,
  ref: JobRef,
  word = "",
): Promise<Job | Refusal> {
  const job = findLiveJob(context, ref);
  if (!job || !mayLearnOf(context, claimant, job) || whyWithheld(context, claimant, job))
    return unknownJob(ref);
  const { me, by } = claimant;
  if (hasReachedVisitLimit(context, me)) return refuse("spool-quota-reached");
  const unproven = cameDuringSignIn(claimant, job)
    ? undefined
    : await checkWord(context, claimant, job, word);
  if (unproven) return unproven;
  const { named, address, steps } = job.sender;
  const sender: Sender = {
    strength: "bound",
    user: me.id,
    named,
    address,
    steps: appendStep(steps, "claimed"),
  };
  const teaching = { holds: "always" } as const;
  return context.accounting.execute({
    name: "claim-job",
    by,
    job: job.id,
    sender,
    ...(teachesName(context, claimant, job.sender) ? { teaching } : {}),
  });
}

/**
 * Only the account name of a user's own computer, such as `DESKTOP-4F7\ame`, is learnt from a claim. On a shared
 * computer, `ROOM-3\hugo` may be everybody's account at a school that is named after Victor Hugo.
 */
function teachesName(context: ClaimContext, claimant: Claimant, sender: Sender): boolean {
  const { accounting } = context;
  const { named } = sender;
  return (
    claimant.me.visit === undefined &&
    namesComputer(named) &&
    readName(sender, accounting).user === undefined &&
    accounting.query({ name: "taught-name-owner", named }) === undefined &&
    accounting.query({ name: "is-own-name", user: claimant.me.id, named }) &&
    wasAloneFor(context, claimant, workingDayMs)
  );
}
