// Moves of a user whom the copier beside the terminal asks for an activity: a digit chooses it, and * goes on without copies. PURE.
import { withFound } from "./found-activities.ts";
import { listed } from "./list-keys.ts";
import { follow } from "./refresh-moves.ts";
import {
  type ActivitySearch,
  choicesOnPage,
  readingMs,
  type State,
  type StateNamed,
  type TerminalKey,
} from "./states.ts";
import type { Transition, TransitionTable } from "./transition.ts";
import type { Visit } from "./visit.ts";

/** The list, after the activity of copies where the copier asks for it. */
export const withActivity = (turn: Transition, visit: Visit): State =>
  visit.asksCopies
    ? { name: "copy-activity", visit, activities: searched(turn, visit, "", 0), since: turn.now }
    : listed(visit);

const searched = (turn: Transition, { person }: Visit, search: string, from: number): ActivitySearch => ({
  found: [],
  total: 0,
  search,
  from,
  id: turn.request({ name: "activities", of: { user: person.id }, search, from }),
});

/** Each visit is asked once. */
const withoutQuestion = ({ asksCopies: _, ...visit }: Visit): Visit => visit;

function pressed(turn: Transition, state: StateNamed<"copy-activity">, key: TerminalKey): State {
  const { visit, activities, since } = state;
  const { found, total, search, from } = activities;
  if (key === "back") return listed(withoutQuestion(visit));
  if (key === "0" && total > choicesOnPage) {
    const next = from + choicesOnPage < total ? from + choicesOnPage : 0;
    return { ...state, activities: searched(turn, visit, search, next) };
  }
  const activity = turn.now < since + readingMs ? undefined : found[Number(key) - 1]?.name;
  if (activity === undefined) return state;
  turn.tell({ name: "copy-for", activity });
  return listed(withoutQuestion(visit));
}

export const copyMoves: TransitionTable<"copy-activity"> = {
  "copy-activity": {
    ...follow<StateNamed<"copy-activity">>(),
    key: (turn, state, { key }) => pressed(turn, state, key),
    search: (turn, state, { text }) => ({ ...state, activities: searched(turn, state.visit, text, 0) }),
    activities: (turn, state, answer) => withFound(state, turn.now, answer),
  },
};
