// Says whether one more visit can begin, because only so many can be open at once.
import { maxVisits } from "#domain/people/visit.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader } from "../storage/transaction-view.ts";

export const hasRoomForVisit = (state: KeyReader): boolean => (state.get(keys.visitCount) ?? 0) < maxVisits;
