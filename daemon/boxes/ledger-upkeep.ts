// Runs the replication of the ledger beside everything else.
import { AmbiguousOutcome, StoreUnavailable } from "../../cluster/index.ts";
import type { BoxAccounting } from "../accounting.ts";
import type { Books } from "../books/index.ts";
import type { BoxId } from "../domain/ids.ts";
import type { ClusterBooks } from "../maintenance.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import { isFault } from "../runtime/faults.ts";
import { every } from "../runtime/schedule.ts";
import type { Shutdown } from "../runtime/shutdown.ts";
import { LedgerReplication, tellEveryMs } from "./ledger-replication.ts";
import type { Engine } from "./engine.ts";

interface Parts {
  readonly engine: Engine;
  readonly box: BoxId;
  readonly books: Books;
  readonly accounting: BoxAccounting;
  readonly clock: Clock;
  readonly log: Log;
  readonly shutdown: Shutdown;
  /** Gets its `isKnown` here: whether this box's ledger has the earlier rows. */
  readonly past: { isKnown: () => boolean };
}

/** Starts the replication of the ledger; undefined: the box works alone. */
export function keepTogether({
  engine,
  box,
  books,
  accounting,
  clock,
  log,
  shutdown,
  past,
}: Parts): ClusterBooks | undefined {
  const { clustered, store } = engine;
  if (!clustered) return undefined;
  const isExecutor = (): boolean => engine.link().executor === box;
  const together = new LedgerReplication({
    node: box,
    books,
    accounting,
    clock,
    log,
    isExecutor,
    ...(store ? { store } : {}),
    replica: clustered.replica,
    peers: clustered.peers,
    voters: clustered.voters,
    seenAt: (of) => clustered.neighbours.of(of)?.at,
  });
  past.isKnown = () => together.isComplete();
  clustered.own.hasStrayed = () => together.hasStrayed;
  const tell = every(tellEveryMs, "tell how far the books are", () => together.tell().catch(later), {
    clock,
    log,
  });
  shutdown.add("books together", () => tell.stop());
  return {
    outbox: together.outbox(),
    hasAll: () => together.isComplete(),
    mayTrim: isExecutor,
    allHave: () => together.allHave(),
  };
}

/** No voter decides now: the report is repeated later. */
function later(error: unknown): void {
  if (
    !(error instanceof StoreUnavailable) &&
    !(error instanceof AmbiguousOutcome) &&
    !isFault(error, "store-unavailable")
  )
    throw error;
}
