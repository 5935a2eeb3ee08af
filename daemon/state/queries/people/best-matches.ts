// Finds the few people and activities that fit typed words best, without counting or sorting all matches.
import { searchTextOfUnit, type Unit } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { containsAllWords, foldForSearch } from "#domain/search-text.ts";
import type { PeopleQuery } from "#state/people/people-index.ts";
import { listStoredUnits } from "#state/people/units.ts";
import { deriveFrom } from "#state/storage/kept-records.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryOf, QueryTable } from "../query-table.ts";
import { withinReach } from "../scope-rules.ts";

export interface BestMatchQueries {
  /** People who match by name, then those who match by other details, and a few who have left. */
  "best-people": { input: Pick<PeopleQuery, "words" | "within" | "limit">; answer: readonly User[] };
  /** Open activities come first. */
  "best-activities": { input: { words: readonly string[]; limit: number }; answer: readonly Unit[] };
}

export const bestMatchQueries: QueryTable<BestMatchQueries> = {
  "best-people": {
    answer: (state, query) => state.people.listBest(query).flatMap((id) => state.get(keys.user(id)) ?? []),
    scope: withinReach,
  },
  "best-activities": {
    answer: listBestActivities,
    scope: { whole: "All sites share the activities, and the search shows no manager." },
  },
};

const indexActivities = deriveFrom("/q/unit/", (_units, state) => {
  const stored = listStoredUnits(state, "activity");
  return new Map(stored.map((unit) => [unit.name, { unit, text: foldForSearch(searchTextOfUnit(unit)) }]));
});

function listBestActivities(
  state: StateReader,
  { words, limit }: QueryOf<BestMatchQueries, "best-activities">,
): Unit[] {
  const { labels } = state.people;
  const index = indexActivities(state);
  const stored = index.values().filter(({ text }) => containsAllWords(text, words));
  // An activity that a list or a directory has given to people needs no record.
  const unstored = labels
    .listNames("activity")
    .filter((name) => !index.has(name) && containsAllWords(foldForSearch(name), words))
    .map((name) => ({ kind: "activity", name }) as const)
    .filter((unit) => labels.count(unit) > 0);
  const found: Unit[] = [...stored.map(({ unit }) => unit), ...unstored.take(limit)];
  return [...found.filter(({ closed }) => !closed), ...found.filter(({ closed }) => closed)].slice(0, limit);
}
