// Verifies the ledger: no row changed or missing, every row balanced, every account adding up. Reports the
// first problem found.
import type { StatementSync } from "node:sqlite";
import type { AccountId } from "#domain/ids.ts";
import {
  type Currency,
  findUnbalancedCurrency,
  isPosted,
  type MoneyRow,
  type Row,
  type TillRow,
} from "#domain/money/ledger.ts";
import { isLastingDamage } from "#runtime/faults.ts";
import { computeChainHash, initialChainHash, type StoredRow, toCanonicalJson } from "./hash-chain.ts";
import type { BooksFile } from "./ledger-database.ts";
import { hasReservedFields, isSalted, type KeptRow } from "./personal-data/personal-fields.ts";
import { type AccountSum, iterateStoredRows } from "./queries.ts";

export type Verification =
  { readonly ok: true; readonly rows: number } | { readonly ok: false; readonly sentence: string };

/** Result of a verification. Its size depends on the number of accounts, not of rows. */
export interface VerifiedBooks {
  readonly verdict: Verification;
  /**
   * For each user's account, the number of ledger rows posted to it and its balance, as of the last row
   * verified.
   */
  readonly ends: ReadonlyMap<AccountId, AccountPosition>;
}

/** The number of ledger rows posted to an account so far, and the resulting balance. */
export interface AccountPosition {
  readonly n: number;
  readonly balance: number;
}

/** Rows checked before yielding to other work: about 5 ms. */
const rowsPerSlice = 50;
/** A row longer than this ends its slice: an audit row of 35 KB takes about 5 ms by itself. */
const longRowCharacters = 4_000;
/**
 * Number of legs (a ledger row's amounts, one per account) summed in SQL before yielding to other work: about
 * 5 ms.
 */
const legsPerSlice = 5_000;
/**
 * Seeking the next account takes about as long as summing this many legs (a ledger row's amounts, one per
 * account).
 */
const seekCostInLegs = 20;

/** Awaited between slices so that other work can run. Receives the number of rows verified so far. */
export type PauseBetweenSlices = (rows: number) => Promise<void>;

/** Verifies the whole ledger in one go, without letting other work run. */
export function verifyLedger(books: BooksFile): Verification {
  const work = runVerification(books, new BalanceCheck());
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
  }
}

/** Verifies the whole ledger in slices, awaiting `pause` with the number of rows checked after each slice. */
export async function verifyLedgerInSlices(
  books: BooksFile,
  pause: PauseBetweenSlices,
): Promise<VerifiedBooks> {
  const check = new BalanceCheck();
  const work = runVerification(books, check);
  for (;;) {
    const { done, value } = work.next();
    if (done) return { verdict: value, ends: check.customers };
    await pause(value);
  }
}

class BalanceCheck {
  readonly customers = new Map<AccountId, AccountPosition>();
  readonly sums = new Map<string, { sum: number; legs: number }>();

  /** Checks the next row against the running sums. Returns the problem, or undefined if there is none. */
  row(row: Row): string | undefined {
    if (!isPosted(row)) return undefined;
    const currency = findUnbalancedCurrency(row.legs);
    return currency === undefined ? this.#legs(row) : `its legs in ${currency} do not sum to zero`;
  }

  #legs(row: MoneyRow | TillRow): string | undefined {
    for (const { account, currency, amount, n, balance } of row.legs) {
      const key = `${account} ${currency}`;
      const sum = this.sums.get(key) ?? { sum: 0, legs: 0 };
      this.sums.set(key, { sum: sum.sum + amount, legs: sum.legs + 1 });
      if (n === undefined) {
        if (this.customers.has(account)) return `a row of account ${account} has no number`;
        continue;
      }
      const before = this.customers.get(account) ?? { n: 0, balance: 0 };
      if (n !== before.n + 1) return `account ${account} goes from its row ${before.n} to ${n}`;
      if (balance !== before.balance + amount)
        return `account ${account} should stand at ${before.balance + amount}, not ${balance}`;
      this.customers.set(account, { n, balance });
    }
    return undefined;
  }
}

