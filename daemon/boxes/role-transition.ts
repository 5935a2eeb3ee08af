// Steps of a start after a change of role: each may be repeated until it is done, and until then the old data counts.
import { existsSync } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { join } from "node:path";
import {
  type KeyValue,
  moveToEtcd,
  openEmbeddedStore,
  type RunningVoter,
  type StateStore,
} from "../../cluster/index.ts";
import { inAccountOrder, openBooks } from "../books/index.ts";
import type { BoxId } from "../domain/ids.ts";
import type { Row } from "../domain/ledger.ts";
import { isRefusal } from "../domain/refusal.ts";
import type { Command } from "../state/commands.ts";
import { keys, type OutboxRow } from "../state/keys.ts";
import type { Clock } from "../runtime/clock.ts";
import { Fault } from "../runtime/faults.ts";
import type { Log } from "../runtime/log.ts";
import { TitleSeal } from "../runtime/title-seal.ts";
import type { Decide } from "./engine.ts";
import { leavePlace, type StoredRole, readRole, removeOwnStore, standAlone, writeRole } from "./box-role.ts";

/** The store that this box is to keep as a voter, and what keeps it running. */
export type VoterStore = Pick<RunningVoter, "close"> & { readonly store: StateStore };

export interface StepParts {
  readonly data: string;
  readonly decide: Decide;
  /** Resolves once it answers. */
  readonly serve: (place: StoredRole) => Promise<VoterStore>;
  readonly clock: Pick<Clock, "now">;
  readonly log: Log;
}

/** Carries out the pending step of a change of role, and answers the role then; undefined: the box works alone. */
export async function completeTransition(parts: StepParts): Promise<StoredRole | undefined> {
  const place = await readRole(parts.data);
  if (!place) return undefined;
  switch (place.step) {
    case undefined:
    case "vote":
      return tidied(parts.data, place);
    case "found":
      return found(parts, place);
    case "join":
      return joined(parts, place);
    case "observe":
      return observes(parts, place);
    case "return":
      // The old copy names voters that are gone.
      await rm(join(parts.data, "projection"), { recursive: true, force: true });
      return observes(parts, place);
    case "alone":
      return alone(parts, place);
    case "leave":
      return left(parts);
    default:
      return place.step satisfies never;
  }
}

/** The own store of a box that is one of several would be a second truth. */
async function tidied(data: string, place: StoredRole): Promise<StoredRole> {
  if (existsSync(join(data, "store"))) await removeOwnStore(data);
  return place;
}

/** Stores the role without its step: the change holds from then on, whatever fails after it. */
async function done(
  { data }: StepParts,
  { step: _step, incarnation: _incarnation, by: _by, ...place }: StoredRole,
): Promise<StoredRole> {
  await writeRole(data, place);
  return tidied(data, place);
}

/** Founds a cluster. If the move fails the box works alone as before: only the copy was touched. */
async function found(parts: StepParts, place: StoredRole): Promise<StoredRole | undefined> {
  const { data, log } = parts;
  try {
    await move(parts, place);
  } catch (error) {
    log.error("no cluster was begun, and the box works alone as before", { error });
    await standAlone(data);
    return undefined;
  }
  return done(parts, place);
}

async function move({ data, serve, log }: StepParts, place: StoredRole): Promise<void> {
  const { incarnation = "" } = place;
  await rm(join(data, "etcd"), { recursive: true, force: true });
  const voter = await serve(place);
  try {
    const store = await openEmbeddedStore({ directory: join(data, "store") });
    try {
      const moved = await moveToEtcd({ from: store, to: voter.store, incarnation });
      log.info("the store moved to etcd", { keys: moved.keys, digest: moved.digest });
      // This ledger holds every row that has left the outbox, and from now on those that wait: the copy has lost their order.
      const titles = new TitleSeal(data);
      const waiting = Array.from(
        store.projection.scan("/k/row/"),
        ({ value }) => JSON.parse(titles.openIn(value)) as OutboxRow,
      );
      ofNewLife(data, incarnation, { revision: 0, rows: inAccountOrder(waiting) });
    } finally {
      await store.close();
    }
  } finally {
    await voter.close();
  }
}

