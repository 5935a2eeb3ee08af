// The state machine of a terminal: a table from state and input to the next state and its effects. It is
// pure: the time is an argument, and the result of an effect comes back as a later input. An input that the
// table does not list for a state, such as a late answer, changes nothing.
//
//   idle           card or login: checking · digit: code, then # for checking
//   identify       like idle, but draws attention to the terminal for a moment
//   checking       known user: opening, after pin and checking-pin if the user has a PIN
//   card-secret    after any card at a reader over its limit: PIN or password, then checking
//   opening        list, after any messages or the copier's question for an activity;
//                  with automatic release: releasing, or job or basket if another printer is cheaper
//   list           1-9 choose · 0 all · # job (one chosen) or basket (several) · 9 copier · * sign out
//   job            1 copies · 2 colour · 3 sides · 4 delete · 5 printer · 6 staples and holes · 7 pages
//                  8 pages per side · 0 more options · # releasing, or secret if locked · * list
//   basket         4, 5, # and * as in job
//   payer          after 9 in job or basket, or in list for copies: 1-4 choose who pays · 0 more · * back
//                  6, or 9 in job if there is no other payer: question, to print for another activity
//   paying         after # without enough credit, if bank cards pay here; then releasing
//   copying        from idle by #, a coin or a phone, without an account: 1-3 bank card · * receipt
//   releasing      price-changed or question for each job that needs it, before any prints; stopped; result
//   stopped        1 wait · 2 stop and refund
//   price-changed  # accept · * leave the job waiting
//   question       # yes, or a digit for an activity, or # for the earlier one from here on · * leave the job waiting
//   result         # list, or the copier if nothing waits · 9 copier · * sign out; ends by itself
//   countdown      # stay · * sign out
//
// The question about unconfirmed copies lies over idle, list and result: see copy-question-transitions.ts.
// In result and countdown, a digit that means nothing there signs out and begins the next person's code.
// In notice, result, price-changed, and a basket that the card alone opened, digits act as in list.
// A touch screen also names its choices directly: see touch-transitions.ts.
import { unreachable } from "#domain/bug.ts";
import { defined } from "#domain/defined.ts";
import type { PrinterName, TerminalName } from "#domain/ids.ts";
import { copyKeyOf } from "./open-copier.ts";
import {
  cardPayMs,
  countdownMsFor,
  type Effect,
  entryMs,
  type Input,
  type InputName,
  inactivityMsFor,
  isSignedIn,
  maxDigits,
  passwordEntryMs,
  requestTimeoutMs,
  type SignedInState,
  type State,
  type StateName,
  sameCardMs,
  stopGiveUpMs,
  type TerminalSession,
  withoutCountdown,
} from "./states-and-timeouts.ts";
import { payingMoves } from "./transitions/bank-card-transitions.ts";
import { cancelSale, isSale, isSaleInProgress, saleMoves } from "./transitions/card-sale-transitions.ts";
import { changeEndOf, changeMoves, signOutWithChange } from "./transitions/coin-change-transitions.ts";
import { applyCoinInput, isCoinInput } from "./transitions/coin-transitions.ts";
import { copyMoves } from "./transitions/copier-transitions.ts";
import {
  applyQuestionInput,
  questionEndOf,
  settleQuestion,
} from "./transitions/copy-question-transitions.ts";
import { optionMoves } from "./transitions/finishing-transitions.ts";
import { updateInUse, withInUse } from "./transitions/in-use-transitions.ts";
import { choosingMoves, pendingConfirmationOf } from "./transitions/job-list-transitions.ts";
import { findPersonAskedForCard, messageMoves } from "./transitions/message-transitions.ts";
import { payerMoves } from "./transitions/payer-transitions.ts";
import { ticketMoves } from "./transitions/print-option-transitions.ts";
import {
  applyToBackgroundRuns,
  dropQueuedJob,
  isDeserted,
  isMendingOrWaking,
  releasingMoves,
  resultEndOf,
} from "./transitions/printing-transitions.ts";
import { repeatsAnswer } from "./transitions/run-questions.ts";
import { signingInMoves, yieldToCode } from "./transitions/sign-in-transitions.ts";
import { applyTouch, isBackKey, priceOtherColor } from "./transitions/touch-transitions.ts";
import { Transition, type TransitionTable } from "./transitions/transition.ts";
import { unlockingMoves, unlockMs } from "./transitions/unlock-transitions.ts";
import {
  changeMs,
  holdsVisitorMoney,
  receiptMsFor,
  startCopying,
  stopCopying,
  walkUpMoves,
} from "./walk-up/walk-up-transitions.ts";
import { repriceTogether } from "./ways-out.ts";

