// Reads a backup into a directory of its own, and verifies it whole there: everything that a restore exchanges.
import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type BackupHead, isIdentity } from "../backup-file.ts";
import { unseal } from "../seal.ts";
import { type Books, inAccountOrder, openBooks } from "../../../books/index.ts";
import type { BoxRecord } from "../../../domain/box.ts";
import { defined } from "../../../domain/defined.ts";
import { isHeld, type Job } from "../../../domain/job.ts";
import type { BoxId, JobId } from "../../../domain/ids.ts";
import type { Row } from "../../../domain/ledger.ts";
import { isAdministrator, type User } from "../../../domain/user.ts";
import { isFault } from "../../../runtime/faults.ts";
import { replaceFile, syncDirectory } from "../../../runtime/files.ts";
import { TitleSeal } from "../../../runtime/title-seal.ts";
import type { Account } from "../../../domain/account.ts";
import type { Meta, OutboxRow } from "../../../state/keys.ts";
import { levelOf, ownLevel, saltedFrom } from "../../../state/levels.ts";
import { beginAfresh, forget, pauseNightlyBackups, type RestoredBox } from "./first-box.ts";
import type { RestoredStore, RestoreEngine } from "./engine.ts";
import { BackupReader } from "./reader.ts";

/** Contents of a backup. */
export interface PreparedBackup {
  /** Below the data directory: what it puts there. */
  readonly places: readonly string[];
  /** Absent in an older backup, as `authority`: the fingerprint of its signer. */
  readonly about?: BackupHead;
  readonly authority?: string;
  readonly box: BoxId;
  readonly boxName: string;
  /** Names of the other boxes of its cluster. */
  readonly awaited: readonly string[];
  readonly currency: string;
  readonly keys: number;
  /** Number of rows in the ledger, and the hash of the last. */
  readonly rows: number;
  readonly hash?: string;
  /** Rows on their way to the ledger. */
  readonly outbox: ReadonlySet<string>;
  /** Time of the last row, ms since 1970. */
  readonly lastAt?: number;
  /** People who are present. */
  readonly users: number;
  /** An administrator could sign in to its console. */
  readonly hasAdministrator: boolean;
  readonly held: ReadonlySet<JobId>;
  /** Sum of the balances of people, in ten-thousandths of `currency`. */
  readonly credit: number;
}

export interface PrepareParts<Store extends RestoredStore> {
  readonly file: string;
  /** Asks for the passphrase, where the backup is sealed. */
  readonly passphrase: () => Promise<string | undefined>;
  /** An empty directory beside the data. */
  readonly into: string;
  /** Incarnation of the new store, so that its revisions are not taken for the old one's. */
  readonly incarnation: string;
  readonly engine: RestoreEngine<Store>;
  readonly here: RestoredBox;
  /** Lets others work. */
  readonly breathe: () => Promise<void>;
}

const rowsAtOnce = 1_000;

/** Reads identity, state and ledger of a backup into `into`, and verifies them. Throws {@link UnusableBackup}, Fault disk-full. */
export async function prepare<Store extends RestoredStore>(
  parts: PrepareParts<Store>,
): Promise<PreparedBackup> {
  const backup = new BackupReader(parts.file, await unseal(parts.file, parts.passphrase));
  try {
    await backup.begin();
    const names = await readIdentity(backup, parts.into);
    const { about } = backup;
    const { lastAt: ofState, waiting, level, ...state } = await readState(backup, parts);
    const { lastAt: ofBooks, ...books } = await readBooks(backup, parts, {
      waiting,
      salts: level >= saltedFrom,
    });
    await syncDirectory(join(parts.into, "store"));
    await syncDirectory(parts.into);
    const lastAt = Math.max(ofState, ofBooks);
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
    if (!isIdentity(name)) throw backup.damaged(`“${name}” is nothing a box is known by`);
    await mkdir(dirname(join(into, name)), { recursive: true, mode: 0o700 });
    await replaceFile(join(into, name), Buffer.from(base64, "base64"));
    names.push(name);
  }
  if (names.length === 0) throw backup.damaged("the box's identity is not in it");
  return names;
}

