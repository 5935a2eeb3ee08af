// Finds the job that still needs a document: the one that submitted it, or the rest of that job.
import type { Accounting } from "#accounting.ts";
import type { JobId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { findPart } from "#domain/jobs/job-parts.ts";

/** Returns the job if it has not ended, or else the job that holds its unprinted pages. */
export const findLivePart = (accounting: Pick<Accounting, "query">, job: JobId): Job | undefined =>
  findPart(job, (id) => accounting.query({ name: "job", id }));
