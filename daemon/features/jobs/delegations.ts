// Delegations: a user lets another release their jobs until a given day.

import type { Core } from "#core.ts";
import type { UserId } from "#domain/ids.ts";
import type { Delegation } from "#domain/jobs/delegation.ts";
import { noDelegationEnd } from "#domain/jobs/delegation.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { withUser } from "#http/find-user.ts";
import { endOfDay } from "#runtime/days.ts";
import { findLiveJob, type JobRef } from "./job-refs.ts";
import type { DelegationsView } from "./routes/delegations.ts";

interface DelegationRequest {
  readonly to: string;
  /** The last day on which the delegation is valid. Without one, it is valid until it is revoked. */
  readonly until: string | undefined;
  readonly by: Actor;
}

export function setDelegation(
  core: Core,
  user: User,
  { to, until, by }: DelegationRequest,
): Promise<DelegationsView | Refusal> | Refusal {
  return withUser(core, to, async (assistant) => {
    const endsAt = until === undefined ? noDelegationEnd : endOfDay(until, core.zone);
    const outcome = await core.accounting.execute({
      name: "set-delegation",
      by,
      user: user.id,
      to: assistant.id,
      endsAt,
    });
    return isRefusal(outcome) ? outcome : buildDelegationsView(core, user);
  });
}

export const removeDelegation = (core: Core, user: User, to: string, by: Actor) =>
  withUser(core, to, (assistant) =>
    core.accounting.execute({ name: "remove-delegation", by, user: user.id, to: assistant.id }),
  );

export function buildDelegationsView(core: Core, { id }: User): DelegationsView {
  const all = core.accounting.query({ name: "delegations", user: id });
  const views = (otherUserOf: (delegation: Delegation) => UserId | undefined): DelegationsView["given"] =>
    all.flatMap((delegation) => {
      const other = otherUserOf(delegation);
      const user = other && core.accounting.query({ name: "user", id: other });
      return user
        ? [
            {
              login: user.login,
              name: user.name,
              until: delegation.endsAt,
              ...(delegation.endsAt === noDelegationEnd ? { endless: true as const } : {}),
            },
          ]
        : [];
    });
  return {
    given: views(({ from, to }) => (from === id ? to : undefined)),
    received: views(({ from, to }) => (to === id ? from : undefined)),
  };
}

/** Lists the jobs that others have delegated to a user, newest first. */
export const listDelegatedJobs = ({ accounting }: Core, me: User): Job[] =>
  accounting.query({ name: "shared-jobs", user: me.id, operates: false }).toReversed();

/** Finds one of the jobs that others have delegated to a user. */
export function findDelegatedJob(core: Core, me: User, ref: JobRef): Job | undefined {
  const job = findLiveJob(core, ref);
  return job && job.sender.user !== me.id
    ? listDelegatedJobs(core, me).find(({ id }) => id === job.id)
    : undefined;
}
