// Sorting, searching and paging for all API routes that return a list (see `daemon/http/schemas/lists.ts`).

import type { LongWork } from "#domain/long-work.ts";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import { containsAllWords, foldForSearch, splitSearchWords } from "#domain/search-text.ts";

export interface ListQuery<C extends string> {
  readonly sort: C | `-${C}`;
  readonly search?: string;
  readonly after?: string;
  readonly limit: number;
}

/**
 * The sort value and id of the last item on a page of results. It serves as the cursor for the next page, and
 * stays valid when items are added or removed between requests.
 */
interface PageEnd {
  readonly at: string | number;
  readonly id: string;
}

interface ListOrder<C extends string> {
  readonly sort: C;
  readonly down: boolean;
  readonly words: readonly string[];
  readonly after?: PageEnd;
  readonly limit: number;
}

/** Parses a list's query parameters. Refuses a cursor that was made for a different sort order. */
export function parseListQuery<C extends string>({
  sort,
  search = "",
  after,
  limit,
}: ListQuery<C>): ListOrder<C> | Refusal {
  const position = after === undefined ? undefined : decodeCursor(after, sort);
  if (position && isRefusal(position)) return position;
  return {
    sort: sort.replace(/^-/, "") as C,
    down: sort.startsWith("-"),
    words: splitSearchWords(search),
    limit,
    ...(position ? { after: position } : {}),
  };
}

/**
 * Encodes the cursor for the next page of results, in base64url. It holds the sort order and the position of
 * this page's last item.
 */
export const encodeCursor = (sort: string, { at, id }: PageEnd): string =>
  Buffer.from(JSON.stringify([sort, at, id])).toString("base64url");

function decodeCursor(cursor: string, sort: string): PageEnd | Refusal {
  try {
    const [cursorSort, at, id] = JSON.parse(Buffer.from(cursor, "base64url").toString()) as unknown[];
    if (cursorSort === sort && (typeof at === "string" || typeof at === "number") && typeof id === "string")
      return { at, id };
  } catch {
    // A malformed cursor is refused below.
  }
  return badInput("after", "cursor");
}

export interface ListSource<Row, C extends string> {
  readonly id: (row: Row) => string;
  /** Returns the text of a row that a search matches against. */
  readonly text: (row: Row) => string;
  readonly columns: Readonly<Record<C, (row: Row) => string | number>>;
}

interface Page<Row> {
  readonly rows: readonly Row[];
  readonly total: number;
  readonly next?: string;
}

export type PageQuery = Partial<Omit<ListQuery<string>, "sort">>;

/**
 * Returns all rows as they are, unless the query searches or asks for a page. Pages are sorted by `order`.
 */
export function* pageIfAsked<Row>(
  rows: readonly Row[],
  query: PageQuery,
  {
    order,
    isDescending,
    ...source
  }: Omit<ListSource<Row, never>, "columns"> & {
    readonly order: (row: Row) => string | number;
    readonly isDescending?: true;
  },
): LongWork<(Pick<Page<Row>, "rows"> & Partial<Page<Row>>) | Refusal> {
  const { search, after, limit } = query;
  if (search === undefined && after === undefined && limit === undefined) return { rows };
  return yield* paginateRows<Row, "order">(
    rows,
    { limit: rows.length, ...query, sort: isDescending ? "-order" : "order" },
    { ...source, columns: { order } },
  );
}

/** Searches, sorts and pages rows that are already in memory (up to some ten thousand). */
export function* paginateRows<Row, C extends string>(
  rows: readonly Row[],
  query: ListQuery<C>,
  { id, text, columns }: ListSource<Row, C>,
): LongWork<Page<Row> | Refusal> {
  const order = parseListQuery(query);
  if (isRefusal(order)) return order;
  const { sort, down, words, after, limit } = order;
  const found: (PageEnd & { readonly row: Row })[] = [];
  for (const row of rows) {
    yield;
    if (words.length > 0 && !containsAllWords(foldForSearch(text(row)), words)) continue;
    const at = columns[sort](row);
    found.push({ row, id: id(row), at: typeof at === "string" ? foldForSearch(at) : at });
  }
  found.sort((a, b) => (down ? compare(b, a) : compare(a, b)));
  const start = after
    ? found.findIndex((each) => (down ? compare(after, each) : compare(each, after)) > 0)
    : 0;
  const page = start < 0 ? [] : found.slice(start, start + limit);
  const last = page.at(-1);
  const hasMore = last !== undefined && start + limit < found.length;
  return {
    rows: page.map(({ row }) => row),
    total: found.length,
    ...(hasMore ? { next: encodeCursor(query.sort, last) } : {}),
  };
}

function compare(a: PageEnd, b: PageEnd): number {
  if (a.at !== b.at) return a.at < b.at ? -1 : 1;
  return a.id < b.id ? -1 : a.id > b.id ? 1 : 0;
}
