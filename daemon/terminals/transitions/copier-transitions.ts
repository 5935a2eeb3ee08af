// State transitions for opening the copier beside the terminal, and for the screen that asks which activity to
// charge for the copies. A digit key chooses an activity, and the * key continues without copying. Pure.

import type { ActivitySearch } from "../activity-search.ts";
import { withFoundActivities } from "../found-activities.ts";
import type { UserSession } from "../job-selection.ts";
import { toListState } from "../list-keys.ts";
import { closeCopier, isCopierOpen } from "../open-copier.ts";
import {
  choicesOnPage,
  readingMs,
  type State,
  type StateNamed,
  type TerminalKey,
} from "../states-and-timeouts.ts";
import { refreshMoves } from "./refresh-transitions.ts";
import type { Transition, TransitionTable } from "./transition.ts";

/** Asks which activity the user's copies are charged to, if the open copier needs one. Otherwise shows the list. */
export const askActivityOrList = (turn: Transition, visit: UserSession): State =>
  visit.asksCopies && isCopierOpen(visit)
    ? { name: "copy-activity", visit, activities: searchActivities(turn, visit, "", 0), since: turn.now }
    : toListOrCopier(visit);

export const toListOrCopier = (visit: UserSession): StateNamed<"list"> => ({
  ...toListState(visit),
  ...(isCopierOpen(visit) ? { forCopies: true } : {}),
});

/** Opens the copier at the user's request. Returns undefined if there is none. */
export function openCopier(turn: Transition, visit: UserSession): State | undefined {
  if (!visit.copier) return undefined;
  if (isCopierOpen(visit)) return toListOrCopier({ ...visit, copier: "asked" });
  const { copied: _earlier, ...rest } = visit;
  return askActivityOrList(turn, { ...rest, copier: "asked" });
}

const searchActivities = (
  turn: Transition,
  { person }: UserSession,
  search: string,
  from: number,
): ActivitySearch => ({
  found: [],
  total: 0,
  search,
  from,
  id: turn.request({ name: "activities", of: { user: person.id }, search, from }),
});

function handleKey(turn: Transition, state: StateNamed<"copy-activity">, key: TerminalKey): State {
  const { visit, activities, since } = state;
  const { found, total, search, from } = activities;
  if (key === "back") return toListState(closeCopier(visit));
  if (key === "0" && total > choicesOnPage) {
    const next = from + choicesOnPage < total ? from + choicesOnPage : 0;
    return { ...state, activities: searchActivities(turn, visit, search, next) };
  }
  const activity = turn.now < since + readingMs ? undefined : found[Number(key) - 1]?.name;
  if (activity === undefined) return state;
  turn.emit({ name: "copy-for", activity });
  const next = toListOrCopier({ ...visit, copier: "asked" });
  // The activity's budget may pay from now on.
  return visit.payers ? turn.fetch(next) : next;
}

export const copyMoves: TransitionTable<"copy-activity"> = {
  "copy-activity": {
    ...refreshMoves<StateNamed<"copy-activity">>(),
    key: (turn, state, { key }) => handleKey(turn, state, key),
    search: (turn, state, { text }) => ({
      ...state,
      activities: searchActivities(turn, state.visit, text, 0),
    }),
    activities: (turn, state, answer) => withFoundActivities(state, turn.now, answer),
  },
};
