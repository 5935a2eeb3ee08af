// Rolling upgrades: boxes of two versions work together, and new features begin once every box has them.
import { type BoxRecord, holdsAt } from "../../domain/box.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";

/** Writes a box's record. Every change comes through here: the count of boxes at each level is a field, so a joining box is not missed. */
export function putBox(view: View, after: BoxRecord): void {
  const before = view.get(keys.box(after.id));
  const from = before && holdsAt(before);
  const to = holdsAt(after);
  if (from !== to) {
    const counted = new Map(Object.entries(view.get(keys.levels) ?? {}));
    if (from !== undefined) counted.set(`${from}`, (counted.get(`${from}`) ?? 0) - 1);
    if (to !== undefined) counted.set(`${to}`, (counted.get(`${to}`) ?? 0) + 1);
    view.put(keys.levels, Object.fromEntries([...counted].filter(([, boxes]) => boxes > 0)));
  }
  view.put(keys.box(after.id), after);
}
