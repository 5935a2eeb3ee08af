// The query parameters shared by all routes that return a list: paging, the column to sort by, and the words
// to search for.
import { z } from "zod";
import { note } from "../route.ts";
import { count } from "./shapes.ts";

/** Limit on the rows of one page. A browser asks for a hundred, and a script for up to a thousand. */
const maxPageSize = 1_000;
/** Length limit of a cursor, enough for any sort value and row id. */
const maxCursorLength = 1_024;

type Sort<C extends string> = C | `-${C}`;

const searchAndCursor = {
  search: z
    .string()
    .max(64)
    .exactOptional()
    .meta(
      note(
        "words that all stand in a row; accents and capitals count for nothing",
        "des mots qui sont tous dans une ligne ; accents et majuscules ne comptent pas",
      ),
    ),
  after: z
    .string()
    .max(maxCursorLength)
    .exactOptional()
    .meta(
      note(
        "`next` of the page before, asked with the same sort; nothing else can be read from it",
        "`next` de la page d'avant, demandée avec le même tri ; rien d'autre ne s'y lit",
      ),
    ),
};

/** Query parameters for a list that is returned in full unless the request has one of them. */
export const pageQuery = {
  ...searchAndCursor,
  limit: count(maxPageSize)
    .exactOptional()
    .meta(note("without it, every row is listed", "sans ce paramètre, toutes les lignes sont données")),
};

/** Builds the query schema of a list. `defaultSort` applies when the request names no sort order. */
export function listQuery<const C extends readonly [string, ...string[]]>(
  columns: C,
  defaultSort: Sort<C[number]>,
) {
  const sorts = columns.flatMap((column: C[number]): Sort<C[number]>[] => [column, `-${column}`]);
  return {
    sort: z
      .enum(sorts as [Sort<C[number]>, ...Sort<C[number]>[]])
      .default(defaultSort as never)
      .meta(
        note(
          "the column to sort by; with a - before it the other way round",
          "la colonne selon laquelle trier ; avec un - devant, dans l'autre sens",
        ),
      ),
    ...searchAndCursor,
    limit: count(maxPageSize).default(200),
  };
}

export const pageView = {
  total: z
    .int()
    .meta(note("how many rows there are on all pages", "le nombre de lignes sur toutes les pages")),
  next: z.string().exactOptional().meta(note("absent on the last page", "absent à la dernière page")),
};

/** What an answer to `pageQuery` adds if the request had one of its parameters. */
export const optionalPageView = { ...pageView, total: pageView.total.exactOptional() };
