// The state of this box: its own store, or a cluster's. The rest of the daemon proposes and reads, and need not know which.
import { join } from "node:path";
import {
  createExecutor,
  type DecidedOutcome,
  type Decision,
  type FollowedProjection,
  followed,
  type NodeIdentity,
  openEmbeddedStore,
  type Peers,
  type ReadKey,
  type Replica,
  type RunningVoter,
  type StateStore,
  type StoreStatus,
} from "../../cluster/index.ts";
import type { Neighbours } from "./neighbours.ts";
import type { StoredRole } from "./box-role.ts";
import type { BoxRole } from "../domain/box.ts";
import type { BoxId } from "../domain/ids.ts";
import type { Halt } from "../domain/cut-off.ts";
import { makeDirectory } from "../runtime/files.ts";
import type { Shutdown } from "../runtime/shutdown.ts";
import type { Command, Outcome } from "../state/commands.ts";
import type { Stamp } from "../state/view.ts";

/** Decision function for the executor (`daemon/state/decide/`). */
export type Decide = (command: Command, read: ReadKey, stamp: Stamp) => Decision<Outcome>;

export interface DecisionParts {
  readonly box: BoxId;
  readonly decide: Decide;
  /** ms since 1970. */
  readonly now: () => number;
  /** Says whether the ledger here holds everything that has left the store: nothing is decided before. */
  readonly knowsPast?: () => boolean;
}

/** Connection of this box to the others, as it knows now. */
export interface Link {
  readonly revision: number;
  /** Time since which no voter answers, ms since 1970. */
  readonly cutOffSince?: number;
  /** The box beside which commands are decided. */
  readonly executor?: string;
}

/** Parts that only a box of a cluster has. */
export interface ClusterAccess {
  readonly place: StoredRole;
  readonly peers: Peers;
  readonly replica: Replica;
  readonly voter?: RunningVoter;
  /** Certificate that it shows the others. */
  identity(): NodeIdentity;
  /** Shows another certificate from now on, which is on the disk. */
  shows(identity: NodeIdentity): void;
  readonly neighbours: Neighbours;
  /** `host:port` where the others reach it. */
  readonly address: string;
  readonly voters: () => readonly string[];
  /** Status of this box, which it reports itself once it knows. */
  readonly own: { status: () => OwnStatus; mayStandIn: boolean; hasStrayed?: () => boolean };
}

/** undrained: entries of its journal that the ledger does not hold yet. */
export interface OwnStatus {
  readonly cutOff: boolean;
  readonly since?: number;
  readonly undrained: number;
  readonly halt?: Halt | undefined;
}

export interface Engine {
  readonly role: BoxRole;
  readonly link: () => Link;
  /** Parts for a box of a cluster. */
  readonly clustered?: ClusterAccess;
  readonly replica: FollowedProjection;
  /** Only where the store is at hand: an observer asks those who have it. */
  readonly store?: Pick<StateStore, "commit" | "range" | "status">;
  status(): Promise<StoreStatus>;
  /** Leaves no trace of deleted records in this box's copy of the state. */
  rewrite(): Promise<void>;
  /** Starts deciding commands: this box's own and, on a voter, those of other boxes. */
  start(deciding: DecisionParts): Propose;
}

/** `shown`: the token of the browser with which the command came. Never kept; an observer proves by it who wants the act. */
export type Propose = (command: Command, shown?: string) => Promise<DecidedOutcome<Outcome>>;

/** Opens the store of a box that works alone. `failed`: its disk failed under a commit, and it must end. */
export async function openAlone(
  data: string,
  shutdown: Shutdown,
  failed: (error: Error) => void,
): Promise<Engine> {
  const directory = join(data, "store");
  await makeDirectory(directory);
  const store = await openEmbeddedStore({ directory, failed });
  shutdown.add("store", () => store.close());
  const replica = followed({ store, projection: store.projection });
  shutdown.add("replica", () => replica.close());
  return {
    role: "alone",
    link: () => ({ revision: replica.revision }),
    replica,
    store,
    status: () => store.status(),
    rewrite: () => store.rewrite(),
    start: ({ box, decide, now }) => {
      const stamp = (order: number): Stamp => ({ at: now(), box, order });
      const executor = createExecutor<Command, Outcome, Stamp>({ store, projection: replica, decide, stamp });
      return (command) => executor.decided(command);
    },
  };
}
