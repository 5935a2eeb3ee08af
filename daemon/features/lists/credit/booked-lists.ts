// Finds in the ledger what earlier imports have booked. The ids of the ledger's rows are the only record of
// that, so every box knows it for as long as the ledger is kept.
import type { Accounting } from "#accounting.ts";
import { type CommandId, type UserId, undoIdOf } from "#domain/ids.ts";
import type { Grant } from "#domain/money/grant.ts";
import { type Actor, isMoneyRow, movementOfRow, type Row } from "#domain/money/ledger.ts";
import type { CreditTerms } from "#features/credit/index.ts";
import { inTurns, yieldToEventLoop } from "#runtime/event-loop.ts";
import type { ListedAmount } from "./listed-amounts.ts";

export interface Booking {
  readonly amount: number;
  /** In ms since 1970. */
  readonly at: number;
  /** True for a payment or a gift. */
  readonly isNewMoney?: boolean;
  readonly reason?: string | undefined;
  /** Set for a gift. */
  readonly grant?: Grant | undefined;
}

export interface BookedCredit {
  /** Returns what the command with this id has booked, if it is in the ledger. */
  readonly findBooking: (id: CommandId) => Booking | undefined;
  /** Lists in alphabetical order the ids of ledger rows that begin with `prefix` and come after `after`. */
  readonly listRowIds: (prefix: string, after: string, limit: number) => readonly string[];
  /** Resolves once the ledger has caught up with all earlier commands. */
  readonly caughtUp: () => Promise<void>;
}

export interface CreditImportDeps extends BookedCredit {
  readonly accounting: Pick<Accounting, "query" | "execute">;
}

export interface BookingTerms {
  readonly terms: CreditTerms;
  readonly by: Actor;
  /** The reason shown on the users' account statements. */
  readonly reason: string;
}

export function toBooking(rows: readonly Row[]): Booking | undefined {
  const row = rows.find(isMoneyRow);
  if (!row) return undefined;
  const movement = movementOfRow(row);
  const isNewMoney = movement === "top-up" || movement === "grant";
  return {
    amount: row.legs[0]?.amount ?? 0,
    at: row.at,
    isNewMoney,
    reason: row.reason,
    grant: row.grants?.[0],
  };
}

/**
 * Returns the first of the ids `prefix.1`, `prefix.2` and so on that has not been undone. It comes with its
 * booking, or else is free to be used.
 */
export function findCurrentBooking(
  { findBooking }: Pick<BookedCredit, "findBooking">,
  prefix: string,
): { readonly id: CommandId; readonly booking: Booking | undefined } {
  for (let nth = 1; ; nth++) {
    const id = `${prefix}.${nth}` as CommandId;
    const booking = findBooking(id);
    if (!booking || !findBooking(undoIdOf(id))) return { id, booking };
  }
}

/**
 * The amounts of a list without a name are booked under `list.OCCASION.FIRST.FILE.USER.AMOUNT.N`. A file that corrects or
 * extends an earlier one shares its `FIRST`.
 */
export interface FileKey {
  /** A hash of the name under which an equal list is booked again. */
  readonly occasion: string;
  /** The number of amounts, a hyphen, and a hash of the people and their amounts. */
  readonly file: string;
}

/** 96 bits of a hash. */
const hashLength = 16;
const idsPerPage = 200;
/** A list is taken for unrelated once the entries that do not fit outnumber the others by this many. */
const maxMisfitLead = 20;

/** The key depends neither on the file's format and encoding, nor on the order of its rows and columns. */
export function computeFileKey(
  mac: (text: string) => string,
  amounts: readonly ListedAmount[],
  again = "",
): FileKey {
  const lines = amounts.map(({ person, amount }) => `${person}\t${amount ?? ""}`).sort();
  return {
    occasion: mac(`list occasion ${again.normalize("NFC").toLowerCase()}`).slice(0, hashLength),
    file: `${lines.length}-${mac(`list amounts ${lines.join("\n")}`).slice(0, hashLength)}`,
  };
}

export const isListBooking = (id: string): boolean => id.startsWith("list.");

export const entryKeyOf = (user: string, amount: number): string => `${user}.${amount}`;

export interface BookedEntry {
  readonly id: CommandId;
  readonly user: UserId;
  readonly amount: number;
}

