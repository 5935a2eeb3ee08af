// Delegations, for their owners and for operators; and the documents that they open.
import type { Core } from "../../../core.ts";
import type { UserId } from "../../../domain/ids.ts";
import type { delegationRoutes } from "../routes/delegations.ts";
import type { Handlers } from "../../../http/handler.ts";
import { myJobView } from "../my-job-view.ts";
import { withUser } from "../../../http/find-user.ts";
import type { JobsContext } from "../service.ts";
import { delegationsOf, end, give } from "../delegations.ts";

export const delegationHandlers: Handlers<typeof delegationRoutes, JobsContext> = {
  "GET /api/v1/users/{login}/delegations": (deps, { params }) =>
    withUser(deps, params.login, (user) => delegationsOf(deps, user)),

  "PUT /api/v1/users/{login}/delegations/{to}": (deps, { params, body, by }) =>
    withUser(deps, params.login, (user) => give(deps, user, { to: params.to, until: body.until, by })),

  "DELETE /api/v1/users/{login}/delegations/{to}": (deps, { params, by }) =>
    withUser(deps, params.login, (user) => end(deps, user, params.to, by)),

  "GET /api/v1/me/delegations": (deps, { me }) => delegationsOf(deps, me),

  "PUT /api/v1/me/delegations/{to}": (deps, { me, params, body, by }) =>
    give(deps, me, { to: params.to, until: body.until, by }),

  "DELETE /api/v1/me/delegations/{to}": (deps, { me, params, by }) => end(deps, me, params.to, by),

  "GET /api/v1/me/shared-jobs": async (deps, { me, language }) => {
    const jobs = deps.accounting.query({ name: "shared-jobs", user: me.id, operates: false });
    const conditions = jobs.length === 0 ? [] : deps.printers.conditions();
    return {
      jobs: jobs.toReversed().map((job) => {
        // Its picture is for its owner.
        const { picture: _, ...view } = myJobView(deps, job, language, conditions);
        return { ...view, owner: nameOf(deps, job.sender.user) };
      }),
    };
  },
};

const nameOf = ({ accounting }: Core, id: UserId | undefined): string =>
  (id === undefined ? undefined : accounting.query({ name: "user", id })?.name) ?? "";
