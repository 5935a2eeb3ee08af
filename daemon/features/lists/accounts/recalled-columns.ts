// Finds the columns that were chosen for an earlier list of activities or departments with the same headings. Pure.
import { defined } from "#domain/defined.ts";
import { hasSameHeadings, type RememberedList } from "#domain/people/remembered-list.ts";
import { isAlike, listNewHeadings, toHeadingKeys } from "../reading/recalled-list.ts";
import { type AccountField, type AccountList, accountFields } from "./shared-accounts.ts";

export interface RecalledColumns {
  /** Set if the list has to be read again, with the fields that an operator chose earlier. */
  readonly fields?: readonly (AccountField | undefined)[];
  /** When the earlier choice was made, and the headings that are new since. */
  readonly recalled?: { readonly at: number; readonly unknown: string[] };
  readonly toRemember?: Omit<RememberedList, "at">;
}

/** `isChosen` says that an operator has just chosen the table's fields, which replaces any earlier choice. */
export function recallColumns(
  { heads, columns, titles }: AccountList["table"],
  all: readonly RememberedList[],
  mac: (text: string) => string,
  isChosen: boolean,
): RecalledColumns {
  if (heads.length === 0) return {};
  const keys = toHeadingKeys(heads, mac);
  const earlier = isChosen
    ? undefined
    : (all.find((each) => hasSameHeadings(each, keys)) ?? all.find((each) => isAlike(each, keys)));
  const fields = keys.map((key, i) => {
    const chosen = earlier?.isChosen && earlier.columns[key];
    return chosen === undefined ? columns[i]?.field : accountFields.find((field) => field === chosen);
  });
  return defined({
    fields: earlier?.isChosen && fields,
    recalled: earlier && { at: earlier.at, unknown: listNewHeadings(earlier, heads, keys) },
    toRemember: {
      columns: Object.fromEntries(keys.map((key, i) => [key, fields[i] ?? ""])),
      ...defined({ isChosen: isChosen || earlier?.isChosen }),
      headerRow: titles.length + 1,
    },
  });
}
