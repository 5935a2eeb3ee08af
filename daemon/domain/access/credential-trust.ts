// Whoever sets a user's password or adds a card can act as that user, also after the user has gained a power.
// Each credential therefore records the rights of whoever set it, and opens only powers that they had or could
// have given.
import type { UnitKind } from "../people/organisational-unit.ts";
import type { RoleScope, SetterRights, User, UserCredentialKind } from "../people/user.ts";
import { isSubScope } from "./role-permissions.ts";

/** Says whether a credential that was set with these rights opens a certain power. */
export type Power = (rights: SetterRights) => boolean;

/** A user's roles, within their scope. */
export const rolesOf =
  (user: User): Power =>
  ({ givesRolesIn }) =>
    !user.roles?.length || (givesRolesIn !== undefined && isSubScope(user.scope, givesRolesIn));

/** Releasing other people's documents by the role of `holder`, or as their delegate. */
export const releasingFor =
  (holder: User): Power =>
  (rights) =>
    rights.releasesAll === true || rolesOf(holder)(rights);

/** The right "Admin" of a group, which releases anybody's documents at a printer. */
export const releasingAll: Power = ({ releasesAll }) => releasesAll === true;

/** What the head of a department or activity sees and changes: its people, its budget and its reports. */
export const heading =
  ({ kind, name }: { readonly kind: UnitKind; readonly name: string }): Power =>
  ({ givesRolesIn }) =>
    kind === "department" && (givesRolesIn?.departments?.includes(name) ?? false);

/** Whether a credential opens a power. One without recorded rights was set with all rights. */
export const opens = (rights: SetterRights | undefined, power: Power): boolean =>
  rights === undefined || power(rights);

/** Returns the user without roles if the credential by which they signed in does not open them. */
export const withRolesOpenedBy = (user: User, kind: UserCredentialKind): User =>
  opens(user.setWith?.[kind], rolesOf(user)) ? user : { ...user, roles: [] };

/** Returns the rights that all of these have. Undefined stands for all rights. */
export function intersectRights(all: readonly (SetterRights | undefined)[]): SetterRights | undefined {
  const limited = all.filter((rights) => rights !== undefined);
  if (limited.length <= 1) return limited[0];
  const shared = (field: keyof RoleScope): string[] =>
    (limited[0]?.givesRolesIn?.[field] ?? []).filter((name) =>
      limited.every(({ givesRolesIn }) => givesRolesIn?.[field]?.includes(name)),
    );
  return toRights(shared("sites"), shared("departments"), limited.every(releasingAll));
}

/** Returns the rights of a credential for which both have vouched. */
export function uniteRights(a: SetterRights, b: SetterRights | undefined): SetterRights | undefined {
  if (b === undefined) return undefined;
  const either = (field: keyof RoleScope): string[] => [
    ...new Set([a, b].flatMap(({ givesRolesIn }) => givesRolesIn?.[field] ?? [])),
  ];
  return toRights(either("sites"), either("departments"), [a, b].some(releasingAll));
}

const toRights = (sites: string[], departments: string[], releasesAll: boolean): SetterRights => ({
  ...(sites.length + departments.length > 0 ? { givesRolesIn: { sites, departments } } : {}),
  ...(releasesAll ? { releasesAll } : {}),
});
