// Writes the demo's history, using a box that opens no network ports and executes commands with past
// timestamps. It decides them with the logic of a real box, so the real box that later starts on this data
// can verify the ledger. The records stay in memory until the end, because parsing and storing them for each
// command takes longer than deciding it.
import { join } from "node:path";
import { anonymizeActionId } from "#books/index.ts";
import { openEmbeddedStore, storeLimits } from "#cluster/index.ts";
import type { BoxId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { openSecrets, type Secrets } from "#runtime/crypto/secrets.ts";
import { makeDirectory } from "#runtime/files.ts";
import { newSalt, type Random, uuidv7 } from "#runtime/random.ts";
import type { Command, CommandName, Outcome } from "#state/commands.ts";
import { decide } from "#state/decide/index.ts";
import { View } from "#state/storage/transaction-view.ts";

type SuccessfulOutcome<N extends CommandName> = Exclude<Outcome<N>, { readonly refused: unknown }>;

export interface PastBox {
  readonly box: BoxId;
  readonly secrets: Pick<Secrets, "cardIndex" | "codeIndex" | "hashSecret">;
  /** Executes a command at a past time. */
  executeAt<N extends CommandName>(at: number, command: Command<N>): Outcome<N>;
  /** Executes a command at a past time, and throws if it is refused. */
  must<N extends CommandName>(at: number, command: Command<N>): SuccessfulOutcome<N>;
  /** Writes the records and the ledger's rows to the store of the data directory. */
  save(): Promise<void>;
}

/** A box deletes idempotency records after a day, and the demo never retries a past command. */
const idempotencyPrefix = "/k/receipt/";

/**
 * Creates a box in a new data directory that runs commands at past times, to invent the demo's history. That
 * history starts at `startedAt`.
 */
export async function openPastBox(
  data: string,
  startedAt: number,
  { clock, random }: { clock: Clock; random: Random },
): Promise<PastBox> {
  const secrets = await openSecrets({ directory: join(data, "secrets"), random, clock });
  const box = uuidv7(startedAt, random) as BoxId;
  const secrecy = { salt: () => newSalt(random), namelessAct: anonymizeActionId };
  // A map keeps the order of insertion, so the ledger's rows are saved in the order of their decisions.
  const records = new Map<string, unknown>();
  const read = (key: string) => {
    const value = records.get(key);
    return { value, revision: value === undefined ? 0 : 1 };
  };
  let order = 0;
  const executeAt = <N extends CommandName>(at: number, command: Command<N>): Outcome<N> => {
    const stamp = { at: Math.floor(at), box, order: order++, secrecy };
    const view = new View(read, stamp);
    const outcome = decide(command, view);
    if (isRefusal(outcome)) return outcome;
    for (const [key, value] of view.writes)
      if (value === undefined) records.delete(key);
      else records.set(key, value);
    return outcome;
  };
  const must = <N extends CommandName>(at: number, command: Command<N>): SuccessfulOutcome<N> => {
    const outcome = executeAt(at, command);
    if (isRefusal(outcome)) throw new Error(`the past refused ${command.name}: ${JSON.stringify(outcome)}`);
    return outcome as SuccessfulOutcome<N>;
  };
  return { box, secrets, executeAt, must, save: () => saveRecords(join(data, "store"), records) };
}

async function saveRecords(directory: string, records: ReadonlyMap<string, unknown>): Promise<void> {
  await makeDirectory(directory);
  const store = await openEmbeddedStore({ directory, failed: () => undefined });
  const writes = [...records]
    .filter(([key]) => !key.startsWith(idempotencyPrefix))
    .map(([key, value]) => ({ key, value: JSON.stringify(value) }));
  const commits: Promise<unknown>[] = [];
  for (let first = 0; first < writes.length; first += storeLimits.operations)
    commits.push(store.commit({ compares: [], writes: writes.slice(first, first + storeLimits.operations) }));
  await Promise.all(commits).finally(() => store.close());
}
