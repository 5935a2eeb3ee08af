// Prepares the state of a restored cluster: the box that restores it works alone, and the others are awaited. Credit set aside for them
// stays so until each is back with its journal, or is declared gone: its work since the backup is not known here.
import type { BoxRecord } from "../../../domain/box.ts";
import { defined } from "../../../domain/defined.ts";
import type { BoxId } from "../../../domain/ids.ts";
import type { NightlyBackup } from "../../../domain/nightly-backup.ts";
import { keys } from "../../../state/keys.ts";
import type { RestoredStore } from "./engine.ts";

/** Writes of one transaction; below the store's limit. */
const writesAtOnce = 200;

export interface RestoredBox {
  /** Box to which this data directory belongs. */
  readonly box: BoxId | undefined;
  /** Id for a box that the backup does not know. */
  readonly newId: BoxId;
}

/**
 * Begins the next life of the state, and answers this box's id. `undefined`: the backup is of a box that worked alone, and this is that
 * one.
 */
export async function beginAfresh(
  store: RestoredStore,
  boxes: readonly BoxRecord[],
  { box, newId }: RestoredBox,
): Promise<BoxId | undefined> {
  if (boxes.every(({ role }) => role === undefined)) return undefined;
  const known = boxes.find(({ id, removed }) => id === box && !removed);
  const own = known?.id ?? newId;
  const record: BoxRecord = {
    id: own,
    name: known?.name ?? "",
    ...(known ? { revoked: shownBy(known) } : {}),
  };
  await write(store, [
    { key: keys.box(own), value: JSON.stringify(record) },
    // Each box is counted when it says what it can do.
    { key: keys.levels, value: "{}" },
    ...(known ? [] : [{ key: keys.epoch(own), value: JSON.stringify({ epoch: 1 }) }]),
    ...boxes
      .filter(({ id, removed }) => id !== own && !removed)
      .map((former) => ({ key: keys.box(former.id), value: JSON.stringify(awaited(former)) })),
  ]);
  await forget(store, "/k/ack/", "/k/trimmed", "/q/join/");
  return own;
}

/** Record of an awaited box: its certificates from before are not valid any more. */
function awaited(former: BoxRecord): BoxRecord {
  const { id, name, joinedAt, version } = former;
  return {
    id,
    name,
    role: "observer",
    awaited: true,
    revoked: shownBy(former),
    ...defined({ joinedAt, version }),
  };
}

const shownBy = ({ serials = [], revoked = [] }: BoxRecord): readonly string[] => [
  ...new Set([...serials, ...revoked]),
];

/** Pauses the plan of the restored box, which is often a rehearsal: it would delete the backups of the box in use. */
export async function pauseNightlyBackups(store: RestoredStore): Promise<void> {
  for (const { key, value } of store.projection.scan(keys.nightlyBackup)) {
    const { running: _running, ...plan } = JSON.parse(value) as NightlyBackup;
    await write(store, [{ key, value: JSON.stringify({ ...plan, paused: true }) }]);
  }
}

/** Deletes all keys under these prefixes. */
export async function forget(store: RestoredStore, ...prefixes: readonly string[]): Promise<void> {
  for (const prefix of prefixes)
    await write(
      store,
      Array.from(store.projection.scan(prefix), ({ key }) => ({ key, value: undefined })),
    );
}

async function write(
  store: RestoredStore,
  writes: readonly { readonly key: string; readonly value: string | undefined }[],
): Promise<void> {
  for (let at = 0; at < writes.length; at += writesAtOnce)
    await store.commit({ compares: [], writes: writes.slice(at, at + writesAtOnce) });
}