const transitions: TransitionTable = {
  ...signingInMoves,
  ...messageMoves,
  ...copyMoves,
  ...choosingMoves,
  ...ticketMoves,
  ...optionMoves,
  ...payerMoves,
  ...unlockingMoves,
  ...payingMoves,
  ...changeMoves,
  ...saleMoves,
  ...walkUpMoves,
  ...releasingMoves,
  countdown: {
    // On the job list, and on screens such as messages that use the same keys, # and the digit of a document also
    // have their usual effect. That is safe because no single key press starts a print there.
    key: (turn, state, input) => {
      const { under } = state;
      if (input.key === "back") return applyInput(turn, under, { name: "touch", touch: { on: "leave" } });
      const isListKey = under.visit.rows.length > 0 && listKeyStates.has(under.name);
      const isDocument = isListKey && Number(input.key) <= under.visit.rows.length;
      if (input.key !== "enter" && !isDocument && input.key !== copyKeyOf(under.visit))
        return yieldToCode(turn, under, input.key) ?? state;
      const current: SignedInState = under.name === "told" ? { ...under, since: turn.now } : under;
      const next = isListKey ? runTransition(turn, current, input) : undefined;
      return markActive(next && isSignedIn(next) ? next : under, turn.now);
    },
  },
};

/** Screens on which digits and # lead to the list or to a document's page, and never start printing. */
const listKeyStates: ReadonlySet<StateName> = new Set<StateName>(["told", "list", "notice"]);

/** Creates the idle session of a terminal beside these printers. */
export const newSession = (terminal: TerminalName, printers: readonly PrinterName[]): TerminalSession => ({
  terminal,
  printers,
  state: { name: "idle" },
  background: [],
  next: 1,
});

/** Applies one input to a session; returns the next session and the effects to run. */
export function stepSession(
  session: TerminalSession,
  input: Input,
  now: number,
): { readonly session: TerminalSession; readonly effects: readonly Effect[] } {
  // A key press shows that the user has seen the screen. During a countdown or a long jam, it may be somebody else's.
  const isPressed = input.name === "key" || input.name === "touch";
  const isWatched = isPressed && session.state.name !== "countdown" && !isDeserted(session.state, now);
  const turn = new Transition(input.name === "tick" ? withoutTimer(session) : session, now, isWatched);
  const answered = applyQuestionInput(turn, session.state, input);
  if (answered) return finishStep(turn, answered);
  if (repeatsAnswer(session.state, input, now)) return finishStep(turn, session.state);
  if (input.name === "card") return handleCard(turn, input.number);
  if (input.name === "unusable-card") return finishStep(turn, handleUnusableCard(turn, input));
  if (input.name === "stay") return finishStep(turn, keepAlive(session.state, now));
  if (input.name === "photocopy") return finishStep(turn, startCopying(turn, session.state, input));
  if (input.name === "stopped-elsewhere") return finishStep(turn, dropQueuedJob(turn, input.job));
  if (isCoinInput(input)) return finishStep(turn, applyCoinInput(turn, session.state, input));
  if (applyToBackgroundRuns(turn, input)) return finishStep(turn, session.state);
  const next = repriceTogether(turn, replayTypedAhead(turn, applyInput(turn, session.state, input)));
  return finishStep(turn, updateInUse(session.state, priceOtherColor(turn, next, input), input));
}

/**
 * Handles a card tap: signs out the current user and starts a new sign-in. A card left on its reader is read
 * repeatedly, but counts once.
 */
function handleCard(turn: Transition, number: string): ReturnType<typeof stepSession> {
  const { session, now } = turn;
  const { state, card } = session;
  if (isSaleInProgress(state) || holdsVisitorMoney(state)) return finishStep(turn, withInUse(state));
  const offeredTo = findPersonAskedForCard(state);
  if (card?.number === number && now - card.at < sameCardMs && (card.lies || !offeredTo))
    return finishStep(turn, state, { number, at: now, lies: true });
  signOut(turn);
  turn.ahead = [];
  const id = turn.request({ name: "sign-in-by-card", number, ...defined({ offeredTo }) });
  return finishStep(
    turn,
    { name: "checking", id, since: now, card: number },
    { number, at: now, lies: false },
    pendingConfirmationOf(state, now),
  );
}

function signOut(turn: Transition): State {
  const { state } = turn.session;
  const current = withoutCountdown(state);
  return isSignedIn(current) ? turn.leave(current) : state;
}

/**
 * Handles a phone or a card that cannot sign in. It ends a session as any other card does, but not a visitor's. It is
 * ignored if it came with the person's own card, as from one wallet, or may be meant to pay.
 */
