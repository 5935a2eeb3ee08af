// Opens the ledger in a box's data directory, and puts a repaired copy in the place of a damaged one.
import { existsSync } from "node:fs";
import { readdir, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { hourMs, minuteMs } from "#domain/time-units.ts";
import { Fault, isFault, isLastingDamage } from "#runtime/faults.ts";
import { ignoreMissing, makeDirectory, syncDirectory } from "#runtime/files.ts";
import { type Books, openBooks } from "./index.ts";
import { NewerLedger } from "./schema.ts";

/** A copy is renamed once it is verified, and becomes the ledger at the next start. */
export const ledgerCopyFiles = { unverified: "books-copy.sqlite", verified: "books-mended.sqlite" } as const;

const quarantinePrefix = "quarantine-books-";

/** The main file comes last: a log that stayed behind would be applied to the next file of that name. */
export const withLogFiles = (file: string): string[] => [`${file}-wal`, `${file}-shm`, file];

export async function removeUnverifiedCopy(data: string): Promise<void> {
  for (const name of withLogFiles(ledgerCopyFiles.unverified)) await rm(join(data, name), { force: true });
}

/** Lists the folders into which damaged ledgers were moved. */
export const listQuarantinedLedgers = async (data: string): Promise<string[]> =>
  (await readdir(data)).filter((name) => name.startsWith(quarantinePrefix));

/**
 * Opens for reading the longest ledger of this store that was set aside, if it has more rows than the one in use.
 * One damaged row can stop a start, and that file may be the only one with the newest rows.
 */
export async function openLongerLedger(
  data: string,
  inUse: Pick<Books, "rows">,
  incarnation: string,
): Promise<Books | undefined> {
  let longest: Books | undefined;
  for (const folder of await listQuarantinedLedgers(data)) {
    let books: Books | undefined;
    try {
      books = openBooks(join(data, folder, "books.sqlite"), { readOnly: true, opensDamaged: true, data });
      if (books.rows > (longest ?? inUse).rows && books.file.readCopyPosition()?.incarnation === incarnation)
        [longest, books] = [books, longest];
    } catch (error) {
      if (!isFault(error)) throw error;
    } finally {
      books?.close();
    }
  }
  return longest;
}

export interface OpenedLedger {
  readonly books: Books;
  /** Says what became of the former file, if the ledger had to begin empty. */
  readonly loss?: string;
  /** How many ledgers have been set aside so far, if this start follows a repair. Otherwise 0. */
  readonly repairs: number;
}

/** How long the next repair waits, so that a disk that spoils each new copy does not keep the box restarting. */
export const pauseAfterRepairs = (repairs: number): number =>
  repairs > 0 ? Math.min(6 * hourMs, 2 * minuteMs * 3 ** (repairs - 1)) : 0;

/**
 * In a cluster, a file that cannot be opened is set aside, and so is one whose `damage` has stopped the last start.
 * A lone box throws the Fault data-damaged.
 */
export async function openLedgerFile(
  data: string,
  isClustered: boolean,
  now: number,
  damage?: string,
): Promise<OpenedLedger> {
  const [file, mended] = [join(data, "books.sqlite"), join(data, ledgerCopyFiles.verified)];
  const setAside = async (): Promise<void> => {
    const folder = join(data, `${quarantinePrefix}${now}`);
    await makeDirectory(folder);
    for (const name of withLogFiles("books.sqlite"))
      await rename(join(data, name), join(folder, name)).catch(ignoreMissing);
    await rm(join(data, "report-sums.sqlite"), { force: true });
  };
  await removeUnverifiedCopy(data);
  const wasMended = existsSync(mended);
  if (wasMended || damage !== undefined) await setAside();
  if (wasMended) {
    await rename(mended, file);
    await syncDirectory(data);
  }
  const repairs = wasMended ? (await listQuarantinedLedgers(data)).length : 0;
  const loss = isClustered && !existsSync(file) ? { loss: damage ?? `${file} is missing.` } : {};
  try {
    return { books: openBooks(file, { opensDamaged: true }), repairs, ...loss };
  } catch (error) {
    if (!isLastingDamage(error) || error instanceof NewerLedger) throw error;
    const remedy = "Restore a backup with: quoin restore FILE. Without one, move that file away";
    if (!isClustered) throw new Fault("data-damaged", `${error.message} ${remedy}`, { retry: "never" });
    await setAside();
    return { books: openBooks(file), repairs, loss: `${file} cannot be opened.` };
  }
}
