// Delegations, for their owners and for operators; and the documents that they open.
import type { Delegation } from "../../../domain/delegation.ts";
import type { UserId } from "../../../domain/ids.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { isRefusal, type Refusal } from "../../../domain/refusal.ts";
import type { User } from "../../../domain/user.ts";
import type { delegationRoutes, DelegationsView } from "../routes/delegations.ts";
import { beginningOf, dayAt } from "../../../runtime/days.ts";
import type { Handlers } from "../../../http/handler.ts";
import { myJobView } from "./my-jobs.ts";
import { withUser } from "../../../http/find-user.ts";
import type { JobsContext } from "../service.ts";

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
    const jobs = deps.accounting.ask({ name: "shared-jobs", user: me.id, operates: false });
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

const nameOf = ({ accounting }: JobsContext, id: UserId | undefined): string =>
  (id === undefined ? undefined : accounting.ask({ name: "user", id })?.name) ?? "";

interface DelegationRequest {
  readonly to: string;
  /** Last day. */
  readonly until: string;
  readonly by: Actor;
}

function give(
  deps: JobsContext,
  user: User,
  { to, until, by }: DelegationRequest,
): Promise<DelegationsView | Refusal> | Refusal {
  return withUser(deps, to, async (assistant) => {
    const endsAt = endOf(until, deps.zone);
    const given = await deps.accounting.propose({
      name: "set-delegation",
      by,
      user: user.id,
      to: assistant.id,
      endsAt,
    });
    return isRefusal(given) ? given : delegationsOf(deps, user);
  });
}

const end = (deps: JobsContext, user: User, to: string, by: Actor) =>
  withUser(deps, to, (assistant) =>
    deps.accounting.propose({ name: "remove-delegation", by, user: user.id, to: assistant.id }),
  );

/** A day and a half after midnight is the next day. */
const endOf = (day: string, zone: string): number =>
  beginningOf(dayAt(beginningOf(day, zone) + 36 * 60 * 60_000, zone), zone);

function delegationsOf(deps: JobsContext, { id }: User): DelegationsView {
  const all = deps.accounting.ask({ name: "delegations", user: id });
  const views = (of: (delegation: Delegation) => UserId | undefined): DelegationsView["given"] =>
    all.flatMap((delegation) => {
      const other = of(delegation);
      const user = other && deps.accounting.ask({ name: "user", id: other });
      return user ? [{ login: user.login, name: user.name, until: delegation.endsAt }] : [];
    });
  return {
    given: views(({ from, to }) => (from === id ? to : undefined)),
    received: views(({ from, to }) => (to === id ? from : undefined)),
  };
}
