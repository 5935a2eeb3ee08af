// Writes correcting entries for faulty ledger rows. Each row is corrected only once, and no credit moves.

import { receiptCorrectionCommandId, vatCorrectionCommandId } from "#domain/ids.ts";
import { type BookCorrection, maxCorrectionsAtOnce } from "#domain/money/book-mistakes.ts";
import { isMoneyRow, isPosted, type Row } from "#domain/money/ledger.ts";
import { toRowVatFields } from "#domain/money/vat.ts";
import { badInput, notFound, type Refusal } from "#domain/refusal.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { findRow, hasRow } from "./rows.ts";

export interface BookCorrectionCommands {
  /** Appends a correcting entry for each of these rows that has none. */
  "correct-books": { input: { corrections: readonly BookCorrection[] }; answer: { corrected: number } };
}

export const bookCorrectionCommands: CommandTable<BookCorrectionCommands> = {
  "correct-books": { decide: correctBooks, ...usualRules.operator("administrator") },
};

function correctBooks(
  { corrections, by }: CommandOf<BookCorrectionCommands, "correct-books">,
  view: View,
): { corrected: number } | Refusal {
  if (corrections.length > maxCorrectionsAtOnce)
    return badInput("corrections", "too-many", { n: maxCorrectionsAtOnce });
  let corrected = 0;
  for (const correction of corrections) {
    const { row } = correction;
    if (!fitsRow(correction, findRow(view, row))) return notFound("receipt", row);
    const id = "vat" in correction ? vatCorrectionCommandId(row) : receiptCorrectionCommandId(row);
    if (hasRow(view, id)) continue;
    const content =
      "vat" in correction
        ? { act: "VAT corrected" as const, subject: row, ...toRowVatFields(correction.vat) }
        : {
            act: "receipt number explained" as const,
            subject: correction.receipt,
            receipt: correction.receipt,
          };
    view.append(id, { kind: "audit", by, corrects: row, ...content });
    corrected += 1;
  }
  return { corrected };
}

function fitsRow(correction: BookCorrection, row: Row | undefined): boolean {
  if (!row || !isPosted(row)) return false;
  if ("receipt" in correction) return row.till?.receipt === correction.receipt;
  const moved = Math.abs(row.legs[0]?.amount ?? 0);
  return (
    isMoneyRow(row) &&
    correction.vat.length > 0 &&
    correction.vat.every(({ net, amount }) => Math.abs(net + amount) <= moved)
  );
}
