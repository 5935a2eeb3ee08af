// Finds what was chosen for an earlier list with the same headings, and reads a list the same way. Pure.
import { defined } from "#domain/defined.ts";
import { hasSameHeadings, type RememberedList } from "#domain/people/remembered-list.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { nameColumn } from "#runtime/sheets/table.ts";
import { type ImportedList, type ListChoices, parseUserList } from "./columns.ts";
import { importFields } from "./import-fields.ts";
import type { ListSheet } from "./list-sheet.ts";

type Mac = (text: string) => string;

export interface RecalledList {
  readonly list: ImportedList;
  readonly earlier?: RememberedList;
  /** The headings that the earlier list lacked. */
  readonly unknown: readonly string[];
}

const keyLength = 8;
/** Two lists are of one kind if each has this share of its headings in common with the other. */
const minSharedPart = 0.75;

/** Returns the key of each heading. One that comes again, as "Nom" does for a parent, has another key each time. */
export function toHeadingKeys(heads: readonly string[], mac: Mac): string[] {
  const seen = new Map<string, number>();
  return heads.map((head) => {
    const name = foldForSearch(head).trim();
    seen.set(name, (seen.get(name) ?? 0) + 1);
    return mac(`list heading ${seen.get(name)} ${name}`).slice(0, keyLength);
  });
}

export const isAlike = ({ columns }: RememberedList, keys: readonly string[]): boolean =>
  keys.filter((key) => Object.hasOwn(columns, key)).length >=
  minSharedPart * Math.max(keys.length, Object.keys(columns).length);

export const listNewHeadings = (
  { columns }: RememberedList,
  heads: readonly string[],
  keys: readonly string[],
): string[] => heads.flatMap((head, i) => ((keys[i] ?? "") in columns ? [] : nameColumn(head, i)));

/** Without `recall` the list is read as it came, and only an earlier one with the very same headings is found. */
export function recallList(
  { rows, list }: ListSheet,
  all: readonly RememberedList[],
  mac: Mac,
  choices: ListChoices,
): RecalledList {
  // Headings of which none is recognised stand where an operator once pointed to.
  const pointed = choices.recall && choices.headerRow === undefined ? all.map((each) => each.headerRow) : [];
  const headers = [...new Set([list.headerRow, ...pointed])].flatMap((number) => {
    const header = all.length > 0 && rows.find(({ row }) => row === number);
    return header ? [{ ...header, keys: toHeadingKeys(header.cells, mac) }] : [];
  });
  for (const matches of choices.recall ? [hasSameHeadings, isAlike] : [hasSameHeadings])
    for (const { row: headerRow, cells, keys } of headers) {
      const earlier = all.find((each) => matches(each, keys));
      if (!earlier) continue;
      if (!choices.recall) return { list, earlier, unknown: [] };
      const found = headerRow === list.headerRow ? list : parseUserList(rows, { ...choices, headerRow });
      const unknown = listNewHeadings(earlier, cells, keys);
      if (choices.fields || !earlier.isChosen) return { list: found, earlier, unknown };
      const fields = keys.map((key, i) => {
        const [recognised, chosen] = [found.columns[i]?.field, earlier.columns[key]];
        // A new column of first names leaves only the surname to what was the whole name.
        const isSplit = unknown.length > 0 && chosen === "name" && recognised === "lastName";
        return chosen === undefined || isSplit ? recognised : importFields.find((field) => field === chosen);
      });
      return { list: parseUserList(rows, { ...choices, headerRow, fields }), earlier, unknown };
    }
  return { list, unknown: [] };
}

/** Returns the columns to remember. A list that was read by its headings alone erases no earlier choice. */
export function toRememberedColumns(
  { list, earlier }: RecalledList,
  mac: Mac,
  { fields, recall }: Pick<ListChoices, "fields" | "recall">,
): Pick<RememberedList, "columns" | "isChosen" | "headerRow"> {
  const own = toHeadingKeys(list.heads, mac).map((key, i) => [key, list.columns[i]?.field ?? ""]);
  return {
    columns: earlier && !fields && !recall ? earlier.columns : Object.fromEntries(own),
    ...defined({ isChosen: fields ? true : earlier?.isChosen }),
    headerRow: list.headerRow,
  };
}
