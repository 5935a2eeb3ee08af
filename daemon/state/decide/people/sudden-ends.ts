// Runs after every decision, and records whose access it has ended with a date in the past. Closing their account
// deletes cards, passwords and documents, so it waits as long as the change can be undone.
import { isUserActive } from "#domain/people/user.ts";
import { isEveryBoxUpdated } from "#state/feature-levels.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { listChanges } from "../changed-records.ts";

export function recordSuddenEnds(view: View): void {
  for (const { before, after } of listChanges(view, "/q/user/")) {
    if (!before || !after || after.visit !== undefined || after.endsAt === undefined) continue;
    if (after.endsAt <= view.at && isUserActive(before, view.at) && isEveryBoxUpdated(view))
      view.put(keys.user(after.id), { ...after, endedAt: view.at });
  }
}
