// Extends an import plan so that everyone in the list, new or existing, joins a given group. Pure.
import { foldForSearch } from "../../../domain/search-text.ts";
import type { User } from "../../../domain/user.ts";
import type { ImportPlan, PersonRow } from "./user-import-plan.ts";

/**
 * Puts the users of a planned import into `group`. Two kinds of users are skipped: those whose spreadsheet
 * row names groups itself, and those who come from a directory.
 */
export function addGroupToPlan(
  plan: ImportPlan,
  group: string,
  byLogin: (login: string) => User | undefined,
): ImportPlan {
  const isOutside = (row: PersonRow, { groups = [], sources = [] }: User): boolean =>
    row.groups === undefined &&
    sources.length === 0 &&
    !groups.some((each) => foldForSearch(each) === foldForSearch(group));
  const withGroup = (row: PersonRow, user: User): PersonRow =>
    isOutside(row, user) ? { ...row, groups: [...(user.groups ?? []), group] } : row;
  const joiners = plan.same.flatMap((row) => {
    const user = byLogin(row.login);
    return user && isOutside(row, user) ? [{ user, to: withGroup(row, user) }] : [];
  });
  const moved = new Set(joiners.map(({ to }) => to.row));
  return {
    ...plan,
    added: plan.added.map((row) => ({ groups: [group], ...row })),
    changed: [...plan.changed.map(({ user, to }) => ({ user, to: withGroup(to, user) })), ...joiners],
    same: plan.same.filter(({ row }) => !moved.has(row)),
    unchanged: plan.unchanged - joiners.length,
  };
}
