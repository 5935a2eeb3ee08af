// Finds one moment at which the state and the ledger agree, for a backup of this box or its whole cluster.
import { dump, type StateStore } from "../../cluster/index.ts";
import type { Books } from "../books/index.ts";
import { type Refusal, refuse } from "../domain/refusal.ts";
import type { Clock } from "../runtime/clock.ts";
import { Fault } from "../runtime/faults.ts";
import { keys, type Records } from "../state/keys.ts";
import type { Engine } from "./engine.ts";
import type { BoxId } from "../domain/ids.ts";

/**
 * State and ledger of one moment. The ledger is cut where the state is: a row made later would meet, after a restore, another row of the
 * same id. What is not in the ledger yet is still in the outbox, which is part of the state; a row in both is known by its id.
 */
export interface Moment {
  /** Number of rows in the ledger, from the first. */
  readonly rows: number;
  /** Progress of the boxes' journals. */
  readonly journals: readonly JournalPosition[];
  readonly state: AsyncIterable<string>;
}

/** Last journal entry in this backup, and in the one before. */
export interface JournalPosition {
  readonly box: BoxId;
  readonly held: number;
  readonly safe: number;
}

/** Time to wait while this ledger lacks rows that another box has to lend. */
const patienceMs = 30_000;
const againMs = 100;

/** Refused where the store is elsewhere. Throws Fault store-unavailable where this box's books stay behind. */
export async function momentOf(
  engine: Engine,
  books: Books,
  clock: Pick<Clock, "sleep">,
): Promise<Moment | Refusal> {
  const { store, clustered } = engine;
  if (!store) return refuse("box-observes");
  if (!clustered) {
    const { rows } = books;
    return { rows, journals: [], state: dump(store, (await store.status()).revision) };
  }
  for (let waitedMs = 0; waitedMs < patienceMs; waitedMs += againMs) {
    // The ledger is read first: its rows are in the state, or have left it before. The check below sees whether more have left it since.
    const { rows } = books;
    const kept = books.file.readCopyPosition();
    const { revision, items } = await store.range(keys.trimmed, { limit: 1 });
    const { incarnation } = clustered.replica.position;
    const gone = items[0] && (JSON.parse(items[0].value) as Records["/k/trimmed"]);
    const has = kept?.incarnation === incarnation ? kept.revision : -1;
    if (has >= (gone?.incarnation === incarnation ? gone.revision : 0))
      return { rows, journals: await journalsAt(store, revision), state: dump(store, revision) };
    await clock.sleep(againMs);
  }
  throw new Fault("store-unavailable", "the books of this box are not complete yet", { retry: "later" });
}

async function journalsAt(store: Pick<StateStore, "range">, at: number): Promise<readonly JournalPosition[]> {
  const prefix = "/q/epoch/";
  const { items } = await store.range(prefix, { at });
  return items.map(({ key, value }) => {
    const { drained = 0, held = 0 } = JSON.parse(value) as Records["/q/epoch/"];
    return { box: key.slice(prefix.length) as BoxId, held: drained, safe: held };
  });
}
