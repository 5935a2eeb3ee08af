// Finds the job that is meant: programs give its id, people its number. Each box counts its own, so a number is one of this box unless
// another is named.
import { type BoxRecord, endOf } from "../../domain/box.ts";
import type { BoxId, JobId } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import type { JobRow } from "../../domain/ledger.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Core } from "../../core.ts";

import type { User } from "../../domain/user.ts";

/** `box`: as `boxOf` names it. */
export type JobRef = { readonly id: JobId } | { readonly number: number; readonly box?: string };

/** Refusal for a job that neither waits nor is in the ledger: a slip of the keyboard. */
export const unknownJob = (ref: JobRef): Refusal =>
  refuse("no-such-thing", { kind: "job", name: nameOf(ref) });

const nameOf = (ref: JobRef): string =>
  "id" in ref ? ref.id : [ref.number, ref.box].filter(Boolean).join("@");

/** Name of another box, beside a number that is that box's. */
export function boxOf({ accounting, box }: Core, spoolBox: BoxId): { box?: string } {
  if (spoolBox === box) return {};
  const boxes = accounting.query({ name: "boxes" });
  const other = boxes.find(({ id }) => id === spoolBox);
  return { box: other ? labelOf(other, boxes) : endOf(spoolBox) };
}

/** Name of a box; where others share it, with the end of its id. A removed box leaves its name to the next. */
function labelOf({ id, name, removed }: BoxRecord, boxes: readonly BoxRecord[]): string {
  const isShared = boxes.some(
    (other) => other.id !== id && other.name === name && (removed || !other.removed),
  );
  return isShared || name === "" ? endOf(id) : name;
}

/** Finds a job that has not ended, by its id or by its number at a box. */
export function liveJob(deps: Core, ref: JobRef): Job | undefined {
  const { accounting } = deps;
  if ("id" in ref) return accounting.query({ name: "job", id: ref.id });
  const box = countingBox(deps, ref.box);
  if (box === deps.box) return accounting.query({ name: "job-by-number", number: ref.number });
  return accounting
    .query({ name: "jobs" })
    .find(({ number, spoolBox }) => number === ref.number && spoolBox === box);
}

function countingBox({ accounting, box }: Core, label: string | undefined): BoxId | undefined {
  if (label === undefined) return box;
  const boxes = accounting.query({ name: "boxes" });
  return boxes.find((each) => labelOf(each, boxes) === label)?.id;
}

/** Finds ended jobs of a number in the ledger, the last first: several, where the box began to count anew. */
export function endedByNumber(deps: Core, ref: JobRef): readonly JobRow[] {
  const box = "id" in ref ? undefined : countingBox(deps, ref.box);
  return "id" in ref || box === undefined ? [] : deps.books.jobsByNumber(box, ref.number);
}

/** Also finds jobs that ended: a client that lost the answer to a release asks again. */
export function jobId(deps: Core, ref: JobRef): JobId | undefined {
  if ("id" in ref) return ref.id;
  const just =
    countingBox(deps, ref.box) === deps.box
      ? deps.accounting.query({ name: "ended-job", number: ref.number })
      : undefined;
  return liveJob(deps, ref)?.id ?? just?.job.id ?? endedByNumber(deps, ref)[0]?.job;
}

/** Finds exactly one ended job: with a number that several jobs had, another user would be paid. */
export function endedId(deps: Core, ref: JobRef): JobId | Refusal {
  if ("number" in ref && endedByNumber(deps, ref).length > 1)
    return refuse("job-not-possible", { number: ref.number });
  return jobId(deps, ref) ?? unknownJob(ref);
}

export function withJob<A>(deps: Core, ref: JobRef, act: (job: Job) => A): A | Refusal {
  const job = liveJob(deps, ref);
  if (job) return act(job);
  const id = jobId(deps, ref);
  return id && deps.books.endedJob(id) ? refuse("job-not-found") : unknownJob(ref);
}

/** Hides jobs of other users as if they did not exist. */
export function withMine<A>(deps: Core, me: User, ref: JobRef, act: (job: Job) => A): A | Refusal {
  const job = liveJob(deps, ref);
  return job?.sender.user === me.id ? act(job) : unknownJob(ref);
}
