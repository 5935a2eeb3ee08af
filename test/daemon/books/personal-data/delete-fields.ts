// Deletes personal fields from chosen rows of a ledger, as the daily cleanup does from those that are due.
import type { BooksFile } from "#books/ledger-database.ts";
import { type PersonalField, withoutPersonalFields } from "#books/personal-data/personal-fields.ts";

export function deleteFields(
  file: BooksFile,
  seqs: Iterable<number>,
  fields: readonly PersonalField[],
): void {
  const sorted = [...seqs].sort((a, b) => a - b);
  const selected = new Set(sorted);
  file.deleteDue(sorted[0] ?? 1, sorted.at(-1) ?? 0, (row, seq) =>
    selected.has(seq) ? withoutPersonalFields(row, fields) : row,
  );
  file.emptyLog();
}
