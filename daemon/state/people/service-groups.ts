// Works out a user's groups and department after a sign-in service has named them.

import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { expandGroups, fitGroups, fitOwnGroups, type Membership } from "#domain/people/group-nesting.ts";
import type { User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { hasOwnAdminRightAnywhere } from "../access/trusted-credentials.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader } from "../storage/transaction-view.ts";
import { readNesting } from "./groups.ts";

/** What a sign-in says about a person. A field that is absent stays as it is. */
export interface ProviderMemberships {
  readonly groups?: readonly string[];
  readonly department?: string;
}

/** A sign-in service, or the library system. */
type GroupGiver = { readonly name: string } & Pick<IdentityProvider, "operators">;

/**
 * Returns a test of whether a service may not give a membership. One that is not trusted for operators gives
 * nothing that leads to the right "Admin", with which a person releases the documents of others.
 */
function createWithholdingTest(
  view: KeyReader,
  provider: GroupGiver | undefined,
): (membership: Membership) => boolean {
  if (provider?.operators === "trusted") return () => false;
  const nesting = readNesting(view);
  return (membership) => hasOwnAdminRightAnywhere(view, expandGroups(nesting, membership));
}

/** Lists those of the groups and the department that the service may not give. */
export function listWithheld(
  view: KeyReader,
  provider: IdentityProvider | undefined,
  { groups = [], department }: ProviderMemberships,
): string[] {
  const isWithheld = createWithholdingTest(view, provider);
  return [
    ...groups.filter((group) => isWithheld({ groups: [group] })),
    ...(department !== undefined && isWithheld({ department }) ? [department] : []),
  ];
}

/** Returns the user with what a service supplied. A field that a directory or a list supplies is left to that. */
export function withMemberships(
  view: KeyReader,
  provider: GroupGiver,
  user: User,
  memberships: ProviderMemberships,
): User {
  const synced = (user.sources ?? []).flatMap(({ name, fields }) =>
    view.get(keys.source(name)) ? fields : [],
  );
  const isWithheld = createWithholdingTest(view, provider);
  const { department } = memberships;
  const takesDepartment =
    department !== undefined && !synced.includes("department") && !isWithheld({ department });
  const moved = takesDepartment ? { ...user, department } : user;
  if (!memberships.groups || synced.includes("groups")) return moved;
  const groups = memberships.groups.filter((group) => !isWithheld({ groups: [group] }));
  const after = withServiceGroups(moved, provider.name, groups);
  // Leaving a group that forbids the right "Admin" would give it as well.
  return isWithheld(after) && !isWithheld(user) ? user : after;
}

/** Replaces the groups that a service supplied earlier. Those that were given otherwise stay. */
function withServiceGroups(
  { serviceGroups, ...user }: User,
  service: string,
  named: readonly string[],
): User {
  const earlier = Object.entries(serviceGroups ?? {});
  const own = new Set(earlier.find(([name]) => name === service)?.[1].map(foldForSearch));
  const kept = (user.groups ?? []).filter((group) => !own.has(foldForSearch(group)));
  const held = new Set(kept.map(foldForSearch));
  const others = earlier.filter(([name]) => name !== service);
  const wanted = fitOwnGroups([...kept, ...named.filter((group) => !held.has(foldForSearch(group)))]);
  // The user's record holds each group of a service twice.
  const stored = [...kept, ...others.flatMap(([, groups]) => groups)];
  const twice = wanted.slice(kept.length).flatMap((group) => [group, group]);
  const room = Math.max(0, Math.floor((fitGroups([...stored, ...twice]).length - stored.length) / 2));
  const added = wanted.slice(kept.length, kept.length + room);
  const now = Object.fromEntries(added.length > 0 ? [...others, [service, added]] : others);
  const groups = [...kept, ...added];
  return {
    ...user,
    ...(groups.length > 0 || user.groups ? { groups } : {}),
    ...(Object.keys(now).length > 0 ? { serviceGroups: now } : {}),
  };
}
