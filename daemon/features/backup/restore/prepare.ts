// Unpacks a backup into a separate directory and fully verifies it there, ready to be swapped in.
import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type Books, openBooks, sortInAccountOrder } from "#books/index.ts";
import type { RestoredBackup } from "#domain/boxes/backup.ts";
import type { BoxRecord } from "#domain/boxes/box.ts";
import { withDistinctNames } from "#domain/boxes/box-names.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId, JobId } from "#domain/ids.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import type { Account } from "#domain/money/account.ts";
import type { Row } from "#domain/money/ledger.ts";
import { isAdministrator, type User } from "#domain/people/user.ts";
import { TitleCipher } from "#runtime/crypto/title-cipher.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { isFault } from "#runtime/faults.ts";
import { replaceFile, syncDirectory } from "#runtime/files.ts";
import { featureLevelOf, ownFeatureLevel } from "#state/feature-levels.ts";
import type { Meta, OutboxRow } from "#state/storage/keys.ts";
import { decryptBackup } from "../backup-encryption.ts";
import { type BackupHead, isIdentityFile } from "../backup-file.ts";
import type { RestoredStore, RestoreEngine } from "./engine.ts";
import {
  deleteKeysUnder,
  endCopierSlices,
  findReplacedBox,
  keepFileSettings,
  pauseNightlyBackups,
  type RestoredBox,
  recordOwnBackup,
  resetClusterMembership,
} from "./first-box.ts";
import { BackupReader } from "./reader.ts";

/** A summary of an unpacked backup. */
export interface PreparedBackup
  extends Pick<RestoredBackup, "keys" | "rows" | "authority" | "awaited" | "replaces" | "lastAt"> {
  /** The paths that it replaces, relative to the data directory. */
  readonly places: readonly string[];
  /** The backup's header. Absent in an older backup. */
  readonly about?: BackupHead;
  readonly box: BoxId;
  readonly boxName: string;
  readonly currency: string;
  /** The number and hash that the last row had in the ledger of the box that made the backup. */
  readonly last?: { readonly seq: number; readonly hash: string };
  /**
   * The ids of the ledger rows that were still waiting in the store to be copied to the ledger when the
   * backup was made.
   */
  readonly outbox: ReadonlySet<string>;
  /** The number of users who are not closed. */
  readonly users: number;
  /** Whether an administrator could sign in to the console after the restore. */
  readonly hasAdministrator: boolean;
  readonly held: ReadonlySet<JobId>;
  /** The sum of all users' balances, in ten-thousandths of `currency`. */
  readonly credit: number;
}

export interface PrepareParts<Store extends RestoredStore> {
  readonly file: string;
  /** Prompts for the passphrase, if the backup is encrypted. */
  readonly passphrase: () => Promise<string | undefined>;
  /** The empty directory to unpack into. */
  readonly into: string;
  /** A new id for the restored store, so that its revisions are not confused with the old store's. */
  readonly incarnation: string;
  readonly engine: RestoreEngine<Store>;
  readonly here: RestoredBox;
}

const batchSize = 1_000;

/**
 * Unpacks a backup into the directory `into` and verifies its contents: the box's identity files, the state
 * and the ledger. Throws {@link UnusableBackup} or a disk-full Fault.
 */
export async function unpackBackup<Store extends RestoredStore>(
  parts: PrepareParts<Store>,
): Promise<PreparedBackup> {
  const backup = new BackupReader(parts.file, await decryptBackup(parts.file, parts.passphrase));
  try {
    await backup.begin();
    const names = await readIdentity(backup, parts.into);
    const { about } = backup;
    const { lastAt: lastInState, waiting, ...state } = await readState(backup, parts);
    const { lastAt: lastInLedger, ...books } = await readBooks(backup, parts, waiting);
    await syncDirectory(join(parts.into, "store"));
    await syncDirectory(parts.into);
    const lastAt = Math.max(lastInState, lastInLedger);
    return {
      ...state,
      ...books,
      places: ["store", "books.sqlite", ...names],
      ...defined({ about, authority: backup.authority }),
      ...(lastAt > 0 ? { lastAt } : {}),
    };
  } catch (error) {
    const full = (error as NodeJS.ErrnoException).code === "ENOSPC" || isFault(error, "disk-full");
    throw full ? error : await backup.explainError(error);
  } finally {
    await backup.close();
  }
}

async function readIdentity(backup: BackupReader, into: string): Promise<string[]> {
  const names: string[] = [];
  for await (const line of backup.section("identity")) {
    const { name, base64 } = JSON.parse(line) as { name: string; base64: string };
    if (!isIdentityFile(name)) throw backup.damaged(`“${name}” is nothing a box is known by`);
    await mkdir(dirname(join(into, name)), { recursive: true, mode: 0o700 });
    await replaceFile(join(into, name), Buffer.from(base64, "base64"));
    names.push(name);
  }
  if (names.length === 0) throw backup.damaged("the box's identity is not in it");
  return names;
}

