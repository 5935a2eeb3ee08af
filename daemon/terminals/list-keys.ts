// Moves of the list's keys, which other screens share: a message, a refusal or a changed price never takes a key away, and "1 #" means the
// first document whatever is shown. PURE.
import { isSentTwice } from "../domain/twice.ts";
import { leaving } from "./change-moves.ts";
import { isDigit } from "./sign-in-moves.ts";
import type { State, StateNamed, TerminalKey } from "./states.ts";
import type { Transition } from "./transition.ts";
import {
  choosable,
  choosing,
  chosenRows,
  nextPage,
  type Row,
  rowsOnPage,
  shownRows,
  toggled,
  type Visit,
} from "./visit.ts";

/** Clears the choice of rows. */
export const noneChosen = (visit: Visit): Visit => choosing(visit, () => false);
const allChosen = (visit: Visit): Visit => choosing(visit, ({ chosen, job }) => chosen || !isSentTwice(job));

/** Returns the state that shows the list of a visit. */
export const listed = (visit: Visit): StateNamed<"list"> => ({ name: "list", visit });

/** The page of what is chosen, where it is looked at before it is printed. */
export function looked(visit: Visit): State {
  const [first, ...others] = chosenRows(visit);
  if (!first) return listed(visit);
  return others.length === 0 ? { name: "job", visit, job: first.job.id } : { name: "basket", visit };
}

/**
 * Document that `#` means where nothing is chosen: the only one. Of several it means none, since a user with a missing key would pay for
 * all; `0` means all. Where all were sent twice it is the first, whose page says so.
 */
function onlyRow({ rows, ...visit }: Visit): Row | undefined {
  const once = choosable({ rows, ...visit });
  return once.length > 1 ? undefined : (once[0] ?? rows[0]);
}

/** Handles a key on the list: digits choose, # opens what is chosen or the only row, * clears the choice or signs out. */
export function pressedOnList(turn: Transition, visit: Visit, key: TerminalKey): State {
  const chosen = chosenRows(visit);
  if (key === "back") return chosen.length > 0 ? listed(noneChosen(visit)) : leaving(turn, listed(visit));
  if (key !== "enter") return picked(visit, key);
  if (visit.rows.length === 0) return leaving(turn, listed(visit));
  if (chosen.length > 0) return looked(visit);
  const only = onlyRow(visit);
  return only ? looked(choosing(visit, (row) => row === only)) : { ...listed(visit), unchosen: true };
}

/** Handles a key as on a list that has just been opened: what was chosen before is not chosen now. */
export const pressedAfresh = (turn: Transition, visit: Visit, key: TerminalKey): State =>
  pressedOnList(turn, noneChosen(visit), key);

function picked(visit: Visit, digit: TerminalKey): StateNamed<"list"> {
  if (digit === "0") return listed(choosable(visit).length > 0 ? allChosen(visit) : noneChosen(visit));
  if (digit === String(rowsOnPage) && visit.rows.length > rowsOnPage) return listed(nextPage(visit));
  const row = shownRows(visit)[Number(digit) - 1];
  return row ? listed(toggled(visit, row.job.id)) : listed(visit);
}

/** The list as a digit begins it anew on a screen that has no digits of its own; undefined for other keys, and where nothing waits. */
export const begunAgain = (visit: Visit, key: TerminalKey): StateNamed<"list"> | undefined =>
  isDigit(key) && visit.rows.length > 0 ? picked(noneChosen(visit), key) : undefined;
