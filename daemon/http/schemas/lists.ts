// The query parameters shared by all routes that return a list: paging, the column to sort by, and the words
// to search for.
import { z } from "zod";
import { count } from "./shapes.ts";

/** Limit on the rows of one page. A browser asks for a hundred, and a script for up to a thousand. */
const maxPageSize = 1_000;
/** Length limit of a cursor, enough for any sort value and row id. */
const maxCursorLength = 1_024;
export const maxSearchLength = 64;

type Sort<C extends string> = C | `-${C}`;

const searchAndCursor = {
  search: z
    .string()
    .max(maxSearchLength)
    .exactOptional()
    .describe("Words that a row must all contain, ignoring accents and case."),
  after: z
    .string()
    .max(maxCursorLength)
    .exactOptional()
    .describe("Opaque cursor: the previous page's `next`, requested with the same sort."),
};

/** Query parameters for a list that is returned in full unless the request has one of them. */
export const pageQuery = {
  ...searchAndCursor,
  limit: count(maxPageSize).exactOptional().describe("Without it, every row is listed."),
};

/** Builds the query schema of a list. `defaultSort` applies when the request names no sort order. */
export function listQuery<const C extends readonly [string, ...string[]]>(
  columns: C,
  defaultSort: Sort<C[number]>,
) {
  const sorts = columns.flatMap((column: C[number]): Sort<C[number]>[] => [column, `-${column}`]);
  const order = z.enum(sorts as [Sort<C[number]>, ...Sort<C[number]>[]]);
  return {
    sort: order
      .default(defaultSort as z.util.NoUndefined<z.output<typeof order>>)
      .describe("The column to sort by; a leading - reverses the order."),
    ...searchAndCursor,
    limit: count(maxPageSize).default(200),
  };
}

export const pageView = {
  total: z.int().describe("How many rows there are on all pages."),
  next: z.string().exactOptional().describe("Absent on the last page."),
};

/** What an answer to `pageQuery` adds if the request had one of its parameters. */
export const optionalPageView = { ...pageView, total: pageView.total.exactOptional() };
