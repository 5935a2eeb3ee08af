// Finds out from the keys of a transaction whether it was applied, where its answer was lost or does not say (pure).
import type { KeyValue, Revision, Transaction } from "./store.ts";

/** Values of the keys that the transaction writes, in its order. */
type CurrentValues = readonly (KeyValue | undefined)[];

/** Finds the one revision at which the store holds all writes of a transaction; undefined: there is none. */
export function appliedAt(
  { writes }: Pick<Transaction, "writes">,
  found: CurrentValues,
): Revision | undefined {
  let revision: Revision | undefined;
  for (const [i, { value }] of writes.entries()) {
    const there = found[i];
    if (
      there?.value !== value ||
      (there !== undefined && revision !== undefined && there.revision !== revision)
    )
      return undefined;
    revision = there?.revision ?? revision;
  }
  return revision;
}

/**
 * Says whether a transaction provably failed: a key that it changes is still as old as the transaction compared it to be.
 * A key that was compared as absent proves nothing: another transaction may have deleted it since.
 */
export function isSurelyNotApplied(
  { compares, writes }: Pick<Transaction, "compares" | "writes">,
  found: CurrentValues,
): boolean {
  const compared = new Map(compares.map(({ key, revision }) => [key, revision]));
  return writes.some(({ key }, i) => found[i] !== undefined && found[i].revision === compared.get(key));
}
