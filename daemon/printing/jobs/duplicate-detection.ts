// Remembers recent jobs, to detect a document that is sent twice. The duplicate is marked on arrival, because
// the first copy is soon printed and gone.

import type { JobId } from "#domain/ids.ts";
import { duplicateWindowMs, sameDocumentKey } from "#domain/jobs/duplicate-job.ts";
import { firstDocumentOf, type Job } from "#domain/jobs/job.ts";

/** More jobs than a box receives within the duplicate window; at most a megabyte of memory. */
const maxRemembered = 2_000;

interface SentDocument {
  readonly firstJob: JobId;
  readonly createdAt: number;
  readonly isTwice: boolean;
}

export class DuplicateDetector {
  /** The latest job for each distinct document, oldest first. */
  readonly #last = new Map<string, SentDocument>();

  /** Returns the job, marked `sentTwice` if it duplicates a recent one. */
  markDuplicate(job: Job): Job {
    if (!job.document) return job;
    const key = sameDocumentKey(job);
    const previous = this.#last.get(key);
    const isTwice = previous !== undefined && isDuplicate(previous, job);
    this.#last.delete(key);
    this.#last.set(key, { firstJob: firstDocumentOf(job), createdAt: job.createdAt, isTwice });
    for (const oldest of this.#last.keys()) {
      if (this.#last.size <= maxRemembered) break;
      this.#last.delete(oldest);
    }
    return isTwice ? { ...job, document: { ...job.document, sentTwice: true } } : job;
  }
}

function isDuplicate(previous: SentDocument, job: Job): boolean {
  // Identical documents within one client job are intentional, unless the whole job was sent twice.
  if (previous.firstJob === firstDocumentOf(job)) return previous.isTwice;
  return Math.abs(job.createdAt - previous.createdAt) <= duplicateWindowMs;
}
