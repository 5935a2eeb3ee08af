// The type of an entry in a query table. Each file of this folder declares the types of its queries in one
// interface, and their handlers in one table. `query-list.ts` lists all the tables.

import type { Permission, Reach } from "#domain/access/role-permissions.ts";
import type { BoxId, PrinterName, TerminalName, UserId } from "#domain/ids.ts";
import type { Scanner } from "#domain/jobs/scans/scan.ts";
import type { Ownership } from "../access/ownership.ts";
import type { Signatures } from "../decide/command-table.ts";
import type { StateReader } from "../storage/reader.ts";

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
 * - `unscoped`: the whole answer, for what all sites share. It does not compile if the query or its answer
 *   contains a user's id.
 * - `whole`: the whole answer although it concerns people, with the reason why that reveals nobody.
 * - `filter`: the answer without what lies outside the operator's scope.
 * - `narrow`: the answer to a changed query. For pages and totals, which cannot be filtered afterwards.
 */
export type ScopeRule<Q, Answer> =
  (true extends NamesUser<Q | Answer> ? never : "unscoped") | ExplicitScopeRule<Q, Answer>;

export type ExplicitScopeRule<Q, Answer> =
  | { readonly whole: string }
  | { readonly filter: (answer: Answer, scope: OperatorScope, query: Q) => Answer }
  | { readonly narrow: (query: Q, scope: OperatorScope) => Q };

/** Includes `true` if a value of the type `T` can contain a user's id, at most four levels deep. */
type NamesUser<T, Depth extends readonly unknown[] = []> = T extends UserId
  ? true
  : T extends string | number | boolean | undefined
    ? false
    : Depth["length"] extends 4
      ? false
      : T extends readonly (infer Item)[]
        ? NamesUser<Item, [...Depth, 0]>
        : NamesUser<T[keyof T], [...Depth, 0]>;

/** The sites and departments to which the querying operator is limited. */
export interface OperatorScope {
  readonly operator: UserId;
  readonly reach: Exclude<Reach, "everywhere">;
  /** The permission that the operator's request needs. */
  readonly permission: Permission;
  /** Tells what lies wholly within the scope, so that its administrator may change it. */
  readonly own: Ownership;
  /** Tells whether a user is in scope. False for an unknown user, and for a job or row that has no user. */
  readonly includesUser: (id: UserId | undefined) => boolean;
  /** False for a printer of another site. */
  readonly includesPrinter: (name: PrinterName) => boolean;
  /** False for a terminal that stands only beside printers of other sites. */
  readonly includesTerminal: (name: TerminalName) => boolean;
  /** False for a scanner whose terminal or copier is at another site. */
  readonly includesScanner: (scanner: Scanner) => boolean;
  /** False for a box that only other sites name as theirs. */
  readonly includesBox: (id: BoxId) => boolean;
}
