// Compares the end of the ledger with the accounts. A ledger that was lost, or put back from an older day, is consistent in itself: only
// the accounts know that something is missing.
import type { Account } from "../domain/account.ts";
import type { AccountId } from "../domain/ids.ts";
import { isMoneyRow, type Row } from "../domain/ledger.ts";
import type { PauseBetweenSlices, AccountPosition, Verification, VerifiedBooks } from "./verify.ts";

export interface VerifiableBooks {
  readonly rows: number;
  verifyGently(breathe: PauseBetweenSlices): Promise<VerifiedBooks>;
  rowsAfter(seq: number): Iterable<Row>;
}

/** The part of accounting that is compared. */
export interface ComparedAccounting {
  accounts(): Iterable<Account>;
  rows(limit: number): readonly { readonly row: Row }[];
}

/** Verifies the ledger in itself, letting others work in between; then, at one moment, beside the accounts. */
export async function verifyBeside(
  books: VerifiableBooks,
  accounting: ComparedAccounting,
  breathe: PauseBetweenSlices,
): Promise<Verification> {
  const { verdict, ends } = await books.verifyGently(breathe);
  if (!verdict.ok) return verdict;
  const sentence = disagreement(accounting.accounts(), later(books, verdict.rows, accounting), ends);
  return sentence === undefined ? verdict : { ok: false, sentence };
}

/** Rows that came since the verification, then those still in the outbox. */
function* later(books: VerifiableBooks, verified: number, accounting: ComparedAccounting): Iterable<Row> {
  yield* books.rowsAfter(verified);
  for (const { row } of accounting.rows(Number.POSITIVE_INFINITY)) yield row;
}

/** `later`: rows that may follow `ends`, some of which may be among them already. undefined: they agree. */
export function disagreement(
  accounts: Iterable<Account>,
  later: Iterable<Row>,
  ends: ReadonlyMap<AccountId, AccountPosition>,
): string | undefined {
  const moved = new Map<AccountId, AccountPosition>();
  const endOf = (account: AccountId): AccountPosition =>
    moved.get(account) ?? ends.get(account) ?? { n: 0, balance: 0 };
  for (const row of later) {
    for (const { account, n, balance } of isMoneyRow(row) ? row.legs : []) {
      // A hole stays a hole: only the very next row carries an account on.
      if (n !== undefined && balance !== undefined && n === endOf(account).n + 1)
        moved.set(account, { n, balance });
    }
  }
  for (const { id, n, balance } of accounts) {
    const end = endOf(id);
    if (end.n === n && end.balance === balance) continue;
    return `Account ${id} stands at ${balance} after its row ${n}; the books end at ${end.balance} after its row ${end.n}.`;
  }
  return undefined;
}
