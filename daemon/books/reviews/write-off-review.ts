// Finds refunds that removed the cause of a written-off debt and left the write-off to the person.

import type { RowId, UserId } from "#domain/ids.ts";
import type { BookMistake } from "#domain/money/book-mistakes.ts";
import { type MoneyRow, movementOfRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { OwnBalanceChange } from "../reports/own-balances.ts";
import type { Entry } from "../searches/entry-search.ts";

interface WriteOff {
  /** What is written off, and when the last part was. */
  amount: number;
  at: number;
  /** The debt that was not written off then, which refunds cancel first. */
  left: number;
  /** The part of `amount` that should have been undone, since the row `refund`. */
  kept: number;
  refund?: Entry;
}

export class WriteOffReview {
  readonly #entry: (id: RowId) => Entry | undefined;
  readonly #people = new Map<UserId, WriteOff>();

  constructor(entry: (id: RowId) => Entry | undefined) {
    this.#entry = entry;
  }

  get mistakes(): BookMistake[] {
    return [...this.#people.values()].flatMap(({ kept, refund }) => {
      if (kept === 0 || !refund) return [];
      const { seq, row } = refund;
      const amount = money(row.legs[0]?.amount ?? 0);
      return { kind: "write-off-kept", row: row.id, seq, at: row.at, amount, debit: money(kept) };
    });
  }

  needs(row: MoneyRow): boolean {
    return movementOfRow(row) === "write-off" || (row.kind === "refund" && this.#people.has(row.user));
  }

  add(entry: Entry, { before, after }: OwnBalanceChange): void {
    const { user, kind, corrects, at } = entry.row;
    const person = this.#people.get(user) ?? { amount: 0, at, left: 0, kept: 0 };
    const moved = after - before;
    if (kind === "refund") {
      const charge = corrects && this.#entry(corrects);
      if (!charge || charge.row.at > person.at) return;
      const cancelled = Math.min(moved, person.left, Math.max(0, -before));
      if (person.kept === 0) person.refund = entry;
      person.left -= cancelled;
      person.kept = Math.min(person.amount, person.kept + moved - cancelled);
      return;
    }
    const change = moved > 0 ? { at, left: Math.max(0, -after) } : { kept: Math.max(0, person.kept + moved) };
    const amount = person.amount + moved;
    if (amount > 0) this.#people.set(user, { ...person, ...change, amount });
    else this.#people.delete(user);
  }
}
