// Queries about the sources that users are synced from: directories and imported lists.

import type { SourceName, UserId } from "#domain/ids.ts";
import type { RememberedList } from "#domain/people/remembered-list.ts";
import type { User } from "#domain/people/user.ts";
import type { Source, SourceRun } from "#domain/people/user-source.ts";
import { keys } from "#state/storage/keys.ts";
import type { OperatorScope, QueryTable } from "../query-table.ts";
import { userInScope } from "./people-lookup.ts";

export interface DirectoryQueries {
  /** The directories that users are synced from, in their configured order. */
  sources: { input: object; answer: readonly Source[] };
  source: { input: { source: SourceName }; answer: Source | undefined };
  run: { input: { source: SourceName }; answer: SourceRun | undefined };
  /**
   * Finds a user by the id that is derived from their directory entry. Also finds a user who has a different
   * id because they existed before the directory listed them.
   */
  "person-of-source": { input: { user: UserId }; answer: User | undefined };
  /** How earlier lists of people were imported, newest first. */
  "remembered-lists": { input: object; answer: readonly RememberedList[] };
  /** The users of no source who share their login with a person of a source. */
  "local-namesakes": { input: object; answer: readonly { readonly local: User; readonly synced: User }[] };
}

const wholeSource = { whole: "A source names only the maker of its token, who administers all sites." };

/** Leaves out the questions about people whom the operator may not see. */
const runInScope = (run: SourceRun | undefined, scope: OperatorScope): SourceRun | undefined =>
  run?.doubts
    ? { ...run, doubts: run.doubts.filter((each) => each.kind !== "person" || scope.includesUser(each.name)) }
    : run;

export const directoryQueries: QueryTable<DirectoryQueries> = {
  sources: {
    answer: (state) => [...state.scan("/q/source/")].sort((a, b) => a.order - b.order),
    scope: wholeSource,
  },
  source: { answer: (state, query) => state.get(keys.source(query.source)), scope: wholeSource },
  run: { answer: (state, query) => state.get(keys.run(query.source)), scope: { filter: runInScope } },
  "person-of-source": {
    answer: (state, query) => state.get(keys.user(state.get(keys.linked(query.user)) ?? query.user)),
    scope: { filter: userInScope },
  },
  "remembered-lists": { answer: (state) => state.get(keys.rememberedLists)?.lists ?? [], scope: "unscoped" },
  "local-namesakes": {
    answer: (state) =>
      [...state.scan("/q/namesake/")].flatMap((ids) => {
        const users = ids.flatMap((id) => state.get(keys.user(id)) ?? []).filter(({ closed }) => !closed);
        const hasSource = ({ sources = [] }: User) =>
          sources.some(({ name }) => state.get(keys.source(name)));
        const local = users.find((user) => !hasSource(user));
        const synced = users.find(hasSource);
        return local && synced ? { local, synced } : [];
      }),
    scope: {
      filter: (all, { includesUser }) =>
        all.filter(({ local, synced }) => includesUser(local.id) && includesUser(synced.id)),
    },
  },
};
