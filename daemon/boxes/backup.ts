// Makes a backup of this box, or of its whole cluster: state and ledger of one moment.
import { dump, type StateStore } from "../../cluster/index.ts";
import { authorityOf } from "../features/backup/authority.ts";
import {
  backupBox,
  type JournalPosition,
  type Moment,
  type BackupResult,
} from "../features/backup/backup-file.ts";
import type { Books } from "../books/index.ts";
import type { BoxId } from "../domain/ids.ts";
import { type Refusal, refuse } from "../domain/refusal.ts";
import type { Clock } from "../runtime/clock.ts";
import { Fault } from "../runtime/faults.ts";
import type { Random } from "../runtime/random.ts";
import { keys, type Records } from "../state/keys.ts";
import type { Engine } from "./engine.ts";

/** Time to wait while this ledger lacks rows that another box has to lend. */
const patienceMs = 30_000;
const againMs = 100;

interface Parts {
  readonly data: string;
  readonly box: BoxId;
  readonly config: { readonly box: { readonly name: string } };
  readonly version: string;
  readonly engine: Engine;
  readonly books: Books;
  readonly clock: Clock;
  readonly random: Random;
}

/** Into a new file of this machine. */
export const backupsTo =
  ({ engine, config, version, ...parts }: Parts) =>
  (file: string, passphrase?: string): Promise<BackupResult | Refusal> => {
    const { data, box, books, clock } = parts;
    const boxName = config.box.name;
    const made = () => ({ madeAt: clock.now(), box, name: boxName, version });
    const authority = () => authorityOf(data, { ...parts, boxName });
    return backupBox(
      file,
      { ...parts, made, authority, moment: () => momentOf(engine, books, clock) },
      passphrase,
    );
  };

/** Refused where the store is elsewhere. Throws Fault store-unavailable where this box's books stay behind. */
async function momentOf(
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
    const kept = books.file.kept();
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