async function readState<Store extends RestoredStore>(backup: BackupReader, parts: PrepareParts<Store>) {
  const { into, incarnation, engine, here } = parts;
  const store = await engine.create(join(into, "store"));
  try {
    const { keys, revision } = await engine.load(store, backup.section("state"));
    const text = (await store.get("/q/meta"))?.value;
    if (text === undefined) throw backup.damaged("the state has no head");
    const meta = JSON.parse(text) as Meta;
    if (featureLevelOf(meta) > ownFeatureLevel)
      throw backup.flawed(
        "backup-newer",
        `a newer version of Quoin wrote its state (level ${featureLevelOf(meta)}; this one knows ${ownFeatureLevel})`,
      );
    const credentialsUpTo = { ...meta.credentialsUpTo, [meta.incarnation]: revision };
    await store.commit({
      compares: [],
      writes: [{ key: "/q/meta", value: JSON.stringify({ ...meta, incarnation, credentialsUpTo }) }],
    });
    // Delete all browser sessions, so that one revoked after the backup (a lost phone, say) is not revived.
    // A takeover loses none, and its administrator may not get in again until a lost secret is entered.
    if (!backup.about?.isTakeover) await deleteKeysUnder(store, "/q/session/");
    // A takeover's state is the present, in which a slice may cover copies that are not booked yet.
    if (!backup.about?.isTakeover) await endCopierSlices(store);
    await pauseNightlyBackups(store);
    await keepFileSettings(store);
    if (backup.about && !backup.about.isTakeover) await recordOwnBackup(store, backup.about.madeAt);
    const identity = await chooseIdentity(backup, store, { into, here });
    const titles = new TitleCipher(into);
    const waiting = Array.from(
      store.projection.scan("/k/row/"),
      ({ value }) => JSON.parse(titles.openIn(value)) as OutboxRow,
    );
    return {
      ...(await summarizeUsers(store)),
      keys,
      ...identity,
      currency: meta.currency,
      held: new Set(
        Array.from(recordsOf<Job>(store, "/q/job/"))
          .filter(isHeld)
          .map(({ id }) => id),
      ),
      outbox: new Set<string>(waiting.map(({ id }) => id)),
      waiting,
      lastAt: waiting.reduce((last, { at }) => Math.max(last, at), 0),
    };
  } finally {
    await store.close();
  }
}

async function chooseIdentity(
  backup: BackupReader,
  store: RestoredStore,
  { into, here }: Pick<PrepareParts<RestoredStore>, "into" | "here">,
): Promise<Pick<PreparedBackup, "box" | "boxName" | "awaited" | "replaces">> {
  const boxes = [...recordsOf<BoxRecord>(store, "/q/box/")];
  const [first] = boxes;
  if (first === undefined) throw backup.damaged("no box stands in its state");
  const box = await resetClusterMembership(store, boxes, here, backup.about?.box);
  if (box === undefined) return { box: first.id, boxName: first.name, awaited: [] };
  await replaceFile(join(into, "box.json"), JSON.stringify({ id: box }));
  const named = withDistinctNames(boxes);
  const replaced = findReplacedBox(named, here.box, backup.about?.box);
  const others = named.filter(({ id, removed }) => id !== box && id !== replaced?.id && !removed);
  return {
    box,
    boxName: first.name,
    awaited: others.map(({ name }) => name),
    ...defined({ replaces: replaced?.name }),
  };
}

async function summarizeUsers(store: RestoredStore) {
  let users = 0;
  let credit = 0;
  let hasAdministrator = false;
  let scanned = 0;
  for (const user of recordsOf<User>(store, "/q/user/")) {
    if (++scanned % batchSize === 0) await yieldToEventLoop();
    if (user.closed) continue;
    users++;
    hasAdministrator ||= isAdministrator(user) && user.password !== undefined;
  }
  for (const { balance } of recordsOf<Account>(store, "/q/account/user.")) {
    if (++scanned % batchSize === 0) await yieldToEventLoop();
    credit += balance;
  }
  return { users, credit, hasAdministrator };
}

function* recordsOf<T>({ projection }: RestoredStore, prefix: string): Generator<T> {
  for (const { value } of projection.scan(prefix)) yield JSON.parse(value) as T;
}

/**
 * `waiting` are the ledger rows that were still in the store's outbox when the backup was made. They are written
 * to the ledger now, because the restored store no longer knows the order in which they were committed.
 */
async function readBooks<Store extends RestoredStore>(
  backup: BackupReader,
  { into, incarnation }: PrepareParts<Store>,
  waiting: readonly OutboxRow[],
) {
  // Old rows that lack a salt get one, so that names can be erased from those too.
  const books = openBooks(join(into, "books.sqlite"), { salts: true });
  try {
    let lastAt = 0;
    let last: PreparedBackup["last"];
    const rows: Row[] = [];
    const append = async (): Promise<void> => {
      books.file.append(rows.splice(0), { incarnation, revision: 0 });
      await yieldToEventLoop();
    };
    for await (const line of backup.section("books")) {
      const { seq, hash, ...row } = JSON.parse(line);
      if (hash) last = { seq, hash };
      rows.push(row as Row);
      lastAt = Math.max(lastAt, row.at);
      if (rows.length >= batchSize) await append();
    }
    await append();
    await backup.end(books.rows);
    await verifyLedger(backup, books);
    const { rows: rowCount } = books;
    rows.push(...sortInAccountOrder(waiting));
    await append();
    return { rows: rowCount, lastAt, ...defined({ last }) };
  } finally {
    books.close();
  }
}

async function verifyLedger(backup: BackupReader, books: Books): Promise<void> {
  const { verdict } = await books.verifyGently(yieldToEventLoop);
  if (!verdict.ok) throw backup.damaged(verdict.sentence);
}
