// Rolling upgrades: boxes of two versions work together, and new features begin once every box has them.

import { type BoxRecord, blockingLevelOf } from "#domain/boxes/box.ts";
import { withOwnName } from "#domain/boxes/box-names.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";

/**
 * Every change of a box's record must pass here, where the boxes at each feature level are counted. The
 * counts share one key, so a command that raises the level cannot miss a box that joins at the same time.
 */
export function putBox(view: View, after: BoxRecord): void {
  const before = view.get(keys.box(after.id));
  const from = before && blockingLevelOf(before);
  const to = blockingLevelOf(after);
  if (from !== to) {
    const boxesByLevel = new Map(Object.entries(view.get(keys.levels) ?? {}));
    if (from !== undefined) boxesByLevel.set(`${from}`, (boxesByLevel.get(`${from}`) ?? 0) - 1);
    if (to !== undefined) boxesByLevel.set(`${to}`, (boxesByLevel.get(`${to}`) ?? 0) + 1);
    view.put(keys.levels, Object.fromEntries([...boxesByLevel].filter(([, boxes]) => boxes > 0)));
  }
  view.put(keys.box(after.id), withOwnName(after));
}