function* runVerification(books: BooksFile, check: BalanceCheck): Generator<number, Verification> {
  // SQLite would answer from the pages that it holds in memory, whatever has become of them on the disk.
  books.guard(() => books.database.exec("PRAGMA shrink_memory"));
  const indexes = new IndexCheck(books);
  let hash = initialChainHash;
  let hasSalts = false;
  let seq = 0;
  for (const stored of iterateStoredRows(books)) {
    const reportProblem = (description: string): Verification => ({
      ok: false,
      sentence: `Row ${stored.seq} (${stored.id}): ${description}.`,
    });
    if (stored.seq !== seq + 1)
      return {
        ok: false,
        sentence: `Row ${seq + 1} is missing; after row ${seq} comes row ${stored.seq} (${stored.id}).`,
      };
    const row = parseChainedRow(books, hash, stored);
    if (row === "sealed")
      return reportProblem("its title is sealed with a key that is not in secrets/pepper.key");
    if (row === undefined)
      return reportProblem("it does not match its hash, so it or a row before it was changed");
    if (hasSalts && !isSalted(row)) return reportProblem("it has no salt, and rows before it have one");
    hasSalts = isSalted(row);
    hash = stored.hash;
    const problem = indexes.row(stored, row) ?? check.row(row);
    if (problem !== undefined) return reportProblem(problem);
    seq = stored.seq;
    if (seq % rowsPerSlice === 0 || stored.json.length > longRowCharacters) yield seq;
  }
  return yield* verifyLegSums(books, check, seq);
}

/**
 * Returns undefined if the row is missing or unreadable. Rows are read one by one, because a damaged page of the
 * file fails a whole query.
 */
export function readStoredRow(books: BooksFile, seq: number): StoredRow | undefined {
  const sql = "SELECT seq, id, hash, json FROM row WHERE seq = ?";
  try {
    return books.guard(() => books.prepareOnce(sql).get(seq)) as StoredRow | undefined;
  } catch (error) {
    if (isLastingDamage(error)) return undefined;
    throw error;
  }
}

/** Like {@link readStoredRow}, but also undefined if the row was changed. */
export function readSoundRow(books: BooksFile, seq: number): Row | undefined {
  const before = seq === 1 ? initialChainHash : readStoredRow(books, seq - 1)?.hash;
  const stored = readStoredRow(books, seq);
  const row = before && stored && parseChainedRow(books, before, stored);
  return row === "sealed" ? undefined : row;
}

/**
 * Parses a row and checks its chain hash. Returns undefined on a mismatch, and "sealed" if its title cannot
 * be decrypted.
 */
export function parseChainedRow(
  books: Pick<BooksFile, "wholeRow">,
  before: Uint8Array,
  { hash, json }: StoredRow,
): KeptRow | "sealed" | undefined {
  try {
    const row = books.wholeRow(json);
    if (row.sealed !== undefined) return "sealed";
    // Accept only canonical JSON, because SQLite and JavaScript read a duplicate key differently.
    if (
      hasReservedFields(row) ||
      ((isSalted(row) || row.hidden) && toCanonicalJson(JSON.parse(json)) !== json)
    )
      return undefined;
    return Buffer.from(computeChainHash(before, row, json)).equals(hash) ? row : undefined;
  } catch {
    return undefined;
  }
}

const indexDamaged = "so an index of the file is damaged";

/**
 * Verifies the ledger's SQLite indexes. If a ledger row were missing from them, a command could run twice, or
 * the credit reserved for a job could be charged or freed twice.
 */
class IndexCheck {
  readonly #books: BooksFile;
  readonly #byId: StatementSync;
  readonly #first: StatementSync;

  constructor(books: BooksFile) {
    this.#books = books;
    const prepare = (sql: string): StatementSync => books.guard(() => books.database.prepare(sql));
    this.#byId = prepare("SELECT seq, kind, reservation FROM row WHERE id = ?");
    this.#first = prepare("SELECT min(seq) AS seq FROM row WHERE reservation = ? AND kind = ?");
  }

