// Queries for whether people can print now, and how many pages they have left.

import type { Reach } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { Caveat, NextPage } from "#domain/limits/print-terms.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { type LongWork, mapInSteps } from "#domain/long-work.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { PeopleSearch } from "#state/people/people-index.ts";
import { readWholeNesting } from "#state/people/units.ts";
import { createCaveatFinder } from "#state/release/print-caveats.ts";
import { PrintObstacles, type Standing } from "#state/release/print-obstacles.ts";
import { SamplePrints } from "#state/release/sample-prints.ts";
import { SampleSite } from "#state/release/sample-site.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryTable } from "../query-table.ts";
import { ifUserInScope, withinReach } from "../scope-rules.ts";

/** A page is absent if rights or rules allow it nowhere. `purse` and `activity` are those of the black one. */
interface NextPages {
  readonly black?: NextPage;
  readonly color?: NextPage;
  readonly purse: Purse;
  readonly activity?: string;
  readonly caveats: Caveat[];
}

export interface StandingQueries {
  /** What happens to a person's next page, in black and in colour. */
  "next-pages": { input: { user: UserId }; answer: NextPages | undefined };
  /** Everything that keeps a person from printing one black page. Empty if some printer and payer allow it. */
  "page-obstacles": { input: { user: UserId }; answer: readonly Refusal[] };
  /** At how many printers rights and rules let a person print, and print in colour. */
  "open-printers": { input: { user: UserId; within?: Reach }; answer: { print: number; color: number } };
  /** What a side and a sheet cost a person at each printer. */
  "own-prices": { input: { user: UserId }; answer: ReturnType<SamplePrints["listPrices"]> | undefined };
  /** The answer has the order of `users`. A closed or unknown user has no standing. */
  standings: { input: { users: readonly UserId[] }; answer: LongWork<readonly (Standing | undefined)[]> };
  /** The active people matching the search who cannot print one black page, have used up a quota, or both. */
  "hindered-people": {
    input: PeopleSearch & { cannotPrint: boolean; quotaUsedUp: boolean };
    answer: LongWork<ReadonlySet<UserId>>;
  };
}

const maxReadByKey = 2_000;

function sample(state: StateReader, id: UserId, within?: Reach): SamplePrints | undefined {
  const user = state.get(keys.user(id));
  return user && new SamplePrints(new SampleSite(state, within), user);
}

export const standingQueries: QueryTable<StandingQueries> = {
  "next-pages": {
    answer(state, { user }) {
      const samples = sample(state, user);
      if (!samples) return undefined;
      const [black, color] = [samples.describeNextPage("black"), samples.describeNextPage("color")];
      const { groups, user: person } = samples;
      const caveats = createCaveatFinder(state)({ groups, department: person.department, members: [person] });
      return {
        purse: samples.choice.purse,
        caveats,
        ...defined({ black, color, activity: samples.activity }),
      };
    },
    scope: ifUserInScope(undefined),
  },
  "page-obstacles": {
    answer: (state, { user }) => sample(state, user)?.listObstacles() ?? [],
    scope: ifUserInScope([]),
  },
  "open-printers": {
    answer(state, { user, within }) {
      const samples = sample(state, user, within);
      return { print: samples?.countPrinters("black") ?? 0, color: samples?.countPrinters("color") ?? 0 };
    },
    scope: withinReach,
  },
  "own-prices": {
    answer: (state, { user }) => sample(state, user)?.listPrices(),
    scope: ifUserInScope(undefined),
  },
  standings: {
    answer(state, { users }) {
      const obstacles = new PrintObstacles(state);
      return mapInSteps(users, (id) => {
        const person = state.people.findActive(id);
        return person && obstacles.describe(person);
      });
    },
    scope: {
      *filter(standings, scope, { users }) {
        return (yield* standings).map((standing, i) => (scope.includesUser(users[i]) ? standing : undefined));
      },
    },
  },
  "hindered-people": {
    *answer(state, { cannotPrint, quotaUsedUp, ...search }) {
      const obstacles = new PrintObstacles(state);
      const found = new Set<UserId>();
      const people = state.people.listActive(search, readWholeNesting(state));
      if (people.length > maxReadByKey) yield* obstacles.prepareForMany();
      for (const { id } of people) {
        const person = state.people.findActive(id);
        if (!person) continue;
        const isHindered =
          (!cannotPrint || obstacles.find(person) !== undefined) &&
          (!quotaUsedUp || obstacles.hasUsedUpQuota(person));
        if (isHindered) found.add(person.id);
        yield;
      }
      return found;
    },
    scope: withinReach,
  },
};
