// Lets everybody of a list join a group: new people, and those who are here and belong to another group or none. Pure.
import { plain } from "../../../domain/plain.ts";
import type { User } from "../../../domain/user.ts";
import type { ImportPlan, PersonRow } from "./plan.ts";

/** Rows that name groups themselves stay as they are, and so do people whose groups come from a directory. */
export function joinGroup(
  plan: ImportPlan,
  group: string,
  byLogin: (login: string) => User | undefined,
): ImportPlan {
  const isOutside = (row: PersonRow, { groups = [], sources = [] }: User): boolean =>
    row.groups === undefined && sources.length === 0 && !groups.some((each) => plain(each) === plain(group));
  const joined = (row: PersonRow, user: User): PersonRow =>
    isOutside(row, user) ? { ...row, groups: [...(user.groups ?? []), group] } : row;
  const joiners = plan.same.flatMap((row) => {
    const user = byLogin(row.login);
    return user && isOutside(row, user) ? [{ user, to: joined(row, user) }] : [];
  });
  const moved = new Set(joiners.map(({ to }) => to.row));
  return {
    ...plan,
    added: plan.added.map((row) => ({ groups: [group], ...row })),
    changed: [...plan.changed.map(({ user, to }) => ({ user, to: joined(to, user) })), ...joiners],
    same: plan.same.filter(({ row }) => !moved.has(row)),
    unchanged: plan.unchanged - joiners.length,
  };
}
