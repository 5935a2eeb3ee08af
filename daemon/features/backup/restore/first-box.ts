// Prepares the state after a cluster's backup is restored. The restoring box runs alone, and the other boxes
// are marked as not yet rejoined (`awaited`). Nobody knows yet what those boxes printed after the backup was
// made. So the credit that was set aside for each of them stays blocked, until that box rejoins with its
// offline journal or is declared dead. A new box takes the post of the one that made the backup when it starts.
import { type BoxRecord, hasVoterData, hasVotingPost } from "#domain/boxes/box.ts";
import type { NightlyBackup } from "#domain/boxes/nightly-backup.ts";
import { fileLayerOf } from "#domain/boxes/stored-settings.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import type { Account } from "#domain/money/account.ts";
import { keys } from "#state/storage/keys.ts";
import { listTextWrites } from "#state/storage/long-records.ts";
import { createRecordReader } from "#state/storage/records.ts";
import type { RestoredStore } from "./engine.ts";

/** Writes per transaction, below the store's limit. */
const writesPerTransaction = 200;

export interface RestoredBox {
  /** The box that this data directory belongs to. */
  readonly box: BoxId | undefined;
  /** The id to use if the backup does not know this box. */
  readonly newId: BoxId;
}

/**
 * Rewrites the records of the cluster's boxes for the restored state, and returns this box's id. Returns
 * undefined for a backup of a standalone box; this box then takes over that box's identity.
 */
export async function resetClusterMembership(
  store: RestoredStore,
  boxes: readonly BoxRecord[],
  { box, newId }: RestoredBox,
  madeBy?: string,
): Promise<BoxId | undefined> {
  if (boxes.every(({ role }) => role === undefined)) return undefined;
  const known = boxes.find(({ id, removed }) => id === box && !removed);
  const own = known?.id ?? newId;
  const record: BoxRecord = {
    id: own,
    name: known?.name ?? "",
    ...defined({ place: known?.place, revoked: known && allSerialsOf(known) }),
    ...defined({ replaces: findReplacedBox(boxes, box, madeBy)?.id }),
  };
  // An observer that restores takes one vote. Otherwise the voter's replacement would make two, of which none may fail.
  const outvoted =
    known && !hasVotingPost(known) && boxes.find((each) => !each.removed && hasVotingPost(each));
  await writeInPortions(store, [
    { key: keys.box(own), value: JSON.stringify(record) },
    // Reset the record of which feature level each box's software supports; each box reports its own again.
    { key: keys.levels, value: "{}" },
    ...(known ? [] : [{ key: keys.epoch(own), value: JSON.stringify({ epoch: 1 }) }]),
    ...boxes
      .filter(({ id, removed }) => id !== own && !removed)
      .map((former) => ({
        key: keys.box(former.id),
        value: JSON.stringify(toAwaitedRecord(former, former !== outvoted)),
      })),
  ]);
  await deleteKeysUnder(store, "/k/ack/", "/k/trimmed", "/q/join/", keys.rollout, "/q/update-report/");
  await deleteKeysUnder(store, "/q/kept-act/", "/k/kept-step/");
  return own;
}

/** A box that has no post in the backup's cluster replaces the backup's maker, whose files it gets. */
export function findReplacedBox(
  boxes: readonly BoxRecord[],
  box: BoxId | undefined,
  madeBy: string | undefined,
): BoxRecord | undefined {
  const members = boxes.filter(({ removed }) => !removed);
  return members.some(({ id }) => id === box) ? undefined : members.find(({ id }) => id === madeBy);
}

/**
 * Builds the record of a box that has yet to rejoin after the restore. Its earlier certificates are revoked.
 */
function toAwaitedRecord(former: BoxRecord, keepsPost: boolean): BoxRecord {
  const { id, name, place, joinedAt, version, terminals, keyPlace } = former;
  return {
    id,
    name,
    role: "observer",
    awaited: true,
    revoked: allSerialsOf(former),
    ...defined({ place, joinedAt, version, terminals, keyPlace }),
    ...(hasVoterData(former) && { wasVoter: true }),
    ...(keepsPost && hasVotingPost(former) ? { lostVote: true } : {}),
  };
}

const allSerialsOf = ({ serials = [], revoked = [] }: BoxRecord): readonly string[] => [
  ...new Set([...serials, ...revoked]),
];

/**
 * Pauses nightly backups after a restore. A restore is often just a rehearsal on a spare box, and that box's
 * nightly clean-up would delete the production box's backups.
 */
export async function pauseNightlyBackups(store: RestoredStore): Promise<void> {
  for (const { key, value } of store.projection.scan(keys.nightlyBackup)) {
    const { running: _running, ...plan } = JSON.parse(value) as NightlyBackup;
    await writeInPortions(store, [{ key, value: JSON.stringify({ ...plan, paused: true }) }]);
  }
}

/** A backup is recorded once it is stored, so its own state does not know of it. */
export const recordOwnBackup = (store: RestoredStore, at: number): Promise<void> =>
  writeInPortions(store, [
    {
      key: keys.lastBackup,
      value: JSON.stringify({ ...createRecordReader(store.projection).get(keys.lastBackup), at }),
    },
  ]);

/** Makes what a box's --config file set its own settings, because the restoring machine may lack that file. */
export async function keepFileSettings(store: RestoredStore): Promise<void> {
  const records = createRecordReader(store.projection);
  for (const { id } of [...records.scan("/q/box/")]) {
    const inFile = records.get(keys.settings(fileLayerOf(id)))?.entries;
    if (!inFile) continue;
    const key = keys.settings(id);
    const kept = Object.entries(inFile).map(([name, { where: _where, ...entry }]) => [name, entry]);
    const entries = { ...records.get(key)?.entries, ...Object.fromEntries(kept) };
    const secrets = {
      ...records.get(keys.settingSecrets(id)),
      ...records.get(keys.settingSecrets(fileLayerOf(id))),
    };
    const texts = listTextWrites(key, JSON.stringify({ entries }), store.projection.get(key)?.value);
    await writeInPortions(store, [
      ...texts.map(([key, value]) => ({ key, value })),
      { key: keys.settingSecrets(id), value: JSON.stringify(secrets) },
    ]);
  }
}

/** Deletes all keys under these prefixes. */
export async function deleteKeysUnder(store: RestoredStore, ...prefixes: readonly string[]): Promise<void> {
  for (const prefix of prefixes)
    await writeInPortions(
      store,
      Array.from(store.projection.scan(prefix), ({ key }) => ({ key, value: undefined })),
    );
}

/**
 * Frees what copier sessions had reserved when the backup was made. Their boxes have ended those slices since, and
 * will not do so again.
 */
export function endCopierSlices(store: Pick<RestoredStore, "projection" | "commit">): Promise<void> {
  const writes: { key: string; value: string }[] = [];
  for (const { key, value } of store.projection.scan("/q/account/")) {
    const { slices, ...account } = JSON.parse(value) as Account;
    if (slices) writes.push({ key, value: JSON.stringify(account) });
  }
  return writeInPortions(store, writes);
}

export async function writeInPortions(
  store: Pick<RestoredStore, "commit">,
  writes: readonly { readonly key: string; readonly value: string | undefined }[],
): Promise<void> {
  for (let at = 0; at < writes.length; at += writesPerTransaction)
    await store.commit({ compares: [], writes: writes.slice(at, at + writesPerTransaction) });
}
