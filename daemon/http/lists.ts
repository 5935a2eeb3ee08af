// Sorts, searches and pages every list of the API (`daemon/http/schemas/lists.ts`).
import { plain, wordsIn } from "../domain/plain.ts";
import { isRefusal, type Refusal, refuse } from "../domain/refusal.ts";

export interface ListQuery<C extends string> {
  readonly sort: C | `-${C}`;
  readonly search?: string;
  readonly after?: string;
  readonly limit: number;
}

/** End of a page: its value in the sorted column, and its id. It stays valid when rows come and go between two pages. */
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

/** Reads the parameters of a list; refuses a cursor of another one. */
export function asked<C extends string>({
  sort,
  search = "",
  after,
  limit,
}: ListQuery<C>): ListOrder<C> | Refusal {
  const place = after === undefined ? undefined : placeIn(after, sort);
  if (place && isRefusal(place)) return place;
  return {
    sort: sort.replace(/^-/, "") as C,
    down: sort.startsWith("-"),
    words: wordsIn(search),
    limit,
    ...(place ? { after: place } : {}),
  };
}

/** Cursor for the next page: the sort and the end of this page, in base64url. */
export const cursorOf = (sort: string, { at, id }: PageEnd): string =>
  Buffer.from(JSON.stringify([sort, at, id])).toString("base64url");

function placeIn(cursor: string, sort: string): PageEnd | Refusal {
  try {
    const [of, at, id] = JSON.parse(Buffer.from(cursor, "base64url").toString()) as unknown[];
    if (of === sort && (typeof at === "string" || typeof at === "number") && typeof id === "string")
      return { at, id };
  } catch {
    // A cursor from elsewhere.
  }
  return refuse("bad-input", { field: "after", detail: "cursor" });
}

export interface ListSource<Row, C extends string> {
  readonly id: (row: Row) => string;
  /** Text that a search looks through. */
  readonly text: (row: Row) => string;
  readonly columns: Readonly<Record<C, (row: Row) => string | number>>;
}

/** A page of rows that are in memory anyway: some ten thousand at most. */
export function pageOf<Row, C extends string>(
  rows: readonly Row[],
  query: ListQuery<C>,
  { id, text, columns }: ListSource<Row, C>,
): { readonly rows: readonly Row[]; readonly total: number; readonly next?: string } | Refusal {
  const wanted = asked(query);
  if (isRefusal(wanted)) return wanted;
  const { sort, down, words, after, limit } = wanted;
  const found = rows.flatMap((row) => {
    if (words.length > 0 && !isIn(plain(text(row)), words)) return [];
    const at = columns[sort](row);
    return [{ row, id: id(row), at: typeof at === "string" ? plain(at) : at }];
  });
  found.sort((a, b) => (down ? compare(b, a) : compare(a, b)));
  const start = after ? found.findIndex((one) => (down ? compare(after, one) : compare(one, after)) > 0) : 0;
  const page = start < 0 ? [] : found.slice(start, start + limit);
  const last = page.at(-1);
  const more = last !== undefined && start + limit < found.length;
  return {
    rows: page.map(({ row }) => row),
    total: found.length,
    ...(more ? { next: cursorOf(query.sort, last) } : {}),
  };
}

const isIn = (text: string, words: readonly string[]): boolean => words.every((word) => text.includes(word));

function compare(a: PageEnd, b: PageEnd): number {
  if (a.at !== b.at) return a.at < b.at ? -1 : 1;
  return a.id < b.id ? -1 : a.id > b.id ? 1 : 0;
}
