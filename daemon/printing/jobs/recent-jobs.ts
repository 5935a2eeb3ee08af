// Remembers recent arrivals, to recognise a document that is sent twice. The mark is made on arrival: the first of the two is soon printed
// and gone.
import type { JobId } from "../../domain/ids.ts";
import { firstDocumentOf, type Job } from "../../domain/job.ts";
import { sameDocumentKey, twiceWithinMs } from "../../domain/twice.ts";

/** More than a box takes within that time; a megabyte at most. */
const mostKept = 2_000;

interface SentDocument {
  readonly firstJob: JobId;
  readonly createdAt: number;
  readonly isTwice: boolean;
}

export class SentLately {
  /** The last job with which each thing was sent, oldest first. */
  readonly #last = new Map<string, SentDocument>();

  /** The job, marked where it is the second of its kind. */
  markDuplicate(job: Job): Job {
    if (!job.document) return job;
    const meant = sameDocumentKey(job);
    const before = this.#last.get(meant);
    const isTwice = before !== undefined && isAgain(before, job);
    this.#last.delete(meant);
    this.#last.set(meant, { firstJob: firstDocumentOf(job), createdAt: job.createdAt, isTwice });
    for (const oldest of this.#last.keys()) {
      if (this.#last.size <= mostKept) break;
      this.#last.delete(oldest);
    }
    return isTwice ? { ...job, document: { ...job.document, sentTwice: true } } : job;
  }
}

function isAgain(before: SentDocument, job: Job): boolean {
  // Equal documents of one client's job are meant, unless that whole job came twice.
  if (before.firstJob === firstDocumentOf(job)) return before.isTwice;
  return Math.abs(job.createdAt - before.createdAt) <= twiceWithinMs;
}