function handleUnusableCard(turn: Transition, input: Input): State {
  const { state, card } = turn.session;
  const current = withoutCountdown(state);
  if (!isSignedIn(current)) return applyInput(turn, state, input);
  const isPaying = current.name === "paying" || (current.name === "copying" && current.card);
  if (isPaying || (card && turn.now - card.at < sameCardMs)) return state;
  return current.visit.person.guest ? withInUse(state) : applyInput(turn, signOut(turn), input);
}

const isLookingUp = ({ name }: State): boolean =>
  name === "checking" || name === "checking-pin" || name === "opening";

/**
 * Replays keypad keys that were pressed while the terminal was waiting for a response, such as the result of
 * a sign-in. They are applied to the screen that follows. Stops before a key could accept a price that the
 * user has not seen yet.
 */
function replayTypedAhead(turn: Transition, state: State): State {
  let next = state;
  while (next.name === "pin" || next.name === "card-secret" || next.name === "told" || next.name === "list") {
    const [key, ...ahead] = turn.ahead;
    if (key === undefined) break;
    turn.ahead = ahead;
    next = runTransition(turn, next, { name: "key", key }) ?? next;
  }
  if (!isLookingUp(next)) turn.ahead = [];
  return next;
}

function applyInput(turn: Transition, state: State, input: Input): State {
  if (input.name === "touch" && state.name === "countdown") {
    if (input.touch.on === "stay") return markActive(state.under, turn.now);
    const isMeant =
      input.touch.on === "leave" || (input.touch.on === "photocopy" && state.under.name === "list");
    return isMeant ? applyInput(turn, state.under, input) : state;
  }
  if (input.name === "touch") {
    if (isBackKey(state, input.touch)) return applyInput(turn, state, { name: "key", key: "back" });
    const touched = isSignedIn(state) ? applyTouch(turn, state, input.touch) : state;
    return isDeserted(state, turn.now) ? touched : keepAlive(touched, turn.now);
  }
  if (input.name === "key" && isLookingUp(state)) {
    turn.ahead = [...turn.ahead, input.key].slice(0, maxDigits);
    return state;
  }
  const before = state.name === "countdown" && input.name !== "key" ? state.under : state;
  const next = runTransition(turn, before, input) ?? before;
  if (input.name === "tick") return applyTimeout(turn, state, next);
  if (input.name === "key" && isSignedIn(next) && next.name !== "opening" && state.name !== "countdown")
    return isDeserted(state, turn.now) ? next : markActive(next, turn.now);
  if (state.name !== "countdown" || input.name === "key") return next;
  // A result has its own countdown.
  const isCancelled = !isSignedIn(next) || isMendingOrWaking(next) || next.name === "result";
  return isCancelled ? next : { ...state, under: next };
}

const runTransition = (turn: Transition, state: State, input: Input): State | undefined => {
  const row = transitions[state.name] as Partial<
    Record<InputName, (turn: Transition, state: State, input: Input) => State>
  >;
  return row[input.name]?.(turn, state, input);
};

/**
 * Starts the sign-out countdown for an inactive user, and signs them out when it ends. Runs after the state
 * has handled the timer tick itself.
 */
function applyTimeout(turn: Transition, before: State, next: State): State {
  if (before.name === "countdown") {
    if (!isSignedIn(next)) return next;
    if (turn.now < before.until) return { ...before, under: next };
    if (next.name === "copying") return stopCopying(turn, next);
    return isSale(next) ? cancelSale(turn, next) : signOutWithChange(turn, next);
  }
  if (!isSignedIn(next)) return next;
  const at = inactivityDeadline(next);
  if (at === undefined || turn.now < at) return next;
  if (isSale(next) && next.sold) return turn.leave(next);
  return next.name === "result"
    ? signOutWithChange(turn, next)
    : { name: "countdown", under: next, until: at + countdownMsFor(next.visit) };
}

/** Clears the timer on a tick, even if the tick came slightly early, so that it is set again. */
const withoutTimer = ({ wakeAt: _, ...session }: TerminalSession): TerminalSession => session;

function keepAlive(state: State, now: number): State {
  const current = withoutCountdown(state);
  return isSignedIn(current) ? markActive(current, now) : state;
}

const markActive = (state: SignedInState, now: number): SignedInState => ({
  ...state,
  visit: { ...state.visit, touchedAt: now },
});

