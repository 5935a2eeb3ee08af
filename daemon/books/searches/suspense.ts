// Lists the rows that make up the balance of the suspense account.
import { defined } from "#domain/defined.ts";
import { suspenseAccount } from "#domain/ids.ts";
import type { Purse } from "#domain/limits/purse.ts";
import type { HeldPayment } from "#domain/money/held-payment.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { type SuspenseReason, suspendedAmountOf } from "#domain/money/suspense.ts";
import type { BooksFile } from "../ledger-database.ts";
import { isOnAccountSql } from "../reports/charge-sums.ts";

export interface SuspendedRow extends Pick<MoneyRow, "id" | "at" | "box" | "user"> {
  readonly why: SuspenseReason;
  readonly amount: Money;
  /** Absent in a dead box's print that an earlier release booked. */
  readonly purse?: Purse;
  readonly receipt?: string;
  /** Its id among the held payments, unless it was dismissed. */
  readonly payment?: string;
}

/** Lists the rows that are not cleared, oldest first. `held` are the payments that the state still holds. */
export function listSuspendedRows(books: BooksFile, held: readonly HeldPayment[]): SuspendedRow[] {
  const open = new Map<string, SuspendedRow>();
  const credits: MoneyRow[] = [];
  books.guard(() => {
    const select = books.database.prepare(`SELECT json FROM row WHERE ${isOnAccountSql} ORDER BY seq`);
    for (const { json } of select.iterate({ account: suspenseAccount })) {
      const row = JSON.parse(books.checked(json)) as MoneyRow;
      if (row.suspense) open.set(row.id, toSuspendedRow(row, row.suspense));
      else if (row.corrects) open.delete(row.corrects);
      else credits.push(row);
    }
  });
  // Neither a held payment nor the row of `book-held-payment` names the payment's row.
  const payments = Map.groupBy(
    open.values().filter(({ why }) => why === "box-returned"),
    ({ user, amount }) => `${user} ${amount}`,
  );
  for (const { id, user, amount, box, at } of held) {
    const alike = payments.get(`${user} ${amount}`) ?? [];
    const place = alike.findIndex((row) => row.box === box && row.at === at);
    for (const row of alike.splice(place, place < 0 ? 0 : 1)) open.set(row.id, { ...row, payment: id });
  }
  for (const { user, legs } of credits)
    open.delete(payments.get(`${user} ${-suspendedAmountOf(legs)}`)?.shift()?.id ?? "");
  return [...open.values()];
}

function toSuspendedRow(row: MoneyRow, why: SuspenseReason): SuspendedRow {
  const { id, at, box, user, legs, till, printed } = row;
  const purse: Purse | undefined = why === "release-over" && !printed ? undefined : (row.purse ?? "credit");
  return {
    id,
    at,
    box,
    user,
    why,
    amount: suspendedAmountOf(legs),
    ...defined({ purse, receipt: till?.receipt }),
  };
}
