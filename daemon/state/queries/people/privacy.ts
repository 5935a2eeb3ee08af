// Queries about how long personal data is kept, and about users whose data was erased.

import type { Erasure } from "#domain/people/erasure.ts";
import { defaultRetention, type Retention } from "#domain/people/personal-data-retention.ts";
import { keys } from "#state/storage/keys.ts";
import type { QueryTable } from "../query-table.ts";
import { emptyInScope } from "../scope-rules.ts";

export interface PrivacyQueries {
  retention: { input: object; answer: Retention };
  /** Users whose data was erased, for as long as backups may still contain them. */
  erasures: { input: object; answer: readonly Erasure[] };
}

export const privacyQueries: QueryTable<PrivacyQueries> = {
  retention: {
    answer: (state) => ({ ...defaultRetention, ...state.get(keys.retention) }),
    scope: "unscoped",
  },
  erasures: { answer: (state) => [...state.scan("/q/erased/")], scope: emptyInScope },
};
