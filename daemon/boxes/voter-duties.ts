// Duties of voters besides deciding: one does them at a time, the one that decides commands now.
import type { Accounting } from "../accounting.ts";
import type { BoxId } from "../domain/ids.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import { every } from "../runtime/schedule.ts";
import type { Shutdown } from "../runtime/shutdown.ts";
import type { ClusterAccess } from "./engine.ts";
import { freeRemoved } from "./removed-boxes.ts";
import type { MembershipChanges } from "./membership-changes.ts";
import { replaceSilentVoter } from "./voter-replacement.ts";
import { upkeepOf } from "./store-upkeep.ts";

interface Parts {
  readonly box: BoxId;
  readonly accounting: Accounting;
  readonly clustered: ClusterAccess;
  readonly decides: () => boolean;
  readonly moves: MembershipChanges;
  readonly clock: Clock;
  readonly log: Log;
  readonly shutdown: Shutdown;
}

const lookEveryMs = 2_000;
const tidyEveryMs = 60_000;
/** Interval of the store's upkeep: a full store takes no writes until the next. */
const upkeepEveryMs = 10_000;

export function takeDuties({
  box,
  accounting,
  clustered,
  decides,
  moves,
  clock,
  log,
  shutdown,
}: Parts): void {
  const { voter, replica, neighbours } = clustered;
  const tools = { clock, log };
  const look = every(
    lookEveryMs,
    "see whether the ledger goes on elsewhere",
    () => goesOnElsewhere(clustered, moves, log),
    tools,
  );
  shutdown.add("look elsewhere", () => look.stop());
  if (!voter) return;
  const free = every(
    tidyEveryMs,
    "free what removed boxes held",
    async () =>
      void (decides() && (await freeRemoved({ replica, accounting, by: { kind: "box", name: box } }))),
    tools,
  );
  const standIn = replaceSilentVoter({
    box,
    accounting,
    decides,
    clock,
    log,
    seen: (of) => neighbours.of(of),
    silence: (of) => voter.membership.remove(of),
    letDecide: (of) => moves.setRole(of, "voter"),
  });
  const replace = every(tidyEveryMs, "replace a lost box that decides", standIn, tools);
  const upkeep = upkeepOf({ clustered, voter, clock, log });
  const small = every(
    upkeepEveryMs,
    "keep the store small",
    async () => void (decides() && (await upkeep.look())),
    tools,
  );
  const unfollow = accounting.follow((fact) => void (fact.kind === "boxes" && free.runNow()));
  shutdown.add("duties", async () => {
    unfollow();
    await Promise.all([free.stop(), replace.stop(), small.stop()]);
  });
}

/**
 * Goes on alone after most voters are lost: those that return have no vote any more, whatever their own etcd says, nor do voters that the
 * others added. An observer may have rows in its ledger that were lost with the others.
 */
async function goesOnElsewhere(
  { neighbours, replica, voter, own }: ClusterAccess,
  moves: MembershipChanges,
  log: Log,
): Promise<void> {
  const { incarnation } = replica.position;
  const isOver = voter ? neighbours.hasLeft(incarnation) : own.hasStrayed?.() === true;
  if (!isOver && voter?.process.state().ended?.why !== "removed") return;
  log.warn(
    isOver ? "another box went on alone: this one follows it" : "this box votes no more: it is an observer",
  );
  await moves.observe(isOver ? incarnation : undefined);
}
