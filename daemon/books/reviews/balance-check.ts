// Checks that the last balance of each account in the ledger equals that account's current balance in the
// state. A ledger that is empty or outdated still has a valid hash chain, so only this comparison reveals
// missing rows.

import type { AccountId } from "#domain/ids.ts";
import type { Account } from "#domain/money/account.ts";
import { isMoneyRow, type Row } from "#domain/money/ledger.ts";
import { Fault } from "#runtime/faults.ts";
import type {
  AccountPosition,
  PauseBetweenSlices,
  Verification,
  VerifiedBooks,
} from "../ledger-verification.ts";

const accountsPerSlice = 200;
const unusedPosition: AccountPosition = { n: 0, balance: 0 };

export interface VerifiableBooks {
  readonly rows: number;
  verifyGently(pause: PauseBetweenSlices): Promise<VerifiedBooks>;
  rowsAfter(seq: number): Iterable<Row>;
}

/** The methods of Accounting that are needed to compare the ledger with the accounts' current balances. */
export interface ComparedAccounting {
  /** Lists all accounts, or only those with the given ids. */
  accounts(ids?: Iterable<AccountId>): Iterable<Account>;
  rows(limit: number): readonly { readonly row: Row }[];
}

/**
 * Verifies the ledger's hash chain a slice of rows at a time, pausing for other work in between. Then
 * compares the ledger's balances with the accounts, also in slices. Money moves meanwhile, so the accounts
 * that differ or have newer rows are compared once more, in one synchronous step. A difference proves nothing
 * unless the ledger `isInStep` with the box's copy of the state, and then throws the Fault store-unavailable.
 */
export async function verifyLedgerAgainstAccounts(
  books: VerifiableBooks,
  accounting: ComparedAccounting,
  pause: PauseBetweenSlices,
  isInStep: () => boolean,
): Promise<Verification> {
  const { verdict, ends } = await books.verifyGently(pause);
  if (!verdict.ok) return verdict;
  const doubted = new Set<AccountId>();
  let compared = 0;
  for (const { id, n, balance } of accounting.accounts()) {
    const end = ends.get(id) ?? unusedPosition;
    if (end.n !== n || end.balance !== balance) doubted.add(id);
    if (++compared % accountsPerSlice === 0) await pause(verdict.rows);
  }
  const newerRows = [...rowsSinceVerification(books, verdict.rows, accounting)];
  for (const row of newerRows)
    for (const { account } of isMoneyRow(row) ? row.legs : []) doubted.add(account);
  const sentence = findAccountMismatch(accounting.accounts(doubted), newerRows, ends);
  if (sentence === undefined) return verdict;
  if (isInStep()) return { ok: false, sentence };
  throw new Fault("store-unavailable", "this box is still catching up with the others", { retry: "later" });
}

/**
 * Yields the ledger rows appended since the verification, then those that still wait in the store to be
 * appended.
 */
function* rowsSinceVerification(
  books: VerifiableBooks,
  verifiedRows: number,
  accounting: ComparedAccounting,
): Iterable<Row> {
  yield* books.rowsAfter(verifiedRows);
  for (const { row } of accounting.rows(Number.POSITIVE_INFINITY)) yield row;
}

/**
 * Describes the first account that differs from the ledger, or returns undefined if all match. `ends` holds,
 * for each account, the number of ledger rows posted to it and the resulting balance. `newerRows` are applied
 * on top of that before comparing, except for rows that `ends` already includes.
 */
export function findAccountMismatch(
  accounts: Iterable<Account>,
  newerRows: Iterable<Row>,
  ends: ReadonlyMap<AccountId, AccountPosition>,
): string | undefined {
  const advancedPositions = new Map<AccountId, AccountPosition>();
  const endOf = (account: AccountId): AccountPosition =>
    advancedPositions.get(account) ?? ends.get(account) ?? unusedPosition;
  for (const row of newerRows) {
    for (const { account, n, balance } of isMoneyRow(row) ? row.legs : []) {
      // Apply a ledger row only if its number is the next one for this account, so that a missing row is
      // still detected.
      if (n !== undefined && balance !== undefined && n === endOf(account).n + 1)
        advancedPositions.set(account, { n, balance });
    }
  }
  for (const { id, n, balance } of accounts) {
    const end = endOf(id);
    if (end.n === n && end.balance === balance) continue;
    return `Account ${id} stands at ${balance} after its row ${n}; the books end at ${end.balance} after its row ${end.n}.`;
  }
  return undefined;
}
