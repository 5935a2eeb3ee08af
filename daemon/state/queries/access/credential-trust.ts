// Queries about the powers that wait because somebody with fewer rights set a credential.

import {
  heading,
  opens,
  type Power,
  releasingAll,
  releasingFor,
  rolesOf,
} from "#domain/access/credential-trust.ts";
import { hasPermission } from "#domain/access/role-permissions.ts";
import type { UserId } from "#domain/ids.ts";
import { judgeRight, listNamedPrinters } from "#domain/limits/access-right.ts";
import { type BudgetOwner, budgetAccount } from "#domain/limits/purse.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import { type CredentialKind, credentialKinds, type User } from "#domain/people/user.ts";
import {
  actsAsHead,
  hasOwnAdminRightAnywhere,
  isTrustedToRelease,
  type LimitedCredential,
  listBrowserCredentials,
  listReleaseCredentials,
  toLimited,
} from "#state/access/trusted-credentials.ts";
import { listGroupsWithRights, readRightsOf } from "#state/limits/rights.ts";
import { budgetOf } from "#state/money/budgets.ts";
import { listClassesManagedBy, type SchoolClass } from "#state/people/classes.ts";
import { groupsOf } from "#state/people/groups.ts";
import { listUnitsManagedBy, readWholeNesting } from "#state/people/units.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryTable } from "../query-table.ts";
import { emptyInScope, ifUserInScope } from "../scope-rules.ts";
import { listTokensOf } from "./credentials.ts";
import { listOperatorDelegations } from "./operators.ts";

export interface CredentialTrustQueries {
  /** The kinds of a user's credentials that keep a role, a right, a delegation or a headship on hold. */
  "untrusted-credentials": { input: { user: UserId }; answer: readonly CredentialKind[] };
  /** The people with a power of their own on hold, and the delegates whose delegation is. */
  "untrusted-users": {
    input: object;
    answer: { holders: readonly User[]; delegates: readonly { name: string; owner: string }[] };
  };
  /** The departments and activities that a user heads, without those that are on hold. */
  "units-led-by": { input: { user: UserId }; answer: readonly BudgetOwner[] };
  /** The classes that a user manages, without those that are on hold. */
  "classes-led-by": { input: { user: UserId }; answer: readonly SchoolClass[] };
  /** Whether this user, or without one anybody, is the head of a budget. */
  "heads-budget": { input: { user?: UserId }; answer: boolean };
  /** Whether a personal address was made by somebody who could not give its owner's roles. */
  "address-on-hold": { input: { hash: string }; answer: boolean };
}

export const credentialTrustQueries: QueryTable<CredentialTrustQueries> = {
  "untrusted-credentials": {
    answer: (state, { user }) => listUntrusted(state, user),
    scope: ifUserInScope([]),
  },
  "untrusted-users": {
    answer: (state) => ({
      holders: listHolders(state),
      delegates: listOperatorDelegations(state)
        .filter(({ owner, delegate }) => !isTrustedToRelease(state, delegate, owner))
        .map(({ owner, delegate }) => ({ name: delegate.login, owner: owner.login })),
    }),
    scope: {
      filter: ({ holders }, scope) => ({
        holders: holders.filter(({ id }) => scope.includesUser(id)),
        delegates: [],
      }),
    },
  },
  "units-led-by": {
    answer: (state, { user: id }) => {
      const user = state.get(keys.user(id));
      return listHeadedUnits(listUnitsManagedBy(state, id)).flatMap((unit) =>
        user && actsAsHead(state, user, unit) ? [{ kind: unit.kind, name: unit.name }] : [],
      );
    },
    scope: { whole: "The scope of a head follows from it." },
  },
  "classes-led-by": {
    answer: (state, { user: id }) => {
      const user = state.get(keys.user(id));
      return listClassesManagedBy(state, id).filter(({ unit }) => user && actsAsHead(state, user, unit));
    },
    scope: emptyInScope,
  },
  "heads-budget": {
    answer: (state, { user }) =>
      listHeadedUnits(
        user === undefined ? [...state.scan("/q/unit/")] : listUnitsManagedBy(state, user),
      ).some((unit) => state.get(keys.budget(budgetAccount(unit))) !== undefined),
    scope: { whole: "It names nobody." },
  },
  "address-on-hold": {
    answer: (state, { hash }) => {
      const token = state.get(keys.token(hash));
      const user = token?.setWith && state.get(keys.user(token.user));
      return user !== undefined && !opens(token?.setWith, rolesOf(user));
    },
    scope: { whole: "Only the print server asks, for the address that it was given." },
  },
};