/** Returns when an inactive user times out, or undefined in states that wait for something else. */
function inactivityDeadline(state: SignedInState): number | undefined {
  // No inactivity timeout in these states; while paying, the card reader has its own.
  if (state.name === "opening" || state.name === "paying" || isMendingOrWaking(state)) return undefined;
  if (state.name === "receipt" || (state.name === "copying" && state.card)) return undefined;
  if (state.name === "deleting" && state.waiting.length > 0) return undefined;
  if (state.name === "result") return resultEndOf(state);
  if (state.name === "change" && state.waiting !== undefined) return state.since + changeMs;
  // Allow twice the usual inactivity time after giving change, because there are coins to pick up and the
  // user might have a voucher code to write down. Do the same while a job's secret is typed, because a web
  // page reports no key presses until the whole secret is entered.
  if (state.name === "change")
    return (
      changeEndOf(state) ?? Math.max(state.since, state.visit.touchedAt) + 2 * inactivityMsFor(state.visit)
    );
  if (isSale(state) && state.waiting !== undefined) return undefined;
  if (state.name === "secret")
    return state.waiting === undefined ? state.visit.touchedAt + 2 * inactivityMsFor(state.visit) : undefined;
  return state.visit.touchedAt + inactivityMsFor(state.visit);
}

/** Returns when a count of the seconds up to `until` next changes. */
const nextSecondBefore = (until: number, now: number): number =>
  until - Math.max(0, Math.ceil((until - now) / 1000) - 1) * 1000;

/** Returns when the state next changes on its own, in monotonic time. */
function deadlineOf(state: State, now: number): number | undefined {
  switch (state.name) {
    case "idle":
      return undefined;
    case "code":
    case "pin":
      return state.touchedAt + entryMs;
    case "card-secret":
      return state.touchedAt + passwordEntryMs;
    case "checking":
    case "checking-pin":
    case "opening":
      return state.since + requestTimeoutMs;
    case "message":
    case "identify":
      return state.until;
    case "deleting":
      return state.waiting.length > 0 ? state.since + requestTimeoutMs : inactivityDeadline(state);
    case "secret":
      return state.waiting === undefined ? inactivityDeadline(state) : state.since + unlockMs;
    case "stopped":
      return Math.min(state.since + stopGiveUpMs, inactivityDeadline(state) ?? Number.POSITIVE_INFINITY);
    case "paying":
      return state.since + cardPayMs;
    case "copying":
      return state.card ? state.card.since + cardPayMs : inactivityDeadline(state);
    case "receipt":
      return state.since + receiptMsFor(state);
    case "told":
    case "copy-activity":
    case "list":
    case "job":
    case "copies":
    case "pages":
    case "choices":
    case "payer":
    case "basket":
    case "change":
    case "card-sale":
    case "notice":
    case "releasing":
    case "price-changed":
    case "question":
      return inactivityDeadline(state);
    case "result":
      return nextSecondBefore(resultEndOf(state), now);
    case "countdown":
      return nextSecondBefore(state.until, now);
    default:
      return unreachable(state);
  }
}

/**
 * Returns the last card read, for as long as the reader might report the same tap again. After sign-out the
 * card is remembered only if it is lying on the reader, so that a user who signed out by mistake can tap
 * again at once.
 */
const recentCard = ({ session: { card }, now }: Transition, state: State): TerminalSession["card"] =>
  card && now - card.at < sameCardMs && (card.lies || state.name !== "idle") ? card : undefined;

/**
 * A second card tap confirms a print or asks for the copier, but also signs the user in again. This carries the confirmation through
 * that sign-in, and drops it once the user's jobs are listed and priced.
 */
const carriedConfirmation = ({ session: { yes } }: Transition, { name }: State): TerminalSession["yes"] =>
  ["checking", "card-secret", "pin", "checking-pin", "opening"].includes(name) ? yes : undefined;

/** Finishes a step: builds the next session, and resets its single timer if the deadline has changed. */
function finishStep(
  turn: Transition,
  next: State,
  card = recentCard(turn, next),
  yes = carriedConfirmation(turn, next),
): ReturnType<typeof stepSession> {
  const state = settleQuestion(turn, next);
  const { question } = turn;
  const deadlines = [deadlineOf(state, turn.now), questionEndOf(question)].filter((at) => at !== undefined);
  const wakeAt = deadlines.length > 0 ? Math.min(...deadlines) : undefined;
  if (wakeAt !== turn.session.wakeAt)
    turn.emit(wakeAt === undefined ? { name: "wake" } : { name: "wake", at: wakeAt });
  const { terminal, printers } = turn.session;
  return {
    session: {
      terminal,
      printers,
      state,
      background: turn.background,
      next: turn.next,
      ...(card ? { card } : {}),
      ...(yes ? { yes } : {}),
      ...(turn.ahead.length > 0 ? { ahead: turn.ahead } : {}),
      ...defined({ question, wakeAt }),
    },
    effects: turn.effects,
  };
}
