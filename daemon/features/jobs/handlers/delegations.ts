// Handlers that let owners and operators manage delegations, and that list the jobs delegated to a user.
import type { Core } from "../../../core.ts";
import type { UserId } from "../../../domain/ids.ts";
import { withUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import { buildDelegationsView, listDelegatedJobs, removeDelegation, setDelegation } from "../delegations.ts";
import { buildMyJobView } from "../my-job-view.ts";
import type { delegationRoutes } from "../routes/delegations.ts";
import type { JobsContext } from "../service.ts";
import type { Job } from "../../../domain/jobs/job.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { mapInTurns } from "../../../runtime/event-loop.ts";
import { pageOwnJobs } from "../own-jobs.ts";

export const delegationHandlers: Handlers<typeof delegationRoutes, JobsContext> = {
  "GET /api/v1/users/{login}/delegations": (context, { params }) =>
    withUser(context, params.login, (user) => buildDelegationsView(context, user)),

  "PUT /api/v1/users/{login}/delegations/{to}": (context, { params, body, by }) =>
    withUser(context, params.login, (user) =>
      setDelegation(context, user, { to: params.to, until: body.until, by }),
    ),

  "DELETE /api/v1/users/{login}/delegations/{to}": (context, { params, by }) =>
    withUser(context, params.login, (user) => removeDelegation(context, user, params.to, by)),

  "GET /api/v1/me/delegations": (context, { me }) => buildDelegationsView(context, me),

  "PUT /api/v1/me/delegations/{to}": (context, { me, params, body, by }) =>
    setDelegation(context, me, { to: params.to, until: body.until, by }),

  "DELETE /api/v1/me/delegations/{to}": (context, { me, params, by }) =>
    removeDelegation(context, me, params.to, by),

  "GET /api/v1/me/shared-jobs": async (context, { me, query, language, signal }) => {
    const page = await pageOwnJobs(listDelegatedJobs(context, me), query);
    if (isRefusal(page)) return page;
    const { rows, ...rest } = page;
    const conditions = rows.length === 0 ? [] : context.printers.conditions();
    const toView = (job: Job) => {
      // Only the owner may see the preview of the first page.
      const { picture: _, ...view } = buildMyJobView(context, job, language, conditions);
      return { ...view, owner: nameOf(context, job.sender.user) };
    };
    return { jobs: await mapInTurns(rows, toView, signal), ...rest };
  },
};

const nameOf = ({ accounting }: Core, id: UserId | undefined): string =>
  (id === undefined ? undefined : accounting.query({ name: "user", id })?.name) ?? "";
