// Queries about an operator's rights, for acts that are no command or that become one only later.

import type { Actor } from "#domain/access/actor.ts";
import type { Permission } from "#domain/access/role-permissions.ts";
import type { UserId } from "#domain/ids.ts";
import { isDelegationActive } from "#domain/jobs/delegation.ts";
import { normalizeEmail } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { Ownership } from "#state/access/ownership.ts";
import { findProvenStanding } from "#state/access/session-proof.ts";
import {
  checkNotAbove,
  findOperator,
  hasPermissionFor,
  hasPermissionSomewhere,
  type RightsView,
} from "#state/decide/access/limited-operators.ts";
import type { LimitedReach } from "#state/decide/access/limited-reach.ts";
import { findActingUser } from "#state/people/people-behind.ts";
import { listUnitsManagedBy } from "#state/people/units.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { peopleLookups } from "../people/people-lookup.ts";
import type { QueryOf, QueryTable } from "../query-table.ts";

export interface OperatorQueries {
  /** Why `by` may not use a permission on a user (without one: anywhere), or undefined if they may. */
  "operator-refusal": {
    input: { by: Actor; permission: Permission; user?: UserId };
    answer: Refusal | undefined;
  };
  /** Whether the hash of a session token or API key proves that `by` is asking, as staff if they claim to be. */
  "is-proven": { input: { by: Actor; session: string }; answer: boolean };
  /** Tells what lies wholly within these sites and departments. */
  ownership: { input: { reach: LimitedReach }; answer: Ownership };
  /** The names of the departments that name a user as their head. */
  "departments-headed-by": { input: { user: UserId }; answer: readonly string[] };
  /** The user whom an offered sign-in service finds by this mail address. */
  "user-signing-in-by": { input: { email: string }; answer: User | undefined };
  /** The people with a role who have made this user their delegate. */
  "delegating-operators": { input: { user: UserId }; answer: readonly UserId[] };
  /** Gives an actor who is a person their present login, and none if their account is closed. */
  "present-actor": { input: { by: Actor }; answer: Actor };
}

export const operatorQueries: QueryTable<OperatorQueries> = {
  "operator-refusal": {
    answer: findRefusal,
    scope: {
      whole: "It says only whether the operator may act, and has to judge people outside the scope too.",
    },
  },
  "is-proven": {
    answer: (state, { by, session }) => {
      const standing = findProvenStanding(state, by, session);
      return by.kind === "user" ? standing !== undefined : standing === "staff";
    },
    scope: { whole: "It says only whether a token is the caller's." },
  },
  ownership: {
    answer: (state, { reach }) => new Ownership(state, reach),
    scope: { whole: "It says only whether something also concerns others." },
  },
  "departments-headed-by": {
    answer: (state, { user }) => listHeadedDepartments(state, user),
    scope: { whole: "The rights of a person are compared whole." },
  },
  "user-signing-in-by": {
    answer: (state, { email }) =>
      [...state.scan("/q/provider/")].some(({ offered, finds }) => offered && finds === "email")
        ? peopleLookups(state).byEmail(normalizeEmail(email))
        : undefined,
    scope: { whole: "A sign-in service looks an address up among all sites." },
  },
  "delegating-operators": {
    answer: (state, { user }) =>
      listOperatorDelegations(state).flatMap(({ owner, delegate }) =>
        delegate.id === user ? [owner.id] : [],
      ),
    scope: { whole: "The rights of a person are compared whole." },
  },
  "present-actor": {
    answer: (state, { by }) => (by.user ? { ...by, name: findActingUser(state, by)?.login ?? "" } : by),
    scope: { whole: "The box asks it about whoever left work for later." },
  },
};

/** Lists the delegations in force whose owner has a role. */
export const listOperatorDelegations = (state: StateReader): { owner: User; delegate: User }[] =>
  [...state.scan("/q/delegation/")].flatMap((delegation) => {
    const find = (id: UserId): User | undefined => state.get(keys.user(id));
    const owner = find(delegation.from);
    const delegate =
      owner?.roles?.length && isDelegationActive(delegation, state.at, find) && find(delegation.to);
    return owner && delegate ? [{ owner, delegate }] : [];
  });

const listHeadedDepartments = (state: StateReader, user: UserId): readonly string[] =>
  listUnitsManagedBy(state, user).flatMap(({ kind, name }) => (kind === "department" ? [name] : []));

function findRefusal(
  state: StateReader,
  { by, permission, user }: QueryOf<OperatorQueries, "operator-refusal">,
): Refusal | undefined {
  const view: RightsView = {
    get: (key) => state.get(key),
    at: state.at,
    departmentsHeadedBy: (id) => listHeadedDepartments(state, id),
  };
  const operator = findOperator(view, by);
  if (operator === "unlimited") return undefined;
  const notAllowed = refuse("account-authorization-failed");
  if (!operator) return notAllowed;
  if (user === undefined) return hasPermissionSomewhere(operator, permission) ? undefined : notAllowed;
  const person = state.get(keys.user(user));
  return person && hasPermissionFor(operator, permission, person)
    ? checkNotAbove(view, operator, person)
    : notAllowed;
}
