// The type of an entry in a query table. Each file of this folder declares the types of its queries in one
// interface, and their handlers in one table. `query-list.ts` lists all the tables.
import type { UserId } from "../../domain/ids.ts";
import type { Permission, Reach } from "../../domain/role-permissions.ts";
import type { StateReader } from "../reader.ts";

/** An interface that maps each query name to the query's input and its answer. */
type Signatures<T> = { readonly [N in keyof T]: { readonly input: object; readonly answer: unknown } };

/** The query `N` of the interface `T`. */
export type QueryOf<T extends Signatures<T>, N extends keyof T = keyof T> = N extends unknown
  ? { readonly name: N } & T[N]["input"]
  : never;

/** One entry for each query of the interface `T`. */
export type QueryTable<T extends Signatures<T>> = {
  readonly [N in keyof T]: QueryEntry<QueryOf<T, N>, T[N]["answer"]>;
};

export interface QueryEntry<Q, Answer> {
  /** Reads this box's copy of the state and its indexes. Never writes. */
  readonly answer: (state: StateReader, query: Q) => Answer;
  readonly scope: ScopeRule<Q, Answer>;
}

/**
 * What an operator who is limited to sites or departments gets.
 * - `unscoped`: the whole answer. Right for settings. For personal records the handler must check the owner
 *   with a scoped query, or its route must need a permission that no limited operator has.
 * - `filter`: the answer without what lies outside the operator's scope.
 * - `narrow`: the answer to a changed query. For pages and totals, which cannot be filtered afterwards.
 */
export type ScopeRule<Q, Answer> =
  | "unscoped"
  | { readonly filter: (answer: Answer, scope: OperatorScope, query: Q) => Answer }
  | { readonly narrow: (query: Q, scope: OperatorScope) => Q };

/** The sites and departments to which the querying operator is limited. */
export interface OperatorScope {
  readonly reach: Exclude<Reach, "everywhere">;
  /** The permission that the operator's request needs. */
  readonly permission: Permission;
  /** Tells whether a user is in scope. False for an unknown user, and for a job or row that has no user. */
  readonly includesUser: (id: UserId | undefined) => boolean;
}