/** Joins a cluster. The former data was checked before: no money was moved here. */
async function joined(parts: StepParts, place: StoredRole): Promise<StoredRole> {
  const { data } = parts;
  for (const name of [
    "store",
    "books.sqlite",
    "books.sqlite-wal",
    "books.sqlite-shm",
    "projection",
    "etcd",
    "journal",
  ])
    await rm(join(data, name), { recursive: true, force: true });
  return done(parts, place);
}

/**
 * Makes an observer of a voter. If the life of the state in which it voted is over, its ledger may hold rows that the cluster lacks: it is
 * kept beside, and a new one begins.
 */
async function observes(parts: StepParts, place: StoredRole): Promise<StoredRole> {
  const { data, log } = parts;
  const books = join(data, "books.sqlite");
  if (place.incarnation !== undefined && existsSync(books)) {
    openBooks(books).close(); // whole in one file
    await rename(books, join(data, "books-before.sqlite"));
    log.warn("the ledger went on without this box, which is an observer from now on", {
      books: "books-before.sqlite",
    });
  }
  // Its copy of the keys stays: it says where the others are.
  for (const name of ["etcd", "cluster/ca.key"]) await rm(join(data, name), { recursive: true, force: true });
  return done(parts, place);
}

/** Empties the box: its identity is removed for ever, and it returns as a new one. Its role is removed last, or half of it would stay. */
async function left({ data }: StepParts): Promise<undefined> {
  const books = ["books.sqlite", "books.sqlite-wal", "books.sqlite-shm", "books-before.sqlite"];
  for (const name of [...books, "box.json", "spool", "journal", "projection", "etcd"])
    await rm(join(data, name), { recursive: true, force: true });
  await leavePlace(data);
}

/** Goes on alone with the data that is here; a new life of the state says so to every box that remembers a revision of the old one. */
async function alone(parts: StepParts, place: StoredRole): Promise<StoredRole> {
  const { data, log } = parts;
  const { node, incarnation = "", by = { kind: "box", name: node } } = place;
  const voter = await parts.serve(place);
  try {
    if (!(await voter.store.get(keys.meta)))
      throw new Fault("data-damaged", "the etcd of this box holds no ledger", { retry: "never" });
    const { items } = await voter.store.range("/q/box/");
    const others = items.map(({ key }) => key.slice("/q/box/".length) as BoxId).filter((box) => box !== node);
    await decideHere(parts, voter.store, {
      name: "recover-cluster",
      by,
      box: node as BoxId,
      others,
      incarnation,
    });
    log.warn("this box goes on alone", { incarnation, by: by.name });
    // etcd's revisions go on: what these books had of them they have.
    ofNewLife(data, incarnation);
    // The copy of the old life is read anew before anything is decided.
    await rm(join(data, "projection"), { recursive: true, force: true });
  } finally {
    await voter.close();
  }
  return done(parts, { ...place, boxes: [] });
}

/** Decides while there is no copy of the keys yet, and no other voter: the keys it reads are fetched until it has all. */
async function decideHere(
  { decide, clock }: StepParts,
  store: Pick<StateStore, "get" | "commit">,
  command: Command,
): Promise<void> {
  const known = new Map<string, KeyValue | undefined>();
  for (;;) {
    const missing = new Set<string>();
    const read = (key: string): KeyValue | undefined => {
      if (!known.has(key)) missing.add(key);
      return known.get(key);
    };
    const { outcome, reads, writes } = decide(command, read, {
      at: clock.now(),
      box: (command as { box: BoxId }).box,
      order: 0,
    });
    for (const key of missing) known.set(key, await store.get(key));
    if (missing.size > 0) continue;
    if (isRefusal(outcome))
      throw new Fault("data-damaged", `the ledger does not let this box go on: ${outcome.refused}`, {
        retry: "never",
      });
    const compares = Array.from(reads, ([key, revision]) => ({ key, revision }));
    await store.commit({ compares, writes: Array.from(writes, ([key, value]) => ({ key, value })) });
    return;
  }
}

/** `revision` absent: as far as they were in the life before. */
function ofNewLife(
  data: string,
  incarnation: string,
  { revision, rows = [] }: { readonly revision?: number; readonly rows?: readonly Row[] } = {},
): void {
  const books = openBooks(join(data, "books.sqlite"));
  try {
    books.file.append(rows, { incarnation, revision: revision ?? books.file.readCopyPosition()?.revision ?? 0 });
  } finally {
    books.close();
  }
}
