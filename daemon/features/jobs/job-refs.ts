// Finds a job from a reference to it: programs give the job's id, people give its number. Each box numbers
// its own jobs, so a number refers to a job of this box unless another box is named.

import type { Core } from "#core.ts";
import { type BoxRecord, shortenBoxId } from "#domain/boxes/box.ts";
import { findNamedBox, markBoxName } from "#domain/boxes/box-names.ts";
import type { BoxId, JobId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { jobIdPrefixOf, watermarkNumberOf } from "#domain/jobs/watermark.ts";
import type { JobRow } from "#domain/money/ledger.ts";

import type { User } from "#domain/people/user.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { findLivePart } from "#printing/jobs/live-part.ts";

/**
 * A job's id, its number, or the number on its watermark. `box` names the box that numbered the job, if it
 * is another one (see `boxLabelOf`).
 */
export type JobRef =
  | { readonly id: JobId }
  | { readonly number: number; readonly box?: string }
  | { readonly watermark: string };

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
 * so the name of a removed box is marked if another box has it too, such as its replacement.
 */
function labelOf({ id, name, removed }: BoxRecord, boxes: readonly BoxRecord[]): string {
  const isShared = boxes.some(
    (other) => other.id !== id && other.name === name && (removed || !other.removed),
  );
  if (name === "") return shortenBoxId(id);
  return isShared ? markBoxName(name, id) : name;
}

/** Finds a job that has not ended, by its id or by its number at a box. */
export function findLiveJob(core: Core, ref: JobRef): Job | undefined {
  const { accounting } = core;
  if ("id" in ref) return accounting.query({ name: "job", id: ref.id });
  if ("watermark" in ref) {
    const prefix = jobIdPrefixOf(ref.watermark);
    return accounting
      .query({ name: "jobs" })
      .find(({ id }) => id.startsWith(prefix) && watermarkNumberOf(id) === ref.watermark);
  }
  const box = findBoxByLabel(core, ref.box);
  if (box === core.box) return accounting.query({ name: "job-by-number", number: ref.number });
  return accounting
    .query({ name: "jobs" })
    .find(({ number, spoolBox, rest }) => number === ref.number && spoolBox === box && !rest);
}

function findBoxByLabel({ accounting, box }: Core, label: string | undefined): BoxId | undefined {
  if (label === undefined) return box;
  const boxes = accounting.query({ name: "boxes" });
  const found =
    boxes.find(({ id, name }) => [shortenBoxId(id), markBoxName(name, id)].includes(label)) ??
    findNamedBox(boxes, label);
  return isRefusal(found) ? undefined : found.id;
}

/**
 * Finds in the ledger the ended jobs that have the given job number, newest first. There can be several if
 * the box has restarted its job numbering.
 */
export function findEndedByNumber(core: Core, ref: JobRef): readonly JobRow[] {
  if (!("number" in ref)) return [];
  const box = findBoxByLabel(core, ref.box);
  return box === undefined ? [] : core.books.jobsByNumber(box, ref.number);
}

/**
 * Resolves a reference to a job's id. Ended jobs are included, because a client may retry a release whose
 * answer it lost.
 */
export function resolveJobId(core: Core, ref: JobRef): JobId | undefined {
  if ("id" in ref) return ref.id;
  if ("watermark" in ref) return core.books.jobByWatermark(ref.watermark)?.job ?? findLiveJob(core, ref)?.id;
  const justEnded =
    findBoxByLabel(core, ref.box) === core.box
      ? core.accounting.query({ name: "ended-job", number: ref.number })
      : undefined;
  return findLiveJob(core, ref)?.id ?? justEnded?.job.id ?? findEndedByNumber(core, ref)[0]?.job;
}

/**
 * Finds the id of the ended job that a job id or number refers to. A number that several ended jobs share is
 * refused, because the wrong user could be refunded.
 */
export function resolveEndedJobId(core: Core, ref: JobRef): JobId | Refusal {
  if ("number" in ref && findEndedByNumber(core, ref).length > 1)
    return refuse("job-not-possible", { number: ref.number });
  return resolveJobId(core, ref) ?? unknownJob(ref);
}

export function withJob<A>(core: Core, ref: JobRef, act: (job: Job) => A): A | Refusal {
  const job = findLiveJob(core, ref);
  if (job) return act(job);
  const id = resolveJobId(core, ref);
  // Lists show a rest under the number of the job that stopped.
  const rest = id && "number" in ref ? findLivePart(core.accounting, id) : undefined;
  if (rest) return act(rest);
  return id && core.books.endedJob(id) ? refuse("job-not-found") : unknownJob(ref);
}

/** Runs `act` on one of the user's own jobs. Other users' jobs are reported as unknown. */
export function withOwnJob<A>(core: Core, me: User, ref: JobRef, act: (job: Job) => A): A | Refusal {
  const job = findLiveJob(core, ref);
  return job?.sender.user === me.id ? act(job) : unknownJob(ref);
}
