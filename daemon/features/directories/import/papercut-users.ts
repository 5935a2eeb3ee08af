// The order of columns in PaperCut's lists of users, which have no heads. Sources: PaperCut NG/MF manual, "Batch import and update user
// data" and "Batch internal user import and update". Pure.
import type { SheetRow } from "../../../runtime/sheets/sheet.ts";

/** The office is left aside. */
const details = [
  "credit",
  "limited",
  "name",
  "email",
  "department",
  undefined,
  "card",
  "pin",
  "comment",
] as const;
/** Further mail addresses are left aside. */
const users = ["login", ...details, "card", undefined, "logins", "homeFolder"] as const;
/** The password is left aside, as are the columns that later versions added. */
const internalUsers = ["login", undefined, ...details] as const;

const isLimit = (cell = ""): boolean => /^[yn]$/i.test(cell);
const isDecimal = (cell = ""): boolean => /^-?\d+[.,]\d{1,4}$/.test(cell);

/** Says whether a row has a balance and `Y` or `N` where PaperCut writes them: it is no row of heads then. */
export const isPapercutRow = ({ cells }: SheetRow): boolean =>
  [1, 2].some((i) => /^$|\d/.test(cells[i] ?? "") && isLimit(cells[i + 1]));

/**
 * The order of this list. `isNamed`: the operator says that it comes from PaperCut. Otherwise most of its rows have to show it: a whole number
 * behind a login may as well be a staff number. undefined: they do not.
 */
export function papercutOrder(
  rows: readonly SheetRow[],
  isNamed: boolean,
): typeof users | typeof internalUsers | undefined {
  const count = (fits: (cells: readonly string[]) => boolean): number =>
    rows.filter(({ cells }) => fits(cells)).length;
  const asUsers = count((cells) => isLimit(cells[2]) || (isDecimal(cells[1]) && !cells[2]));
  const asInternal = count((cells) => !isLimit(cells[2]) && isLimit(cells[3]));
  if (!isNamed && 2 * Math.max(asUsers, asInternal) <= rows.length) return undefined;
  return asInternal > asUsers ? internalUsers : users;
}
