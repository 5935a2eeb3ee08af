// Restores a backup by command, in the place of a stopped box's data: read and verified beside it first, then exchanged, and the former
// data is kept.
import { existsSync } from "node:fs";
import { mkdir, readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Accounting } from "../../../accounting.ts";
import { knownAuthority } from "../authority.ts";
import { UnusableBackup } from "../flaw.ts";
import { keyBeside, type RestoredBackup, type RestoreInput } from "../../../domain/backup.ts";
import { defined } from "../../../domain/defined.ts";
import type { BoxId, CommandId } from "../../../domain/ids.ts";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import { keepErased, readErased } from "../../privacy/index.ts";
import { makeDirectory } from "../../../runtime/files.ts";
import { formatDate } from "../../../words/format.ts";
import type { Log } from "../../../runtime/log.ts";
import { besideOf, carryOn, decide, forget, newIn, type RestoreState } from "./exchange.ts";
import type { Decision, RestoreRequest } from "../../../restart-state.ts";
import type { RestoredStore, RestoreEngine } from "./engine.ts";
import { prepare, type PreparedBackup, type PrepareParts } from "./prepare.ts";
import { type Books, openBooks } from "../../../books/index.ts";
import { errorMessage } from "../../../domain/error-message.ts";

export { besideOf, giveUp, settle, type RestoreState } from "./exchange.ts";
export type { PreparedBackup } from "./prepare.ts";
export { UnusableBackup } from "../flaw.ts";

export interface RestoreParts<Store extends RestoredStore> {
  readonly engine: RestoreEngine<Store>;
  readonly newId: () => string;
}

/**
 * Restores a backup into a data directory; the store begins a new incarnation.
 * Throws Fault data-damaged with what is wrong with the backup; data-in-use where a box runs there.
 */
export async function restoreBox<Store extends RestoredStore>(
  file: string,
  data: string,
  parts: RestoreParts<Store>,
  asked: RestoreInput,
): Promise<RestoredBackup | Refusal> {
  await makeDirectory(data);
  const locks = lockBox(data, parts.engine);
  try {
    // A restore that a crash interrupted is finished first: its prepared data is in the same folder.
    await carryOn(data).catch(() => forget(data));
    const known = asked.authority ?? (isInUse(data) ? await knownAuthority(data) : undefined);
    const passphrase = async () => (await drawnKey(file)) ?? asked.passphrase();
    const prepared = await prepareIn(data, { file, ...parts, passphrase, breathe: async () => undefined });
    const { places, box, keys, rows, authority, awaited, lastAt, about } = prepared;
    if (authority !== undefined && known !== undefined && known.toUpperCase() !== authority) {
      await rm(besideOf(data), { recursive: true, force: true });
      return refuse("backup-unusable", { detail: "backup-foreign", authority, known });
    }
    const lost = lostHere(data, prepared);
    const kept = await decide(data, { places, ofAnother: (await boxIn(data, box)) !== box });
    const { is, ...told } = await carryOn(data);
    if (is === "undone") throw new Error("why" in told ? told.why : is);
    // The box repeats these erasures when it starts.
    await keepErased(data, await readErased(dirname(file)));
    return {
      keys,
      rows,
      awaited,
      ...defined({ authority, lastAt }),
      ...(about === undefined ? {} : { madeAt: about.madeAt }),
      ...(lost === 0 ? {} : { lost: { rows: lost, in: kept } }),
    };
  } catch (error) {
    if (error instanceof UnusableBackup && error.flaw === "no-backup")
      return refuse("bad-input", { field: "file", detail: error.flaw });
    if (error instanceof UnusableBackup && ofItsSeal.has(error.flaw))
      return refuse("backup-unusable", { detail: error.flaw });
    throw error;
  } finally {
    for (const lock of locks) lock.release();
  }
}

/** Key beside the backup, where no passphrase was chosen. */
const drawnKey = (file: string): Promise<string | undefined> =>
  readFile(keyBeside(file), "utf8").catch(() => undefined);

/** Not the file's fault. */
const ofItsSeal: ReadonlySet<string> = new Set(["backup-sealed", "backup-passphrase"]);

/** Records a restore in the restored ledger: the one that recorded its request is not in force any more. */
export async function recordRestore(
  accounting: Pick<Accounting, "execute">,
  { id, by, madeAt, rowsLost }: RestoreRequest,
  log: Pick<Log, "warn">,
): Promise<void> {
  const made = madeAt === undefined ? "" : `${formatDate("en", madeAt, "UTC")} UTC`;
  await accounting.execute({ name: "record-restore", id: `restore.${id}` as CommandId, by, made, rowsLost });
  log.warn("a backup was restored", { by: by.name, made, rowsLost });
}

/** Carries out, before a box starts, the restore that it decided in its last run, or finishes one that a crash left. */
export async function restoreStateOf(data: string, decision: Decision | undefined): Promise<RestoreState> {
  try {
    if (decision !== undefined) await decide(data, decision);
  } catch (error) {
    return { is: "undone", why: errorMessage(error) };
  }
  return carryOn(data);
}

/** Against a box that starts, and one that runs. */
function lockBox<Store extends RestoredStore>(
  data: string,
  { lock }: RestoreEngine<Store>,
): { release(): void }[] {
  const start = lock(data);
  try {
    return existsSync(join(data, "store")) ? [start, lock(join(data, "store"))] : [start];
  } catch (error) {
    start.release();
    throw error;
  }
}

type PrepareHere<Store extends RestoredStore> = Omit<PrepareParts<Store>, "into" | "here" | "incarnation"> &
  Pick<RestoreParts<Store>, "newId">;

/** Prepares a backup where {@link decide} expects it; nothing of it stays where it cannot be used. */
export async function prepareIn<Store extends RestoredStore>(
  data: string,
  { newId, ...parts }: PrepareHere<Store>,
): Promise<PreparedBackup> {
  const into = newIn(data);
  await rm(into, { recursive: true, force: true });
  await mkdir(into, { recursive: true, mode: 0o700 });
  const here = { box: await boxIn(data), newId: newId() as BoxId };
  try {
    return await prepare({ ...parts, into, here, incarnation: newId() });
  } catch (error) {
    await rm(besideOf(data), { recursive: true, force: true });
    throw error;
  }
}

/** Box to which the data belongs; where it does not say, it may be `otherwise`. */
async function boxIn(data: string, otherwise?: BoxId): Promise<BoxId | undefined> {
  const text = await readFile(join(data, "box.json"), "utf8").catch(() => "{}");
  try {
    return (JSON.parse(text) as { id?: BoxId }).id ?? otherwise;
  } catch {
    return otherwise;
  }
}

/** A box that was only ever switched on has none to speak of. What cannot be read was something. */
const isInUse = (data: string): boolean =>
  existsSync(fileIn(data)) && read(data, ({ rows }) => rows > 0, true);

/** Rows that are not in the backup; 0 also where the two are not of one history. */
const lostHere = (
  data: string,
  { rows, hash, outbox }: Pick<PreparedBackup, "rows" | "hash" | "outbox">,
): number =>
  read(data, (books) => (books.hashOf(rows) === hash ? Math.max(0, books.rows - rows - outbox.size) : 0), 0);

const fileIn = (data: string): string => join(data, "books.sqlite");

function read<T>(data: string, look: (books: Books) => T, otherwise: T): T {
  let books: Books | undefined;
  try {
    books = openBooks(fileIn(data), { readOnly: true });
    return look(books);
  } catch {
    return otherwise;
  } finally {
    books?.close();
  }
}
