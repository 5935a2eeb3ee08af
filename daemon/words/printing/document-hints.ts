// Says each hint about a selection of documents once, with the documents that it is about. Pure.

import { type Language, say } from "../say.ts";

interface Reader {
  readonly language: Language;
}
interface Titled {
  readonly title: string;
}

const maxNames = 3;

function listNames({ language }: Reader, rows: readonly Titled[]): string {
  const names = rows.slice(0, maxNames).map(({ title }) => title.trim() || say(language, "screen.untitled"));
  return names.join(", ") + (rows.length > maxNames ? ` +${rows.length - maxNames}` : "");
}

/** Lists the different hints. `names` is empty for one that holds for all the documents. */
export function groupByHint<Row extends Titled, Hint>(
  reader: Reader,
  rows: readonly Row[],
  listHints: (row: Row) => readonly Hint[],
): { readonly hint: Hint; readonly names: string }[] {
  const groups = new Map<string, { hint: Hint; about: Set<Row> }>();
  for (const row of rows)
    for (const hint of listHints(row)) {
      const key = JSON.stringify(hint);
      groups.set(key, { hint, about: (groups.get(key)?.about ?? new Set<Row>()).add(row) });
    }
  return [...groups.values()].map(({ hint, about }) => ({
    hint,
    names: about.size < rows.length ? listNames(reader, [...about]) : "",
  }));
}

export const hintSentences = <Row extends Titled>(
  reader: Reader,
  rows: readonly Row[],
  listHints: (row: Row) => readonly string[],
): string[] =>
  groupByHint(reader, rows, listHints).map(({ hint, names }) => (names ? `${names} · ${hint}` : hint));
