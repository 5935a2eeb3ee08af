// The query for whether some people can print now, and how many pages they have left.
import type { UserId } from "../../domain/ids.ts";
import { PrintObstacles, type Standing } from "../print-obstacles.ts";
import type { QueryTable } from "./query-table.ts";

export interface StandingQueries {
  /** The answer has the order of `users`. A closed or unknown user has no standing. */
  standings: { input: { users: readonly UserId[] }; answer: readonly (Standing | undefined)[] };
}

export const standingQueries: QueryTable<StandingQueries> = {
  standings: {
    answer(state, { users }) {
      const obstacles = new PrintObstacles(state, "now", "few");
      return users.map((id) => {
        const person = state.people.findActive(id);
        return person && obstacles.describe(person);
      });
    },
    scope: {
      filter: (standings, scope, { users }) =>
        standings.map((standing, i) => (scope.includesUser(users[i]) ? standing : undefined)),
    },
  },
};
