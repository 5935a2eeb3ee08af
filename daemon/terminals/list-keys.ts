// Handles keypad keys on the job list. The screens for messages, refusals and price changes handle keys the
// same way, so that pressing 1 and then # means the first document whatever the screen shows. Pure.
import {
  chosenRows,
  needsChoosing,
  nextPage,
  type Row,
  rowsOnPage,
  selectableRows,
  selectRows,
  shownRows,
  toggleRow,
  type UserSession,
} from "./job-selection.ts";
import type { State, StateNamed, TerminalKey } from "./states-and-timeouts.ts";
import { signOutWithChange } from "./transitions/coin-change-transitions.ts";
import { isDigit } from "./transitions/sign-in-transitions.ts";
import type { Transition } from "./transitions/transition.ts";

/** Deselects all jobs in the job list. */
export const clearSelection = (visit: UserSession): UserSession => selectRows(visit, () => false);
const selectAll = (visit: UserSession): UserSession =>
  selectRows(visit, ({ chosen, job }) => chosen || !needsChoosing(job));

/** Returns the state that shows the user's job list. */
export const toListState = (visit: UserSession): StateNamed<"list"> => ({ name: "list", visit });

/**
 * Returns the state in which the user reviews the selected jobs before printing. For one job, that is the
 * job's own screen. For several, it is a summary of them (the basket). If no job is selected, it is the job
 * list.
 */
export function toReviewState(visit: UserSession): State {
  const [first, ...others] = chosenRows(visit);
  if (!first) return toListState(visit);
  return others.length === 0 ? { name: "job", visit, job: first.job.id } : { name: "basket", visit };
}

/**
 * Returns the job that the `#` key opens when nothing is selected: the user's only job. With several jobs it
 * returns undefined, so that a user who missed a digit key does not pay for all of them (the `0` key selects
 * all). Jobs that "select all" leaves out do not count. If there are only such jobs, it returns the first,
 * whose screen warns of it.
 */
function onlyRow({ rows, ...visit }: UserSession): Row | undefined {
  const selectable = selectableRows({ rows, ...visit });
  return selectable.length > 1 ? undefined : (selectable[0] ?? rows[0]);
}

const reprintKey = "8";

/** Returns the keypad key that brings back the last printed document, unless that key belongs to the list. */
export const reprintKeyOf = ({ kept = [], rows }: UserSession): string | undefined =>
  kept.length > 0 && rows.length < Number(reprintKey) ? reprintKey : undefined;

/** Asks for a printed document to wait again. It then appears in the list like any that arrives. */
export function reprint(turn: Transition, visit: UserSession, id: string | undefined): State | undefined {
  const job = visit.kept?.find((each) => each.id === id)?.id;
  return (
    job &&
    toListState({ ...visit, reprinting: turn.request({ name: "reprint", job, user: visit.person.id }) })
  );
}

/**
 * Handles a keypad key on the job list. Digits select jobs, # opens the selected jobs or the only job, and *
 * clears the selection or signs out.
 */
export function handleListKey(turn: Transition, visit: UserSession, key: TerminalKey): State {
  const chosen = chosenRows(visit);
  if (key === "back")
    return chosen.length > 0
      ? toListState(clearSelection(visit))
      : signOutWithChange(turn, toListState(visit));
  if (key === reprintKeyOf(visit)) return reprint(turn, visit, visit.kept?.[0]?.id) ?? toListState(visit);
  if (key !== "enter") return handleDigit(visit, key);
  if (visit.rows.length === 0) return signOutWithChange(turn, toListState(visit));
  if (chosen.length > 0) return toReviewState(visit);
  const only = onlyRow(visit);
  return only
    ? toReviewState(selectRows(visit, (row) => row === only))
    : { ...toListState(visit), unchosen: true };
}

/** Handles a keypad key as if the job list had just been opened, with nothing selected. */
export const handleListKeyAfresh = (turn: Transition, visit: UserSession, key: TerminalKey): State =>
  handleListKey(turn, clearSelection(visit), key);

function handleDigit(visit: UserSession, digit: TerminalKey): StateNamed<"list"> {
  if (digit === "0")
    return toListState(selectableRows(visit).length > 0 ? selectAll(visit) : clearSelection(visit));
  if (digit === String(rowsOnPage) && visit.rows.length > rowsOnPage) return toListState(nextPage(visit));
  const row = shownRows(visit)[Number(digit) - 1];
  return row ? toListState(toggleRow(visit, row.job.id)) : toListState(visit);
}

/**
 * Handles a digit key on a screen that has no use for digits: goes back to the job list and starts a new
 * selection with that digit. Returns undefined for other keys, or if no jobs are waiting.
 */
export const restartSelection = (visit: UserSession, key: TerminalKey): StateNamed<"list"> | undefined =>
  isDigit(key) && visit.rows.length > 0 ? handleDigit(clearSelection(visit), key) : undefined;
