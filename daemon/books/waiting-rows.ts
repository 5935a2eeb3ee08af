// When a store is copied, restores the order of the ledger rows that still wait in it to be written to the
// ledger file. They are normally ordered by store revision, but the copy has new revision numbers.
import type { AccountId } from "#domain/ids.ts";
import { isMoneyRow, type Row } from "#domain/money/ledger.ts";
import type { OutboxRow } from "#state/storage/keys.ts";

/**
 * Sorts ledger rows by time, but keeps the rows of each account in the order of their sequence numbers. The
 * two orders can differ, because a row that a box recorded while cut off from the cluster is booked later
 * than its timestamp. Pass all rows that wait in the store's outbox.
 */
export function sortInAccountOrder(waiting: readonly OutboxRow[]): readonly Row[] {
  const byTime = waiting.toSorted((a, b) => a.at - b.at || a.index - b.index);
  const accounts = new Map<AccountId, OutboxRow[]>();
  for (const row of byTime)
    for (const { account } of listNumberedLegs(row))
      accounts.set(account, [...(accounts.get(account) ?? []), row]);
  for (const [account, rows] of accounts)
    rows.sort((a, b) => getAccountCounter(a, account) - getAccountCounter(b, account));
  const ordered = new Set<OutboxRow>();
  const add = (row: OutboxRow): void => {
    if (ordered.has(row)) return;
    const accountQueues = listNumberedLegs(row).map(({ account }) => accounts.get(account) ?? []);
    for (const rows of accountQueues)
      for (let [first] = rows; first !== undefined && first !== row; [first] = rows) add(first);
    for (const rows of accountQueues) rows.shift();
    ordered.add(row);
  };
  for (const row of byTime) add(row);
  return Array.from(ordered, ({ index: _index, ...row }) => row as Row);
}

const listNumberedLegs = (row: Row): readonly { readonly account: AccountId; readonly n?: number }[] =>
  isMoneyRow(row) ? row.legs.filter(({ n }) => n !== undefined) : [];

const getAccountCounter = (row: Row, account: AccountId): number =>
  listNumberedLegs(row).find((leg) => leg.account === account)?.n ?? 0;
