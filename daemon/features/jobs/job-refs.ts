// Finds a job from a reference to it: programs give the job's id, people give its number. Each box numbers
// its own jobs, so a number refers to a job of this box unless another box is named. Of several jobs with one
// number, it finds the only one that has not ended, or else none.

import type { Core } from "#core.ts";
import { type BoxRecord, shortenBoxId } from "#domain/boxes/box.ts";
import { findNamedBox, markBoxName } from "#domain/boxes/box-names.ts";
import type { BoxId, CommandId, JobId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { firstPartOf, latePagesIdOf, sentPartOf } from "#domain/jobs/job-parts.ts";
import { jobIdPrefixOf, watermarkNumberOf } from "#domain/jobs/watermark.ts";
import type { JobRow } from "#domain/money/ledger.ts";

import type { User } from "#domain/people/user.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { findLivePart } from "#printing/jobs/live-part.ts";

/**
 * A job's id, its number, or the number on its watermark. `box` names the box that numbered the job, if it
 * is another one (see `boxLabelOf`).
 */
export type JobRef = { readonly id: JobId } | NumberRef | { readonly watermark: string };

interface NumberRef {
  readonly number: number;
  readonly box?: string;
}

/** Refusal for a job that is neither live nor in the ledger, usually because of a typing error. */
export const unknownJob = (ref: JobRef): Refusal => notFound("job", nameOf(ref));

const nameOf = (ref: JobRef): string =>
  "id" in ref ? ref.id : "watermark" in ref ? ref.watermark : [ref.number, ref.box].filter(Boolean).join("@");

/** Returns the label of the box that numbered a job, unless it is this box. */
export function boxLabelOf({ accounting, box }: Core, spoolBox: BoxId): { box?: string } {
  if (spoolBox === box) return {};
  const boxes = accounting.query({ name: "boxes" });
  const other = boxes.find(({ id }) => id === spoolBox);
  return { box: other ? labelOf(other, boxes) : shortenBoxId(spoolBox) };
}

/**
 * Returns the label that identifies a box in a job reference. This is the box's name. Each box numbers its own jobs,
 * so a name that several boxes have had, such as a box and its replacement, is marked.
 */
function labelOf(box: BoxRecord, boxes: readonly BoxRecord[]): string {
  if (box.name !== "" && listNamesakes(box, boxes).length === 1) return box.name;
  const marked = markBoxName(box.name, box.id);
  return box.name === "" || marked === box.name ? shortenBoxId(box.id) : marked;
}

const listNamesakes = ({ name }: BoxRecord, boxes: readonly BoxRecord[]): readonly BoxRecord[] =>
  boxes.filter((other) => other.name.toLowerCase() === name.toLowerCase());

/** Lists the boxes that a label can mean. A name means every box that has had it. */
function findBoxesByLabel({ accounting, box }: Core, label: string | undefined): readonly BoxId[] {
  if (label === undefined) return [box];
  const boxes = accounting.query({ name: "boxes" });
  const marked = boxes.filter(
    ({ id, name }) => name !== label && [id, shortenBoxId(id), markBoxName(name, id)].includes(label),
  );
  if (marked.length > 0) return marked.map(({ id }) => id);
  const named = findNamedBox(boxes, label);
  return isRefusal(named) ? [] : listNamesakes(named, boxes).map(({ id }) => id);
}

const isFromLog = ({ ended, evidence, service }: JobRow): boolean =>
  ended === "completed" && !evidence && !service;

/** Lists the jobs that a number can mean, live or ended. A restored box may also have given a number twice. */
export function findJobsByNumber(core: Core, { number, box: label }: NumberRef): readonly JobId[] {
  const { accounting, books } = core;
  const found = findBoxesByLabel(core, label).flatMap((box) => {
    const recent =
      box === core.box
        ? [
            accounting.query({ name: "job-by-number", number }),
            accounting.query({ name: "ended-job", number })?.job,
          ]
        : accounting.query({ name: "jobs" }).filter((job) => job.number === number && job.spoolBox === box);
    // A print imported from a print server has that server's numbering, so a live job of that number comes first.
    const isLive = recent.some((job) => job && accounting.query({ name: "job", id: job.id }));
    const ended = books.jobsByNumber(box, number).filter((row) => !(isLive && isFromLog(row)));
    return [...recent.map((job) => job?.id), ...ended.map(({ job }) => job)];
  });
  return [...new Set(found.flatMap((id) => (id ? [firstPartOf(sentPartOf(id))] : [])))];
}

/**
 * Resolves a reference to a job's id, unless it can mean several jobs. Ended jobs are included, because a client may
 * retry a release whose answer it lost.
 */
export function resolveJobId(core: Core, ref: JobRef): JobId | undefined {
  if ("id" in ref) return ref.id;
  if ("watermark" in ref) return core.books.jobByWatermark(ref.watermark)?.job ?? findLiveJob(core, ref)?.id;
  const ids = findJobsByNumber(core, ref);
  const [id, another] = ids.length > 1 ? ids.filter((each) => findLivePart(core.accounting, each)) : ids;
  return another ? undefined : id;
}

/** Finds a job that has not ended. A number also finds the rest of a stopped print, which lists show under it. */
export function findLiveJob(core: Core, ref: JobRef): Job | undefined {
  const { accounting } = core;
  if ("watermark" in ref) {
    const prefix = jobIdPrefixOf(ref.watermark);
    return accounting
      .query({ name: "jobs" })
      .find(({ id }) => id.startsWith(prefix) && watermarkNumberOf(id) === ref.watermark);
  }
  const id = resolveJobId(core, ref);
  return id && ("number" in ref ? findLivePart(accounting, id) : accounting.query({ name: "job", id }));
}

/** Finds the job that a release means. A retry means the part that it released, even if a rest waits by now. */
export function resolveJobToRelease(core: Core, ref: JobRef, command: CommandId): JobId | undefined {
  if ("id" in ref) return ref.id;
  const id = findLiveJob(core, ref)?.id ?? resolveJobId(core, ref);
  const released = core.accounting.query({ name: "released-job", command });
  return id && released && firstPartOf(released) === firstPartOf(id) ? released : id;
}

/** Tells an operator why a reference gave no job: there is none, or there are several to choose from. */
export function refuseJobRef(core: Core, ref: JobRef): Refusal {
  const ids = "number" in ref ? findJobsByNumber(core, ref) : [];
  return "number" in ref && ids.length > 1 ? refuseSharedNumber(core, ref, ids) : unknownJob(ref);
}

function refuseSharedNumber(
  { accounting, books }: Core,
  { number }: NumberRef,
  ids: readonly JobId[],
): Refusal {
  const described = ids.map((id) => {
    const user = accounting.query({ name: "job", id })?.sender.user;
    const login = user ? accounting.query({ name: "user", id: user })?.login : books.endedJob(id)?.login;
    return login ? `${id} (${login})` : id;
  });
  return refuse("job-not-possible", { number, jobs: described.join(", ") });
}

/**
 * Finds the id of the ended job that a reference means. The parts of a stopped print share a number, so it means the
 * one part for which `isMeant` holds: by default, the one that printed.
 */
export function resolveEndedJobId(
  core: Core,
  ref: JobRef,
  isMeant = (part: JobRow): boolean => part.impressions > 0,
): JobId | Refusal {
  if (!("number" in ref)) return resolveJobId(core, ref) ?? unknownJob(ref);
  const [id, another] = findJobsByNumber(core, ref);
  if (id === undefined || another) return refuseJobRef(core, ref);
  const parts = listEndedParts(core, id).flatMap((part) => (isMeant(part) ? [part.job] : []));
  return parts.length > 1 ? refuseSharedNumber(core, ref, parts) : (parts[0] ?? id);
}

function listEndedParts(core: Core, id: JobId | undefined): JobRow[] {
  const row = id && core.books.endedJob(id);
  if (!row) return [];
  const late = core.books.endedJob(latePagesIdOf(id));
  // Late pages end the review of the print that they follow.
  const { review: _, ...reviewed } = row;
  return [...(late ? [reviewed, late] : [row]), ...listEndedParts(core, row.restJob)];
}

export function withJob<A>(core: Core, ref: JobRef, act: (job: Job) => A): A | Refusal {
  const job = findLiveJob(core, ref);
  if (job) return act(job);
  const id = resolveJobId(core, ref);
  return id && core.books.endedJob(id) ? refuse("job-not-found") : refuseJobRef(core, ref);
}

/** Runs `act` on one of the user's own jobs. Other users' jobs are reported as unknown. */
export function withOwnJob<A>(core: Core, me: User, ref: JobRef, act: (job: Job) => A): A | Refusal {
  const job = findLiveJob(core, ref);
  return job?.sender.user === me.id ? act(job) : unknownJob(ref);
}
