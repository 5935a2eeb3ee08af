// Asks whether copies that nobody pays for are those of the person in whose session they came out. Whoever answers
// may be the next person, so a yes signs out, and counts only if the same user then signs in again. Pure.
import type { Purse } from "#domain/limits/purse.ts";
import type { CopyAnswer, CopyQuestion } from "../copy-question.ts";
import { chosenRows, type UserSession } from "../job-selection.ts";
import { isCopierOpen } from "../open-copier.ts";
import {
  type Input,
  inactivityMs,
  isSignedIn,
  passwordEntryMs,
  readingMs,
  type State,
  withoutCountdown,
} from "../states-and-timeouts.ts";
import { isRunComplete } from "./printing-transitions.ts";
import { idleState, type Transition } from "./transition.ts";

/** Says whether the question is on the screen. It hides neither a choice of documents nor a print that went wrong. */
export function isQuestionShown(question: CopyQuestion | undefined, state: State): boolean {
  if (!question || question.chosen) return false;
  const under = withoutCountdown(state);
  if (under.name === "result") return !under.visit.sealed && isRunComplete(under.run);
  return under.name === "idle" || (under.name === "list" && chosenRows(under.visit).length === 0);
}

export const questionEndOf = (question: CopyQuestion | undefined): number | undefined =>
  question?.since === undefined
    ? undefined
    : question.since + (question.chosen ? passwordEntryMs : inactivityMs);

/** Says whether this sign-in confirms the copies. */
export const confirmsCopies = ({ question }: Transition, { person }: UserSession): boolean =>
  question?.chosen !== undefined && question.user === person.id;

function closeQuestion(turn: Transition, answer: CopyAnswer): void {
  turn.question = undefined;
  turn.emit({ name: "leave-unconfirmed", answer });
}

function signOut(turn: Transition, state: State): State {
  const under = withoutCountdown(state);
  return isSignedIn(under) ? turn.leave(under) : idleState;
}

function choosePayer(
  turn: Transition,
  state: State,
  question: CopyQuestion,
  chosen: Purse | undefined,
): State {
  if (!chosen) return state;
  turn.question = { ...question, chosen, since: turn.now };
  return signOut(turn, state);
}

/**
 * Applies an input that is meant for the question; returns undefined for any other. On a keypad # steps through the
 * payers and * says no, because a digit may begin the next person's code.
 */
export function applyQuestionInput(turn: Transition, state: State, input: Input): State | undefined {
  const { question, now } = turn;
  if (input.name === "unconfirmed-copies") {
    const { copies } = input;
    if (copies?.user !== question?.user || copies?.pages !== question?.pages) turn.question = copies;
    return state;
  }
  if (!question) return undefined;
  const key = input.name === "key" ? input.key : undefined;
  const touch = input.name === "touch" ? input.touch : undefined;
  const purses = question.payers.flatMap(({ purse, canPay }) => (canPay ? [purse] : []));
  const { chosen, since = now, ...asked } = question;
  if (chosen && state.name === "idle" && key === "enter")
    return choosePayer(turn, state, question, purses[(purses.indexOf(chosen) + 1) % purses.length]);
  if (chosen && state.name === "idle" && key === "back") {
    turn.question = asked;
    return state;
  }
  if (!isQuestionShown(question, state) || !(touch || key === "enter" || key === "back")) return undefined;
  if (touch?.on === "leave") {
    closeQuestion(turn, "none");
    return signOut(turn, state);
  }
  // A key that comes this early was meant for the screen before.
  if (key && now < since + readingMs) return state;
  if (touch?.on === "not-mine" || key === "back") {
    closeQuestion(turn, "no");
    return state;
  }
  const wanted = purses.find((purse) => !touch || (touch.on === "payer" && touch.purse === purse));
  return choosePayer(turn, state, question, wanted);
}

/** Starts, confirms or ends the question, as the state after a step demands. */
export function settleQuestion(turn: Transition, state: State): State {
  const { question, now } = turn;
  if (!question) return state;
  const { chosen, since, ...asked } = question;
  const under = withoutCountdown(state);
  const isAnother = isSignedIn(under) && under.visit.person.id !== question.user;
  if (isAnother || now >= (questionEndOf(question) ?? Number.POSITIVE_INFINITY))
    closeQuestion(turn, chosen ? "yes" : "none");
  else if (chosen && state.name === "list" && isCopierOpen(state.visit)) {
    turn.question = undefined;
    turn.emit({ name: "pay-copies-by", purse: chosen });
    turn.emit({ name: "confirm-copies", pages: question.pages });
    return turn.fetch(state);
  } else if (chosen && state.name === "list") turn.question = { ...asked, since: now };
  else if (since === undefined && isQuestionShown(question, state)) turn.question = { ...asked, since: now };
  return state;
}
