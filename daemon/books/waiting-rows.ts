// Orders rows that still wait for the ledger when their store is copied: revisions begin anew there, and with them goes the order of the rows. Pure.
import type { AccountId } from "../domain/ids.ts";
import { isMoneyRow, type Row } from "../domain/ledger.ts";
import type { OutboxRow } from "../state/keys.ts";

/**
 * Orders rows by time, but each account's rows by their counter: a journal's rows are booked later than they say. All that wait must be
 * given.
 */
export function inAccountOrder(waiting: readonly OutboxRow[]): readonly Row[] {
  const byTime = waiting.toSorted((a, b) => a.at - b.at || a.index - b.index);
  const accounts = new Map<AccountId, OutboxRow[]>();
  for (const row of byTime)
    for (const { account } of countedLegs(row))
      accounts.set(account, [...(accounts.get(account) ?? []), row]);
  for (const [account, rows] of accounts) rows.sort((a, b) => countOf(a, account) - countOf(b, account));
  const ordered = new Set<OutboxRow>();
  const add = (row: OutboxRow): void => {
    if (ordered.has(row)) return;
    const own = countedLegs(row).map(({ account }) => accounts.get(account) ?? []);
    for (const rows of own)
      for (let [first] = rows; first !== undefined && first !== row; [first] = rows) add(first);
    for (const rows of own) rows.shift();
    ordered.add(row);
  };
  for (const row of byTime) add(row);
  return Array.from(ordered, ({ index: _index, ...row }) => row as Row);
}

const countedLegs = (row: Row): readonly { readonly account: AccountId; readonly n?: number }[] =>
  isMoneyRow(row) ? row.legs.filter(({ n }) => n !== undefined) : [];

const countOf = (row: Row, account: AccountId): number =>
  countedLegs(row).find((leg) => leg.account === account)?.n ?? 0;
