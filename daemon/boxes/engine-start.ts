// Opens the state of this box, alone or in a cluster, and afterwards the services for other boxes and administrators.
import { join } from "node:path";
import { findEtcd, isDue, restoring, type SigningTools, StoreUnavailable } from "../../cluster/index.ts";
import { type Config, readEnvironment } from "../../config/index.ts";
import type { Accounting } from "../accounting.ts";
import { createBoxesService } from "./boxes-service.ts";
import type { Cluster } from "./cluster.ts";
import { defined } from "../domain/defined.ts";
import type { BoxId } from "../domain/ids.ts";
import { type Clock, dateOf } from "../runtime/clock.ts";
import { isFault } from "../runtime/faults.ts";
import type { Log } from "../runtime/log.ts";
import type { Random } from "../runtime/random.ts";
import { every } from "../runtime/schedule.ts";
import type { Shutdown } from "../runtime/shutdown.ts";
import { openClustered } from "./cluster-engine.ts";
import { takeDuties } from "./voter-duties.ts";
import { type ClusterAccess, type Decide, type Engine, openAlone } from "./engine.ts";
import { serveHere } from "./first-voter.ts";
import { readCa, readIdentity } from "./identity-files.ts";
import { type MembershipChangesParts, movesOf } from "./membership-changes.ts";
import { type StoredRole, writeRole } from "./box-role.ts";
import { renew, report } from "./renewal.ts";
import { serveBecoming, serveBoxes } from "./voter-service.ts";
import { type VoterStore, completeTransition } from "./role-transition.ts";
import { type JoinTokens, joinTokens } from "./tokens.ts";
import { endingUpgrades, endWhenOutdated } from "./feature-upgrade.ts";

interface Parts {
  readonly data: string;
  readonly config: Config;
  readonly version: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly shutdown: Shutdown;
}

export interface EngineParts extends Parts {
  /** Ends a process of this machine at once. */
  readonly kill: (pid: number) => void;
  readonly decide: Decide;
  /** Ends the box: its disk failed under a commit, or its software is too old for the others. */
  readonly failed: (error: Error) => void;
}

const besideProject = join(import.meta.dirname, "../../.etcd");

/** The one that a box would run here; undefined: none. Throws Unavailable where one is named that will not do. */
function etcdHere(): string | undefined {
  const { etcd, path } = readEnvironment();
  return findEtcd(besideProject, etcd, path);
}

function etcdOr(log: Log): string | undefined {
  try {
    return etcdHere();
  } catch (error) {
    log.warn("etcd", { error });
    return undefined;
  }
}

/** Finishes a pending change of role, then opens the box's own store or its cluster's. */
export async function openEngine(parts: EngineParts): Promise<Engine> {
  const { data, shutdown, failed, log } = parts;
  let etcd: string | undefined;
  const serve = (place: StoredRole): Promise<VoterStore> =>
    serveHere({ ...parts, log: log.child("cluster"), etcd: (etcd ??= etcdHere()) }, place);
  const place = await completeTransition({ ...parts, serve, log: log.child("cluster") });
  if (!place) return openAlone(data, shutdown, failed);
  const own = restoring.lock(join(data, "cluster"));
  shutdown.add("cluster directory", () => own.release());
  const identity = await readIdentity(data, place.node);
  if (place.role === "voter") etcd ??= etcdHere();
  const engine = await openClustered({ ...parts, place, identity, ...defined({ etcd }) });
  endWhenOutdated(engine.replica, failed);
  return engine;
}

interface ClusterServiceParts extends Parts {
  readonly box: BoxId;
  readonly engine: Engine;
  /** Fingerprints of those with which people's secrets are stored, by file. */
  readonly keys: Readonly<Record<string, string>>;
  readonly accounting: Accounting;
  readonly zone: string;
  readonly newId: () => string;
  readonly restart: () => void;
  readonly rename: MembershipChangesParts["rename"];
  /** Says whether money or jobs of users are here. */
  readonly isInUse: () => boolean;
}

/** Opens the acts on the cluster and, in one, the services for the other boxes. */
export async function openCluster(parts: ClusterServiceParts): Promise<Cluster> {
  const { data, engine, accounting, clock, random, shutdown, box, config } = parts;
  const { clustered } = engine;
  const log = parts.log.child("cluster");
  const tools: SigningTools = { now: () => clock.now(), random: (length) => random.bytes(length), dateOf };
  const moves = movesOf({
    ...parts,
    ...(clustered ? { clustered } : {}),
    tools,
    log,
    get etcd() {
      return etcdOr(log);
    },
  });
  const tokens = joinTokens({ ...parts, log });
  if (clustered) {
    const ca = await readCa(data);
    if (ca) serveBoxes({ data, box, currency: config.currency, clustered, ca, tools, accounting, log });
    serveBecoming(clustered, accounting, moves.become);
    clustered.own.mayStandIn = config.cluster.standIn && etcdOr(log) !== undefined;
    const keepIt = (): Promise<void> => keepPlace({ ...parts, log, tools }, clustered, tokens);
    const keep = every(keepEveryMs, "keep its place among the boxes", keepIt, { clock, log });
    void keep.runNow();
    shutdown.add("place", () => void keep.stop());
  }
  const decides = (): boolean => !clustered || engine.link().executor === box;
  if (clustered) takeDuties({ ...parts, clustered, decides, moves, log });
  const upgrades = every(
    keepEveryMs,
    "look whether every box is upgraded",
    endingUpgrades({ ...parts, decides, log }),
    { clock, log },
  );
  shutdown.add("upgrades", () => void upgrades.stop());
  return createBoxesService({ ...parts, moves, tokens, log });
}

const keepEveryMs = 60_000;
const againMs = 1_000;

interface EngineStartParts extends ClusterServiceParts {
  readonly tools: SigningTools;
}

/** Takes the last step of a promotion, says what this box is now, renews its certificate, ends what is over. Again until it is heard. */
async function keepPlace(
  parts: EngineStartParts,
  clustered: ClusterAccess,
  tokens: JoinTokens,
): Promise<void> {
  const { clock, shutdown, log } = parts;
  for (let told = ""; !shutdown.begun; ) {
    try {
      if (clustered.place.step === "vote") await beginToVote(parts, clustered);
      await report(parts, clustered);
      if (isDue(clustered.identity().certificate, clock.now())) {
        await renew(parts, clustered);
        await report(parts, clustered);
      }
      return await tokens.endStaleTokens();
    } catch (error) {
      if (!(error instanceof StoreUnavailable) && !isFault(error)) throw error;
      if (told !== error.message) log.info("its place is not told yet", { error: error.message });
      told = error.message;
      await clock.sleep(againMs);
    }
  }
}

/** Its etcd has learnt what there is: another voter lets it decide. */
async function beginToVote({ data, log }: EngineStartParts, clustered: ClusterAccess): Promise<void> {
  const { place, peers, voters, voter } = clustered;
  let why: unknown = new StoreUnavailable("no other voter is known");
  for (const other of voters().filter((name) => name !== place.node)) {
    try {
      await peers.call(other, "promoted", { body: {}, timeoutMs: promoteMs });
      await voter?.store.ready;
      const { step: _step, ...now } = place;
      await writeRole(data, now);
      delete (clustered as { place: { step?: string } }).place.step;
      log.info("this box decides from now on");
      return;
    } catch (error) {
      why = error;
    }
  }
  throw why;
}

/** A learner catches up for as long as the store is large. */
const promoteMs = 200_000;
