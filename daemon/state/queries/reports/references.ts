// Queries about the references between records.
import type { LongWork } from "#domain/long-work.ts";
import type { DanglingName, Named } from "#domain/references.ts";
import { listDanglingNames } from "#state/references/dangling-names.ts";
import { listKeysNaming } from "#state/references/naming-records.ts";
import type { QueryTable } from "../query-table.ts";

export interface ReferenceQueries {
  /** The keys of the records under a prefix that name a thing, for a decision, which cannot search. */
  "keys-naming": { input: { named: Named; prefix: string }; answer: readonly string[] };
  "dangling-names": { input: object; answer: LongWork<readonly DanglingName[]> };
}

export const referenceQueries: QueryTable<ReferenceQueries> = {
  "dangling-names": { answer: listDanglingNames, scope: { whole: "Only an operator of all sites asks it." } },
  "keys-naming": {
    answer: (state, { named, prefix }) => listKeysNaming(state, named, prefix),
    scope: { filter: () => [] },
  },
};
