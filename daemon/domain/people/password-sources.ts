// Says who has a password that the box can check: their own, or that of a directory.
import { hasValidSlip } from "./slip.ts";
import type { User } from "./user.ts";
import { keepsPasswords, type Source } from "./user-source.ts";

/** Names the sources that check passwords. Only LDAP does. */
export const listPasswordSources = (sources: Iterable<Source>): readonly string[] =>
  [...sources].flatMap(({ kind, name }) => (kind === "directory" ? name : []));

export const hasPassword = (user: User, directories: readonly string[], now: number): boolean =>
  (user.slip ? hasValidSlip(user, now) : user.password !== undefined) ||
  (user.sources ?? []).some(({ name }) => directories.includes(name));

/** Whether slips are the usual way in. A place that has a list beside its directory needs them for the list. */
export const givesSlips = (sources: readonly Source[]): boolean =>
  sources.length === 0 || !sources.every(keepsPasswords);
