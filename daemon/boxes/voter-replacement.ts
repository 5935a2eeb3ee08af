// Replaces a voter that was silent for 15 minutes by an observer, while the others still decide: the next failure could stop them all.
import type { Accounting } from "../accounting.ts";
import type { BoxRecord } from "../domain/box.ts";
import type { BoxId } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import { isRefusal, type Refusal } from "../domain/refusal.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import { isClockOff, type NeighbourStatus } from "./neighbours.ts";

export interface StandInParts {
  readonly box: BoxId;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  /** Commands are decided on this box now: so enough of them are left. */
  readonly decides: () => boolean;
  readonly seen: (box: BoxId) => NeighbourStatus | undefined;
  /** Its etcd counts no more among those that vote. */
  readonly silence: (box: BoxId) => Promise<void>;
  readonly letDecide: (box: BoxRecord) => Promise<Refusal | undefined>;
  readonly clock: Pick<Clock, "monotonic">;
  readonly log: Pick<Log, "warn">;
}

/** Longer than an upgrade, a restart, a cable that is put elsewhere. */
export const lostAfterMs = 15 * 60_000;
/** Revisions that a box may lag and still count as in step: so many are on their way at any moment. */
const mostBehind = 1_000;

/**
 * Creates the check that replaces a lost voter, to be called every minute.
 * Each step is in the ledger before the next: another voter can go on from there after a crash.
 */
export function replaceSilentVoter({
  box,
  accounting,
  decides,
  seen,
  silence,
  letDecide,
  clock,
  log,
}: StandInParts): () => Promise<void> {
  const silentSince = new Map<BoxId, number>();
  const by: Actor = { kind: "box", name: box };
  const isLost = ({ id }: BoxRecord): boolean =>
    clock.monotonic() - (silentSince.get(id) ?? clock.monotonic()) >= lostAfterMs;
  return async () => {
    const members = accounting.query({ name: "boxes" }).filter(({ removed }) => !removed);
    for (const { id } of members) {
      if (id !== box && seen(id)?.silent) silentSince.set(id, silentSince.get(id) ?? clock.monotonic());
      else silentSince.delete(id);
    }
    if (!decides()) return;
    const fit = fittest(members, seen);
    if (!fit) return;
    const lost = members.find((one) => one.role === "voter" && isLost(one));
    if (lost) {
      log.warn("a box that decides was not heard for long: another takes its place", {
        lost: lost.name,
        standIn: fit.name,
      });
      const meant = await accounting.execute({ name: "promote-box", by, box: fit.id });
      if (isRefusal(meant)) return;
      await silence(lost.id);
      await accounting.execute({ name: "demote-box", by, box: lost.id, standIn: fit.id });
    } else if (!fit.promoted) return;
    const refused = await letDecide(fit);
    if (refused)
      log.warn("it does not decide yet, and is asked again", { standIn: fit.name, refused: refused.refused });
  };
}

/** Finds the fittest observer: one that was promoted already, and stopped on the way, comes first; then the one that is least behind. */
function fittest(members: readonly BoxRecord[], seen: StandInParts["seen"]): BoxRecord | undefined {
  const behind = ({ id }: BoxRecord): number => seen(id)?.behind ?? Number.POSITIVE_INFINITY;
  const isFit = (one: BoxRecord): boolean => {
    const { health, silent = true, ...heard } = seen(one.id) ?? {};
    const isWell = !silent && health?.undrained === 0 && behind(one) <= mostBehind && !isClockOff(heard);
    return one.role === "observer" && isWell && health?.mayStandIn === true;
  };
  const order = (a: BoxRecord, b: BoxRecord): number =>
    Number(b.promoted ?? false) - Number(a.promoted ?? false) || behind(a) - behind(b);
  return members.filter(isFit).sort(order)[0];
}
