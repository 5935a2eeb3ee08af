// Decides which jobs a user sees in the portal.

import type { Actor } from "#domain/access/actor.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { User } from "#domain/people/user.ts";
import { type PageQuery, pageIfAsked } from "#http/lists.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { canUndoDeletion, isToBeDeleted } from "./job-stop.ts";
import type { JobsContext } from "./service.ts";

export function listOwnJobs(context: JobsContext, me: User, by: Actor): Job[] {
  // List the jobs newest first, the same order as on a terminal.
  return (
    context.accounting
      .query({ name: "jobs", user: me.id })
      // Hide jobs that an administrator is deleting, since the owner cannot undo that.
      .filter((job) => !isToBeDeleted(context, job) || canUndoDeletion(context, job, by))
      .toReversed()
  );
}

/** Returns the page that a query asks for, newest first, or else all jobs. A search looks at their titles. */
export const pageOwnJobs = (jobs: readonly Job[], query: PageQuery) =>
  finishInTurns(
    pageIfAsked(jobs, query, {
      id: ({ id }) => id,
      text: ({ title }) => title,
      order: ({ id }) => id,
      isDescending: true,
    }),
  );
