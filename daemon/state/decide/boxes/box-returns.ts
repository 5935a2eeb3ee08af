// Records that a box has come back to its cluster, by a renewal of its expired certificate or with a token.
import type { BoxRecord } from "#domain/boxes/box.ts";
import { defined } from "#domain/defined.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { listRevokedSerials } from "./box-certificates.ts";

/** Returns the field that records a box's return as an observer, which administrators are shown. */
export function describeReturn(view: View, { role }: BoxRecord): Pick<BoxRecord, "returned"> {
  const lostVote = role === "voter" ? { wasVoter: true as const } : {};
  return { returned: { at: view.at, ...lostVote } };
}

/**
 * Lets a former member in again with a token, and returns the fields that its new record takes from the old
 * one. Nobody vouches for what the box did meanwhile, so the payments in its journal, which ends at
 * `journalEnd`, will wait for an administrator.
 */
export function readmitBox(
  view: View,
  before: BoxRecord,
  journalEnd: number | undefined,
): Partial<BoxRecord> | Refusal {
  if (journalEnd === undefined) return refuse("box-not-awaited");
  // A token does not prove which box holds it, so it must not take the vote of a box that is merely off.
  if (before.role === "voter" && !before.removed && !before.declaredDead)
    return refuse("already-exists", { kind: "box", name: before.name });
  const epoch = view.get(keys.epoch(before.id)) ?? { epoch: 1 };
  const distrustedUpTo = Math.max(journalEnd, epoch.distrustedUpTo ?? 0);
  view.put(keys.epoch(before.id), { ...epoch, distrustedUpTo });
  const { place, joinedAt, erasedUpTo, keys: fingerprints } = before;
  return {
    ...defined({ place, joinedAt, erasedUpTo, keys: fingerprints }),
    revoked: listRevokedSerials(before),
    ...describeReturn(view, before),
  };
}
