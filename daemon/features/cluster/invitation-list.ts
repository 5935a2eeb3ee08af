// Reads the names and locations of the boxes to invite from the rows of a spreadsheet.

import type { Cluster } from "../../boxes/cluster.ts";
import type { InvitedBox } from "../../domain/boxes/join-token.ts";
import { defined } from "../../domain/defined.ts";
import { isName } from "../../domain/ids.ts";
import { suggestUnusedName } from "../../domain/unused-name.ts";

const headerWords: ReadonlySet<string> = new Set(["name", "nom", "box", "boîtier", "boitier"]);
const maxPlaceLength = 100;

/**
 * Reads a box's name and place from each spreadsheet row, skipping a header row. Names are converted for use
 * in addresses: "Salle des profs" becomes salle-des-profs.
 */
export function parseInvitedBoxes(rows: readonly (readonly string[])[]): InvitedBox[] {
  const hasHead = headerWords.has((rows[0]?.[0] ?? "").toLowerCase());
  return rows.slice(hasHead ? 1 : 0).flatMap(([name = "", place = ""]) => {
    if (name === "") return [];
    const validName = isName(name) ? name : suggestUnusedName(name, new Set());
    return [
      { name: validName, ...defined({ place: place === "" ? undefined : place.slice(0, maxPlaceLength) }) },
    ];
  });
}

/** Lists the open invitations by the name of the box. */
export const listInvitations = (
  cluster: Pick<Cluster, "invitations">,
): ReturnType<Cluster["invitations"]>[number][] =>
  cluster.invitations().toSorted((a, b) => a.name.localeCompare(b.name));
