// The rules that most queries use to limit their answers to an operator's sites and departments.

import type { Reach } from "#domain/access/role-permissions.ts";
import type { PrinterName, UserId } from "#domain/ids.ts";
import type { OperatorScope } from "./query-table.ts";

interface OfUser {
  readonly user?: UserId;
}

/** Operators find their own records too, such as their second factor, wherever they belong themselves. */
const isReadable = (user: UserId | undefined, scope: OperatorScope): boolean =>
  user === scope.operator || scope.includesUser(user);

/** For a query about one `user`: answers `nothing` if that user is outside the scope. */
export const ifUserInScope = <const Nothing>(nothing: Nothing) => ({
  filter: <Answer>(answer: Answer, scope: OperatorScope, { user }: OfUser): Answer | Nothing =>
    isReadable(user, scope) ? answer : nothing,
});

/** For a list of records that each belong to a `user`. */
export const recordsInScope = {
  filter: <T extends OfUser>(records: readonly T[], scope: OperatorScope): readonly T[] =>
    records.filter(({ user }) => scope.includesUser(user)),
};

/** For one record that belongs to a `user`. */
export const recordInScope = {
  filter: <T extends OfUser>(record: T | undefined, scope: OperatorScope): T | undefined =>
    record && isReadable(record.user, scope) ? record : undefined,
};

/** For a list that only the box itself and the roles of all sites need. */
export const emptyInScope = { filter: (): readonly never[] => [] };

/**
 * Returns a queue or terminal without the printers of other sites, or undefined if it has only such printers.
 */
export function withPrintersInScope<T extends { readonly printers: readonly PrinterName[] }>(
  record: T | undefined,
  scope: Pick<OperatorScope, "includesPrinter">,
): T | undefined {
  if (!record?.printers.length) return record;
  const printers = record.printers.filter(scope.includesPrinter);
  return printers.length > 0 ? { ...record, printers } : undefined;
}

/** For a query that can be limited to the people `within` some sites and departments. */
export const withinReach = {
  narrow: <Q extends { readonly within?: Reach }>(query: Q, { reach }: OperatorScope): Q => ({
    ...query,
    within: reach,
  }),
};
