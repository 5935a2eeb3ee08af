// Works out from a transaction's keys whether it was applied, when its response was lost or inconclusive.
// Pure.
import type { KeyValue, Revision, Transaction } from "./store.ts";

/** The current values of the keys that the transaction writes, in the order of its writes. */
type CurrentValues = readonly (KeyValue | undefined)[];

/**
 * Returns the revision at which all writes of a transaction were applied together, or undefined if the keys
 * do not show that.
 */
export function findAppliedRevision(
  { writes }: Pick<Transaction, "writes">,
  found: CurrentValues,
): Revision | undefined {
  let revision: Revision | undefined;
  for (const [i, { value }] of writes.entries()) {
    const current = found[i];
    if (
      current?.value !== value ||
      (current !== undefined && revision !== undefined && current.revision !== revision)
    )
      return undefined;
    revision = current?.revision ?? revision;
  }
  return revision;
}

/**
 * Says whether a transaction was provably not applied. The proof is a key that the transaction would have
 * overwritten, but that still has the old revision which the transaction expected. A key that was expected to
 * be absent and still is proves nothing: this transaction may have created it, and another may have deleted
 * it since.
 */
export function isSurelyNotApplied(
  { compares, writes }: Pick<Transaction, "compares" | "writes">,
  found: CurrentValues,
): boolean {
  const compared = new Map(compares.map(({ key, revision }) => [key, revision]));
  return writes.some(({ key }, i) => found[i] !== undefined && found[i].revision === compared.get(key));
}
