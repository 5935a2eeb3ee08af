// Says whether one more visit can begin, because only so many can be open at once.
import { maxVisits } from "#domain/people/visit.ts";
import { hasLevel, longVisitsFrom } from "../feature-levels.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader } from "../storage/transaction-view.ts";

const maxVisitsOfOlderBoxes = 1_000;

export const hasRoomForVisit = (state: KeyReader): boolean =>
  (state.get(keys.visitCount) ?? 0) < (hasLevel(state, longVisitsFrom) ? maxVisits : maxVisitsOfOlderBoxes);
