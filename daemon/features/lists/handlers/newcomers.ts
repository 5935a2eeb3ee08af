// Proposes a new person's login and groups, and finds the groups that somebody lacks beside their classmates.
import type { Core } from "../../../core.ts";
import { includesGroup, subtractGroups } from "../../../domain/people/group-nesting.ts";
import type { User } from "../../../domain/people/user.ts";
import { withUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import { FreeLogins, loadTransliteration, toNameLogin } from "../made-logins.ts";
import type { newcomerRoutes } from "../routes/newcomers.ts";

export const newcomerHandlers: Handlers<typeof newcomerRoutes> = {
  "GET /api/v1/user-proposal": async ({ accounting }, { query: { first, last, department, group } }) => {
    const wanted = last === "" ? "" : toNameLogin({ first, last }, await loadTransliteration());
    const isTaken = (login: string): boolean =>
      accounting.query({ name: "user-by-login", login }) !== undefined;
    const login = wanted && new FreeLogins(isTaken, []).take(wanted);
    const listGroups = (groups: readonly string[]) =>
      accounting.query({ name: "groups-of", member: { groups, department: department || undefined } });
    const groups = group === "" || includesGroup(listGroups([]), group) ? [] : [group];
    return {
      login,
      numbered: login !== wanted,
      groups,
      inheritedGroups: subtractGroups(listGroups(groups), groups),
    };
  },

  "GET /api/v1/users/{login}/missing-groups": (core, { params }) =>
    withUser(core, params.login, (user) => ({ groups: listMissingGroups(core, user) })),
};

/** In a larger department, only this many people are compared. */
const maxCompared = 100;
/** With fewer people than this, the department's usual groups cannot be inferred. */
const minCompared = 3;
const commonShare = 0.9;

/**
 * Lists the groups that nearly everybody else in the user's department is in. Returns none if the user is in
 * one of them, because somebody then chose the user's groups on purpose.
 */
function listMissingGroups({ accounting }: Core, user: User): string[] {
  if (user.department === undefined || user.kind === "guest") return [];
  const others = accounting
    .query({
      name: "people",
      unit: { kind: "department", name: user.department },
      sort: "name",
      down: false,
      words: [],
      closed: false,
      limit: maxCompared,
    })
    .users.filter(({ id }) => id !== user.id);
  if (others.length < minCompared) return [];
  const members = Map.groupBy(
    others.flatMap(({ groups = [] }) => groups),
    (group) => group,
  );
  const common = [...members].flatMap(([group, { length }]) =>
    length >= commonShare * others.length ? [group] : [],
  );
  const missing = subtractGroups(common, accounting.query({ name: "groups-of", member: user }));
  return missing.length === common.length ? missing : [];
}
