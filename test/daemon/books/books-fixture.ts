// Opens a store, its accounting and its ledger in one directory, wired together as in a real box.
import { join } from "node:path";
import { BoxAccounting } from "#accounting.ts";
import { anonymizeActionId, type Books, openBooks } from "#books/index.ts";
import { createExecutor, type EmbeddedStore, followProjection, openEmbeddedStore } from "#cluster/index.ts";
import type { BoxId, CommandId, UserId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { newSalt, systemRandom } from "#runtime/random.ts";
import type { Command, Outcome } from "#state/commands.ts";
import { decideOnKeys } from "#state/decide/on-keys.ts";
import type { Stamp } from "#state/storage/transaction-view.ts";
import { testStart } from "#test/fakes/clock.ts";

export const incarnation = "i-1";
export const firstCommandAt = 1_750_000_000_000;
export const ann = "u-ann" as UserId;
const box = "box" as BoxId;
const by: Actor = { kind: "operator", name: "cli" };

export interface BooksFixture {
  readonly store: EmbeddedStore;
  readonly accounting: BoxAccounting;
  readonly books: Books;
  topUp(id: string, amount: number): Promise<void>;
  close(): Promise<void>;
}

const secrecy = { salt: () => newSalt(systemRandom), namelessAct: anonymizeActionId };

/**
 * Opens the fixture; the user Ann is created on the first opening. `passedMs` returns an offset that is added
 * to the time of commands. With `findsReferences`, decisions find the records that name a thing.
 */
export async function openBooksFixture(
  directory: string,
  passedMs: () => number = () => 0,
  { findsReferences = false } = {},
): Promise<BooksFixture> {
  const store = await openEmbeddedStore({ directory: join(directory, "store") });
  const books = openBooks(join(directory, "books.sqlite"));
  let at = firstCommandAt;
  const keysNaming: NonNullable<Stamp["keysNaming"]> = (named, prefix) =>
    accounting.query({ name: "keys-naming", named, prefix });
  const executor = createExecutor<Command, Outcome, Stamp>({
    store,
    projection: store.projection,
    decide: (command, read, stamp) => decideOnKeys(command, read, { ...stamp, secrecy }, books.findCommand),
    stamp: (order) => ({ at: at++ + passedMs(), box, order, ...(findsReferences && { keysNaming }) }),
  });
  const replica = followProjection({ store, projection: store.projection });
  const accounting: BoxAccounting = new BoxAccounting({
    decide: (command, read) =>
      decideOnKeys(command, read, { at: at + passedMs(), order: 0, box }, books.findCommand),
    now: () => testStart,
    store,
    replica,
    propose: (command) => executor.decided(command),
  });
  const must = async (command: Command): Promise<void> => {
    const outcome = await accounting.execute(command);
    if (isRefusal(outcome)) throw new Error(`${command.name} was refused: ${outcome.refused}`);
  };
  if (accounting.query({ name: "user", id: ann }) === undefined) {
    await must({ name: "init-box", by, box, boxName: "box", incarnation, currency: "EUR" });
    // The display name contains U+2028, which some parsers treat as a line break.
    await must({ name: "add-user", by, user: ann, login: "ann", displayName: "Ann\u2028", limited: true });
  }
  return {
    store,
    accounting,
    books,
    topUp: (id, amount) =>
      must({ name: "top-up", by, id: id as CommandId, user: ann, amount: money(amount), reason: "cash" }),
    close: async () => {
      accounting.close();
      await replica.close();
      books.close();
      await store.close();
    },
  };
}