export interface BookedList {
  /** What the ids of this file's bookings begin with. */
  readonly prefix: string;
  /** What the list's files have booked, and nobody has undone. */
  readonly entries: readonly BookedEntry[];
  /** Set if this very file was sent before. */
  readonly isRepeat?: boolean;
  /** For a new list, how many of its amounts another list has booked too, if that is most of them or all of the other. */
  readonly overlap?: number;
}

interface ListedEntries {
  /** The entry keys of the file's rows whose people exist. */
  readonly keys: ReadonlySet<string>;
  readonly isOpen: (user: UserId) => boolean;
}

/**
 * Finds the list that a file repeats, corrects or extends, or else starts a new one. The file must have everything
 * that the list has booked for open accounts. That must be most of the file, unless both have equally many rows.
 */
export async function findBookedList(
  ledger: BookedCredit,
  { occasion, file }: FileKey,
  { keys, isOpen }: ListedEntries,
): Promise<BookedList> {
  const root = `list.${occasion}.`;
  const lists = await listFiles(ledger, root);
  const isListed = ({ user, amount }: BookedEntry): boolean => keys.has(entryKeyOf(user, amount));
  const rows = countRows(file);
  let best: BookedList = { prefix: `${root}${file}.${file}`, entries: [] };
  let overlap = 0;
  for await (const [first, files] of inTurns(lists)) {
    const isRepeat = files.includes(file);
    const fits = (entry: BookedEntry): boolean => isRepeat || isListed(entry) || !isOpen(entry.user);
    const entries = await readRelatedEntries(ledger, `${root}${first}.`, fits);
    const found = { prefix: `${root}${first}.${file}`, entries, isRepeat };
    if (isRepeat && entries.length > 0) return found;
    const shared = entries.filter(isListed).length;
    if (2 * shared > rows || entries.every(fits)) overlap = Math.max(overlap, shared);
    const isCorrection = shared === entries.length && files.some((each) => countRows(each) === rows);
    const isExtension = 2 * shared > rows && entries.length <= rows && entries.every(fits);
    if ((isCorrection || isExtension) && entries.length > best.entries.length) best = found;
  }
  return best.entries.length === 0 && overlap > 0 ? { ...best, overlap } : best;
}

/** Yields the entries of each list without a name. A list has none if too few of them fit. */
export async function* listUnnamedLists(
  ledger: BookedCredit,
  { occasion }: FileKey,
  fits: (entry: BookedEntry) => boolean,
): AsyncGenerator<readonly BookedEntry[]> {
  const root = `list.${occasion}.`;
  for await (const first of inTurns((await listFiles(ledger, root)).keys()))
    yield await readRelatedEntries(ledger, `${root}${first}.`, fits);
}

const countRows = (file: string): number => Number.parseInt(file, 10);

/** Lists the files of each list by its first file. It reads one id for each file. */
async function listFiles(ledger: BookedCredit, root: string): Promise<ReadonlyMap<string, string[]>> {
  const lists = new Map<string, string[]>();
  for (let after = root; ; await yieldToEventLoop()) {
    const [id] = ledger.listRowIds(root, after, 1);
    if (id === undefined) return lists;
    const [first = "", file = ""] = id.slice(root.length).split(".");
    lists.set(first, [...(lists.get(first) ?? []), file]);
    after = `${root}${first}.${file}.~`;
  }
}

/** Returns no entries for an unrelated list, which therefore costs about one page. */
async function readRelatedEntries(
  ledger: BookedCredit,
  prefix: string,
  fits: (entry: BookedEntry) => boolean,
): Promise<readonly BookedEntry[]> {
  const entries = new Map<CommandId, BookedEntry>();
  let misfitLead = 0;
  for (let after = prefix; ; await yieldToEventLoop()) {
    const page = ledger.listRowIds(prefix, after, idsPerPage);
    for (const row of page) {
      after = row;
      const id = row.slice(0, row.lastIndexOf("/")) as CommandId;
      const [_file, user, amount, _nth, undoSuffix] = id.slice(prefix.length).split(".");
      if (undoSuffix !== undefined || ledger.findBooking(undoIdOf(id))) continue;
      const entry = { id, user: user as UserId, amount: Number(amount) };
      misfitLead += fits(entry) ? -1 : 1;
      if (misfitLead > maxMisfitLead) return [];
      entries.set(id, entry);
    }
    if (page.length < idsPerPage) return [...entries.values()];
  }
}
