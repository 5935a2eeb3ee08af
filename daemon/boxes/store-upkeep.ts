// Tells the upkeep of the cluster's store about the other boxes: how far their copies are, who reads it, and how large their files are.
import { type OtherMember, type RunningVoter, type StoreSize, StoreUpkeep } from "../../cluster/index.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import type { ClusterAccess } from "./engine.ts";

interface Parts {
  readonly clustered: ClusterAccess;
  readonly voter: RunningVoter;
  readonly clock: Clock;
  readonly log: Log;
}

/** A member that lags by fewer is sent what it lacks, never the whole store. */
const inStepWithin = 100;
/** Two gigabytes on a slow disk. */
const defragmentMs = 150_000;

export function upkeepOf({ clustered, voter, clock, log }: Parts): StoreUpkeep {
  const { place, peers, replica, neighbours, voters } = clustered;
  const member = (name: string): OtherMember => {
    const { health, behind = Number.POSITIVE_INFINITY, silent = true } = neighbours.of(name) ?? {};
    return {
      name,
      size: silent ? undefined : health?.store,
      isInStep: !silent && behind <= inStepWithin,
      defragment: async () =>
        (await peers.call(name, "defragment", { body: {}, timeoutMs: defragmentMs })).json<StoreSize>(),
    };
  };
  return new StoreUpkeep({
    store: voter.store,
    file: voter.file,
    head: () => replica.revision,
    copies: () => neighbours.all().flatMap(({ health }) => health?.revision ?? []),
    reads: () =>
      [voter.oldestRead(), ...neighbours.all().map(({ health }) => health?.reads)].filter(
        (at) => at !== undefined,
      ),
    others: () =>
      voters()
        .filter((name) => name !== place.node)
        .map(member),
    handOver: (name) => voter.membership.moveLeader(name),
    clock,
    log,
  });
}