type HeadedUnit = BudgetOwner & { readonly manager: UserId };

const listHeadedUnits = (units: readonly Unit[]): HeadedUnit[] =>
  units.flatMap(({ kind, name, manager }) =>
    manager !== undefined && (kind === "department" || kind === "activity") ? [{ kind, name, manager }] : [],
  );

const listFailing = (credentials: readonly LimitedCredential[], power: Power): CredentialKind[] =>
  credentials.flatMap(({ kind, rights }) => (power(rights) ? [] : [kind]));

function listUntrusted(state: StateReader, id: UserId): CredentialKind[] {
  const user = state.get(keys.user(id));
  if (!user || user.closed) return [];
  const credentials = listReleaseCredentials(state, user);
  const owners = credentials.length === 0 ? [] : listOperatorDelegations(state);
  const kinds = [
    ...listAgainstOwnPowers(state, user),
    ...owners.flatMap(({ owner, delegate }) =>
      delegate.id === id ? listFailing(credentials, releasingFor(owner)) : [],
    ),
  ];
  return credentialKinds.filter((kind) => kinds.includes(kind));
}

/** Lists the credentials that do not open the user's roles, their right "Admin", or a unit that they head. */
function listAgainstOwnPowers(state: StateReader, user: User): CredentialKind[] {
  const releasing = listReleaseCredentials(state, user);
  const signingIn = listBrowserCredentials(state, user);
  return [
    ...(user.roles?.length ? listFailing(listRoleCredentials(state, user), rolesOf(user)) : []),
    ...(hasPermission(user, "jobs.release") ? listFailing(releasing, releasingFor(user)) : []),
    ...(releasing.length > 0 && hasOwnAdminRightAnywhere(state, groupsOf(state, user))
      ? listFailing(releasing, releasingAll)
      : []),
    ...listHeadedUnits(listUnitsManagedBy(state, user.id)).flatMap((unit) =>
      listFailing(listHeadCredentials(state, user, unit), heading(unit)),
    ),
    ...(signingIn.length === 0 ? [] : listClassesManagedBy(state, user.id)).flatMap(({ unit }) =>
      listFailing(signingIn, heading(unit)),
    ),
  ];
}

/** Leaves out an address or logins by which no sign-in service finds operators. */
function listRoleCredentials(state: StateReader, { id, setWith = {} }: User): LimitedCredential[] {
  const found = [...state.scan("/q/provider/")]
    .filter(({ offered, operators }) => offered && operators !== "refused")
    .map(({ finds }) => (finds === "email" ? "email" : "logins"));
  return [
    ...(["password", ...found] as const).flatMap((kind) => toLimited(kind, setWith[kind])),
    ...listTokensOf(state, id).flatMap((token) => toLimited("addresses", token.setWith)),
  ];
}

/** Lists the credentials through which this head gets something: a budget, a role's scope, or mailed reports. */
function listHeadCredentials(state: StateReader, user: User, unit: HeadedUnit): LimitedCredential[] {
  const isDepartment = unit.kind === "department";
  const signsIn = budgetOf(state, unit) || (isDepartment && user.roles?.includes("department-head"));
  const isMailed =
    isDepartment && Object.values(state.get(keys.reportMails) ?? {}).some(({ heads }) => heads);
  return [
    ...(signsIn ? listBrowserCredentials(state, user) : []),
    ...(isMailed ? toLimited("email", user.setWith?.email) : []),
  ];
}

/** How many members of each group with the right "Admin" are looked at. */
const maxMembersChecked = 1_000;

function listHolders(state: StateReader): User[] {
  const adminGroups = listGroupsWithRights(state).filter((group) => {
    const rights = readRightsOf(state, [group], "every");
    return listNamedPrinters(rights, ["admin"]).some(
      (printer) => judgeRight(rights, [group], "admin", printer).allowed,
    );
  });
  const candidates = new Set([
    ...state.people.withRole(),
    ...[...state.scan("/q/unit/")].flatMap(({ manager }) => manager ?? []),
    ...adminGroups.flatMap((group) =>
      state.people.listSomeMembers(group, readWholeNesting(state), maxMembersChecked),
    ),
  ]);
  return [...candidates]
    .flatMap((id) => state.get(keys.user(id)) ?? [])
    .filter((user) => !user.closed && listAgainstOwnPowers(state, user).length > 0);
}
