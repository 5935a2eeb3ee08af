// Lists and corrects ledger rows that were booked wrongly.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, RowId } from "#domain/ids.ts";
import {
  type BookMistake,
  buildBookCorrection,
  isCorrectable,
  maxCorrectionsAtOnce,
} from "#domain/money/book-mistakes.ts";
import type { Actor, JobRow, MoneyRow } from "#domain/money/ledger.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { userNameOf } from "#http/person-names.ts";
import { type Language, say } from "#words/say.ts";
import type { MistakeView } from "./routes/book-mistakes.ts";

/** Finds a row that moved money, or one that ended a job. */
function findFaultyRow(books: Core["books"], id: string): MoneyRow | JobRow | undefined {
  const job = /^job\.(.+)\/0$/.exec(id)?.[1];
  return job === undefined ? books.entry(id as RowId)?.row : books.endedJob(job as JobId);
}

export function toMistakeView(core: Core, mistake: BookMistake): MistakeView {
  const { seq: number, vat, ...rest } = mistake;
  const row = findFaultyRow(core.books, mistake.row);
  const login = row?.login || undefined;
  return {
    ...rest,
    number,
    ...defined({ login, vat: vat && [...vat] }),
    ...userNameOf(core, row ?? {}),
    correctable: isCorrectable(mistake),
  };
}

export const sumVat = (mistakes: readonly BookMistake[]): number =>
  mistakes.reduce((sum, { vat = [] }) => vat.reduce((total, { amount }) => total + amount, sum), 0);

export const sumDebits = (mistakes: readonly BookMistake[]): number =>
  sumBy(mistakes, ({ debit = 0 }) => debit);

export const chooseMistakes = async (books: Core["books"], row: string | undefined): Promise<BookMistake[]> =>
  (await books.mistakes()).filter((mistake) => row === undefined || mistake.row === row);

/** Corrects the mistakes in one ledger row, or in all ledger rows, submitting as many commands as needed. */
export async function correctMistakes(
  { books, accounting }: Core,
  row: string | undefined,
  by: Actor,
  language: Language,
): Promise<{ corrected: number } | Refusal> {
  const chosen = await chooseMistakes(books, row);
  if (row !== undefined && !findFaultyRow(books, row)) return notFound("receipt", row);
  const all = chosen.flatMap((mistake) => buildBookCorrection(mistake) ?? []);
  let corrected = 0;
  for (let first = 0; first < all.length; first += maxCorrectionsAtOnce) {
    const outcome = await accounting.execute({
      name: "correct-books",
      by,
      corrections: all.slice(first, first + maxCorrectionsAtOnce),
    });
    if (isRefusal(outcome)) return outcome;
    corrected += outcome.corrected;
  }
  for (const { row, debit, kind } of chosen) {
    if (debit === undefined) continue;
    const reason = say(language, `mistakes.${kind}`, { receipt: "", till: "" });
    const outcome = await accounting.execute({ name: "correct-credit", by, row, debit, reason });
    if (isRefusal(outcome)) return outcome;
    corrected += outcome.corrected;
  }
  return { corrected };
}

export const countCorrectable = (mistakes: readonly BookMistake[]): number =>
  mistakes.filter(isCorrectable).length;
