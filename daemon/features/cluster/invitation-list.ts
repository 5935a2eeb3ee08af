// Reads the names and places of expected boxes from the rows of a sheet.
import { defined } from "../../domain/defined.ts";
import type { InvitedBox } from "../../domain/box.ts";
import { isName } from "../../domain/ids.ts";
import { freeName } from "../../domain/free-name.ts";

const heads: ReadonlySet<string> = new Set(["name", "nom", "box", "boîtier", "boitier"]);
const longestPlace = 100;

/** Name and place in each row; a first row may say so. A name is written as addresses need it: Salle des profs is salle-des-profs. */
export function boxesIn(rows: readonly (readonly string[])[]): InvitedBox[] {
  const hasHead = heads.has((rows[0]?.[0] ?? "").toLowerCase());
  return rows.slice(hasHead ? 1 : 0).flatMap(([name = "", place = ""]) => {
    if (name === "") return [];
    const known = isName(name) ? name : freeName(name, new Set());
    return [{ name: known, ...defined({ place: place === "" ? undefined : place.slice(0, longestPlace) }) }];
  });
}