async function readState<Store extends RestoredStore>(backup: BackupReader, parts: PrepareParts<Store>) {
  const { into, incarnation, engine, breathe, here } = parts;
  const store = await engine.create(join(into, "store"));
  try {
    const { keys } = await engine.load(store, backup.section("state"));
    const text = (await store.get("/q/meta"))?.value;
    if (text === undefined) throw backup.damaged("the state has no head");
    const meta = JSON.parse(text) as Meta;
    if (levelOf(meta) > ownLevel)
      throw backup.flawed(
        "backup-newer",
        `a newer version of Quoin wrote its state (level ${levelOf(meta)}; this one knows ${ownLevel})`,
      );
    await store.commit({
      compares: [],
      writes: [{ key: "/q/meta", value: JSON.stringify({ ...meta, incarnation }) }],
    });
    // A browser that was signed out since, with a lost telephone, must not be signed in again: all users sign in anew.
    await forget(store, "/q/session/");
    await pauseNightlyBackups(store);
    const boxes = [...recordsOf<BoxRecord>(store, "/q/box/")];
    const [first] = boxes;
    if (first === undefined) throw backup.damaged("no box stands in its state");
    const box = await beginAfresh(store, boxes, here);
    if (box !== undefined) await replaceFile(join(into, "box.json"), JSON.stringify({ id: box }));
    const titles = new TitleSeal(into);
    const waiting = Array.from(
      store.projection.scan("/k/row/"),
      ({ value }) => JSON.parse(titles.openIn(value)) as OutboxRow,
    );
    return {
      ...(await peopleIn(store, breathe)),
      keys,
      box: box ?? first.id,
      boxName: first.name,
      awaited: boxes
        .filter(({ id, role, removed }) => id !== box && role !== undefined && !removed)
        .map(({ name }) => name),
      currency: meta.currency,
      held: new Set(
        Array.from(recordsOf<Job>(store, "/q/job/"))
          .filter(isHeld)
          .map(({ id }) => id),
      ),
      outbox: new Set<string>(waiting.map(({ id }) => id)),
      waiting,
      level: levelOf(meta),
      lastAt: waiting.reduce((last, { at }) => Math.max(last, at), 0),
    };
  } finally {
    await store.close();
  }
}

async function peopleIn(store: RestoredStore, breathe: () => Promise<void>) {
  let users = 0;
  let credit = 0;
  let hasAdministrator = false;
  let seen = 0;
  for (const user of recordsOf<User>(store, "/q/user/")) {
    if (++seen % rowsAtOnce === 0) await breathe();
    if (user.closed) continue;
    users++;
    hasAdministrator ||= isAdministrator(user) && user.password !== undefined;
  }
  for (const { balance } of recordsOf<Account>(store, "/q/account/user.")) {
    if (++seen % rowsAtOnce === 0) await breathe();
    credit += balance;
  }
  return { users, credit, hasAdministrator };
}

function* recordsOf<T>({ projection }: RestoredStore, prefix: string): Generator<T> {
  for (const { value } of projection.scan(prefix)) yield JSON.parse(value) as T;
}

interface RestoredRows {
  /** Rows on their way to the ledger: they go into it now, for the restored store has lost their order. */
  readonly waiting: readonly OutboxRow[];
  /** Rows from before salts get one: from then on names can be deleted from them, too. */
  readonly salts: boolean;
}

async function readBooks<Store extends RestoredStore>(
  backup: BackupReader,
  { into, incarnation, breathe }: PrepareParts<Store>,
  { waiting, salts }: RestoredRows,
) {
  const books = openBooks(join(into, "books.sqlite"), { salts });
  try {
    let lastAt = 0;
    let end: string | undefined;
    const rows: Row[] = [];
    const append = async (): Promise<void> => {
      books.file.append(rows.splice(0), { incarnation, revision: 0 });
      await breathe();
    };
    for await (const line of backup.section("books")) {
      const { seq: _seq, hash, ...row } = JSON.parse(line);
      end = hash;
      rows.push(row as Row);
      lastAt = Math.max(lastAt, row.at);
      if (rows.length >= rowsAtOnce) await append();
    }
    await append();
    await backup.end(books.rows);
    await verified(backup, books, breathe);
    const { rows: inAll } = books;
    rows.push(...inAccountOrder(waiting));
    await append();
    return { rows: inAll, lastAt, ...defined({ hash: end }) };
  } finally {
    books.close();
  }
}

async function verified(backup: BackupReader, books: Books, breathe: () => Promise<void>): Promise<void> {
  const { verdict } = await books.verifyGently(breathe);
  if (!verdict.ok) throw backup.damaged(verdict.sentence);
}