  row({ seq, id }: StoredRow, row: Row): string | undefined {
    const found = this.#books.guard(() => this.#byId.get(id));
    if (found?.seq !== seq) return `it cannot be found by its id, ${indexDamaged}`;
    if (row.id !== id) return `it says it is row ${row.id}`;
    const reservation = "reservation" in row ? row.reservation : undefined;
    if (found.kind !== row.kind || (found.reservation ?? undefined) !== reservation)
      return "its columns say something else than its text";
    if (reservation === undefined || (row.kind !== "charge" && row.kind !== "job")) return undefined;
    const first = Number(this.#books.guard(() => this.#first.get(reservation, row.kind))?.seq ?? 0);
    if (first === seq) return undefined;
    if (first === 0 || first > seq) return `it cannot be found by its reservation, ${indexDamaged}`;
    const duplicate =
      row.kind === "charge"
        ? "settles a reservation that was settled before"
        : "ends a release that had ended before";
    return `it ${duplicate} (${reservation})`;
  }
}

/**
 * Checks that the `leg` table matches the ledger rows up to row `last`. It holds each row's amounts by
 * account, which statements and reports sum.
 */
function* verifyLegSums(
  books: BooksFile,
  check: BalanceCheck,
  last: number,
): Generator<number, Verification> {
  for (const sum of iterateLegSums(books, last)) {
    if (sum === undefined) {
      yield last;
      continue;
    }
    const { account, currency, balance, legs } = sum;
    const expected = check.sums.get(`${account} ${currency}`) ?? { sum: 0, legs: 0 };
    if (balance !== expected.sum || legs !== expected.legs) {
      return {
        ok: false,
        sentence: `Account ${account}: its rows add up to ${expected.sum} in ${currency}, the table of legs to ${balance}.`,
      };
    }
    check.sums.delete(`${account} ${currency}`);
  }
  const [missing] = check.sums.keys();
  if (missing !== undefined)
    return {
      ok: false,
      sentence: `Account ${missing.split(" ")[0]}: its rows are missing in the table of legs.`,
    };
  return { ok: true, rows: last };
}

/**
 * Yields each account's sum up to row `last`, and undefined wherever the caller should pause. No SQL
 * statement sums more than one slice.
 */
function* iterateLegSums(books: BooksFile, last: number): Generator<AccountSum | undefined> {
  const prepare = (sql: string): StatementSync => books.guard(() => books.database.prepare(sql));
  // Find the next (account, currency) pair with two index lookups. With a single comparison of the pair,
  // SQLite would scan every amount posted to the previous account.
  const nextCurrency = prepare(
    "SELECT account, currency FROM leg WHERE account = ? AND currency > ? ORDER BY currency LIMIT 1",
  );
  const nextAccount = prepare(
    "SELECT account, currency FROM leg WHERE account > ? ORDER BY account, currency LIMIT 1",
  );
  const part = "FROM leg WHERE account = ? AND currency = ? AND seq > ? AND seq <= ?";
  const end = prepare(`SELECT max(seq) AS seq FROM (SELECT seq ${part} ORDER BY seq LIMIT ${legsPerSlice})`);
  const add = prepare(`SELECT sum(amount) AS amount, count(*) AS legs ${part}`);
  let work = 0;
  for (let account = "", currency = ""; ;) {
    const found = books.guard(() => nextCurrency.get(account, currency) ?? nextAccount.get(account));
    if (found === undefined) return;
    account = String(found.account);
    currency = String(found.currency);
    let balance = 0;
    let legs = 0;
    for (let from = 0; ;) {
      const to = books.guard(() => end.get(account, currency, from, last))?.seq;
      if (typeof to !== "number") break;
      const sum = books.guard(() => add.get(account, currency, from, to));
      balance += Number(sum?.amount);
      legs += Number(sum?.legs);
      work += Number(sum?.legs) + seekCostInLegs;
      from = to;
      if (work >= legsPerSlice) {
        work = 0;
        yield undefined;
      }
    }
    yield { account: account as AccountId, currency: currency as Currency, balance, legs };
  }
}
