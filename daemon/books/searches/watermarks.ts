// Finds an ended job by the number on its watermark. The number gives the beginning of the job's id, so the
// search needs only the index of row ids.

import {
  jobIdPrefixOf,
  normalizeWatermarkNumber,
  watermarkNumberOf,
  watermarkNumberPattern,
} from "#domain/jobs/watermark.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import type { BooksFile } from "../ledger-database.ts";

export function findJobByWatermark(books: BooksFile, number: string): JobRow | undefined {
  const prefix = `job.${jobIdPrefixOf(number)}`;
  return books
    .guard(() => books.prepareOnce("SELECT json FROM row WHERE id > ? AND id < ?").all(prefix, `${prefix}~`))
    .map(({ json }) => books.row(json))
    .find((row): row is JobRow => row.kind === "job" && watermarkNumberOf(row.job) === number);
}

/** Finds the job whose watermark number was typed into a search field. */
export const findSearchedWatermark = (books: BooksFile, search = ""): JobRow | undefined =>
  watermarkNumberPattern.test(search)
    ? findJobByWatermark(books, normalizeWatermarkNumber(search))
    : undefined;
