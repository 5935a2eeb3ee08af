// Answers queries from this box's copy of the state, without the network. Code that scans many records
// belongs here, never in `decide`, which reads only individual keys.
import { type AllQueries, queries } from "./queries/query-list.ts";
import type { ExplicitScopeRule, OperatorScope, QueryEntry, QueryOf } from "./queries/query-table.ts";
import type { StateReader } from "./storage/reader.ts";

export type QueryName = keyof AllQueries;
export type Query<N extends QueryName = QueryName> = QueryOf<AllQueries, N>;
export type Answer<N extends QueryName> = AllQueries[N]["answer"];

const entryOf = <N extends QueryName>({ name }: Query<N>): QueryEntry<Query<N>, Answer<N>> =>
  queries[name as N];

export const answerQuery = <N extends QueryName>(query: Query<N>, state: StateReader): Answer<N> =>
  entryOf(query).answer(state, query);

/**
 * Answers a query for an operator who is limited to sites or departments. `ask` gives the unscoped answer.
 */
export function answerInScope<N extends QueryName>(
  query: Query<N>,
  scope: OperatorScope,
  ask: (query: Query<N>) => Answer<N>,
): Answer<N> {
  const rule: "unscoped" | ExplicitScopeRule<Query<N>, Answer<N>> = entryOf(query).scope;
  if (rule === "unscoped" || "whole" in rule) return ask(query);
  return "narrow" in rule ? ask(rule.narrow(query, scope)) : rule.filter(ask(query), scope, query);
}
