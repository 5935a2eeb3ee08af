// The state machine of a terminal, as a table: state × input → state and effects. PURE: the time is an argument, the world answers
// later. A pair that the table lacks changes nothing: a late answer, a key that means nothing there.
//
//   idle ──card──▶ checking ──known──▶ (pin ──#──▶ checking-pin) ──▶ opening ──listed, priced──▶ list
//   idle ──login──▶ checking ──known──▶ opening: a password is the whole proof
//   idle ──identify──▶ identify, which does what idle does and ends by itself: no visit is disturbed
//   idle ──digit─▶ code ──#──▶ checking                                └─ automatic release ──▶ releasing, or where it costs less
//                                                                         elsewhere job or basket, until # or the same card again
//   opening ──the copier asks──▶ copy-activity: a digit for an activity ▶ list · * ▶ list, without copies
//   what the box has to tell comes between opening and list: * goes on, every other key is the list's
//   list: 1–9 choose · 0 all · # ▶ job (one chosen, or only one there) or basket (several) · * signs out
//   notice, result, price-changed, and a basket that the card alone opened: digits are the list's
//   job: 1 copies · 2 colour · 3 sides · 4 delete · 5 printer · 6 staple and holes · 7 which pages · 8 pages on a side · 0 the rest of these
//        # ▶ releasing, or secret where it is locked · * ▶ list          basket: 4, 5, #, *
//   job, basket ──# without enough credit, where cards pay──▶ paying ──paid──▶ releasing
//   releasing ──stopped──▶ stopped: 1 wait · 2 stop and refund       releasing ──price-changed──▶ # accepts · * leaves it waiting
//   releasing ──asked──▶ question: # yes, or a digit for an activity · * leaves it waiting
//   releasing ──last one ended──▶ result ──#──▶ list
//   idle ──# where cards are sold──▶ card-sale: # buys, once the coins cover it · * gives them back ──▶ change
//   any signed-in state ──coin──▶ the same, with more credit
//   any signed-in state ──30 s quiet──▶ countdown ──10 s──▶ idle     any state ──card──▶ checking, the visit before it over
import { unreachable } from "../domain/bug.ts";
import { defined } from "../domain/defined.ts";
import type { PrinterName, TerminalName } from "../domain/ids.ts";
import { optionMoves } from "./option-moves.ts";
import { changingMoves } from "./ticket-moves.ts";
import { changeMoves } from "./change-moves.ts";
import { coinMoved, isAboutCoins } from "./coin-moves.ts";
import { copyMoves } from "./copy-moves.ts";
import { choosingMoves, yesOf } from "./list-moves.ts";
import { payingMoves } from "./paying-moves.ts";
import { backgroundHears, deserted, releasingMoves } from "./release-moves.ts";
import { givenUp, holdsMoney, isSale, saleMoves } from "./sale-moves.ts";
import { unlockingMoves } from "./unlock-moves.ts";
import { signingInMoves } from "./sign-in-moves.ts";
import { tellingMoves } from "./message-moves.ts";
import {
  answerMs,
  cardPayMs,
  automaticResultMs,
  countdownFor,
  type Effect,
  entryMs,
  type Input,
  type InputName,
  isSignedIn,
  mostDigits,
  quietFor,
  type Session,
  sameCardMs,
  type SignedInState,
  type State,
  type StateName,
  stopGiveUpMs,
  unlockMs,
} from "./states.ts";
import { type TransitionTable, Transition } from "./transition.ts";

const table: TransitionTable = {
  ...signingInMoves,
  ...tellingMoves,
  ...copyMoves,
  ...choosingMoves,
  ...changingMoves,
  ...optionMoves,
  ...unlockingMoves,
  ...payingMoves,
  ...changeMoves,
  ...saleMoves,
  ...releasingMoves,
  countdown: {
    // The key says "I am here". On the list and the screens before it, it does what it always does: nothing is printed there by one key.
    // Elsewhere it was not meant for a hidden screen.
    key: (turn, { under }, input) => {
      const isListKey = input.key !== "back" && under.visit.rows.length > 0 && besideList.has(under.name);
      const seen: SignedInState = under.name === "told" ? { ...under, since: turn.now } : under;
      const next = isListKey ? cell(turn, seen, input) : undefined;
      return touched(next && isSignedIn(next) ? next : under, turn.now);
    },
  },
};

/** Screens where digits and # lead to the list or to the page of a document, never to paper. */
const besideList: ReadonlySet<StateName> = new Set<StateName>(["told", "list", "notice", "result"]);

/** Creates the idle session of a terminal beside these printers. */
export const newSession = (terminal: TerminalName, printers: readonly PrinterName[]): Session => ({
  terminal,
  printers,
  state: { name: "idle" },
  background: [],
  next: 1,
});

/** Applies one input to a session; returns the next session and the effects to run. */
export function step(
  session: Session,
  input: Input,
  now: number,
): { readonly session: Session; readonly effects: readonly Effect[] } {
  const turn = new Transition(input.name === "tick" ? unset(session) : session, now);
  if (input.name === "card") return cardRead(turn, input.number);
  if (input.name === "stay") return done(turn, stayed(session.state, now));
  if (isAboutCoins(input)) return done(turn, coinMoved(turn, session.state, input));
  if (backgroundHears(turn, input)) return done(turn, session.state);
  return done(turn, caughtUp(turn, moved(turn, session.state, input)));
}

/** A card ends whatever was here and begins its own visit. One that lies on its reader is read again and again, and is one card. */
function cardRead(turn: Transition, number: string): ReturnType<typeof step> {
  const { session, now } = turn;
  const { state, card } = session;
  if (holdsMoney(state)) return done(turn, state);
  if (card?.number === number && now - card.at < sameCardMs)
    return done(turn, state, { number, at: now, lies: true });
  if (isSignedIn(state)) turn.leave(state);
  if (state.name === "countdown") turn.leave(state.under);
  turn.ahead = [];
  const id = turn.request({ name: "sign-in-by-card", number });
  return done(
    turn,
    { name: "checking", id, since: now },
    { number, at: now, lies: false },
    yesOf(state, now),
  );
}

const isLookingUp = ({ name }: State): boolean =>
  name === "checking" || name === "checking-pin" || name === "opening";

/** Replays keys that were pressed during a query, on the resulting screen. None of them accepts a price, which was not shown yet. */
function caughtUp(turn: Transition, state: State): State {
  let next = state;
  while (next.name === "pin" || next.name === "told" || next.name === "list") {
    const [key, ...ahead] = turn.ahead;
    if (key === undefined) break;
    turn.ahead = ahead;
    next = cell(turn, next, { name: "key", key }) ?? next;
  }
  if (!isLookingUp(next)) turn.ahead = [];
  return next;
}

function moved(turn: Transition, state: State, input: Input): State {
  if (input.name === "key" && isLookingUp(state)) {
    turn.ahead = [...turn.ahead, input.key].slice(0, mostDigits);
    return state;
  }
  const before = state.name === "countdown" && input.name !== "key" ? state.under : state;
  const next = cell(turn, before, input) ?? before;
  if (input.name === "tick") return overdue(turn, state, next);
  if (input.name === "key" && isSignedIn(next) && next.name !== "opening" && state.name !== "countdown")
    return deserted(state, turn.now) ? next : touched(next, turn.now);
  if (state.name !== "countdown" || input.name === "key") return next;
  // A printer that stops needs its owner for minutes, not for the seconds left.
  return isSignedIn(next) && next.name !== "stopped" ? { ...state, under: next } : next;
}

const cell = (turn: Transition, state: State, input: Input): State | undefined => {
  const row = table[state.name] as Partial<
    Record<InputName, (turn: Transition, state: State, input: Input) => State>
  >;
  return row[input.name]?.(turn, state, input);
};

/** Applies the passing of time to a visit, after the state's own move. */
function overdue(turn: Transition, before: State, next: State): State {
  if (before.name === "countdown") {
    if (!isSignedIn(next)) return next;
    if (turn.now < before.until) return { ...before, under: next };
    return isSale(next) ? givenUp(turn, next) : turn.leave(next);
  }
  if (!isSignedIn(next)) return next;
  const at = quietAt(next);
  if (at === undefined || turn.now < at) return next;
  return (next.name === "result" && next.automatic) || (isSale(next) && next.sold)
    ? turn.leave(next)
    : { name: "countdown", under: next, until: at + countdownFor(next.visit) };
}

/** A tick uses the timer up, even one that came a hair early. */
const unset = ({ wakeAt: _, ...session }: Session): Session => session;

function stayed(state: State, now: number): State {
  const seen = state.name === "countdown" ? state.under : state;
  return isSignedIn(seen) ? touched(seen, now) : state;
}

const touched = (state: SignedInState, now: number): SignedInState => ({
  ...state,
  visit: { ...state.visit, touchedAt: now },
});

/** Time at which a visit is quiet too long; undefined where it waits for something else. */
function quietAt(state: SignedInState): number | undefined {
  // The card reader gives up by itself.
  if (state.name === "opening" || state.name === "stopped" || state.name === "paying") return undefined;
  if (state.name === "deleting" && state.waiting.length > 0) return undefined;
  if (state.name === "result" && state.automatic && !state.visit.copied && !state.visit.asksCopies)
    return Math.max(state.since, state.visit.touchedAt) + automaticResultMs;
  // A word of letters is typed on a page, which says nothing before it is whole.
  // Hoppers turn for seconds, and a code is written down.
  if (state.name === "change")
    return Math.max(state.since, state.visit.touchedAt) + 2 * quietFor(state.visit);
  if (isSale(state) && state.waiting !== undefined) return undefined;
  if (state.name === "secret")
    return state.waiting === undefined ? state.visit.touchedAt + 2 * quietFor(state.visit) : undefined;
  return state.visit.touchedAt + quietFor(state.visit);
}

/** Time at which the state changes by itself, in the session's own time. */
function deadline(state: State, now: number): number | undefined {
  switch (state.name) {
    case "idle":
      return undefined;
    case "code":
    case "pin":
      return state.touchedAt + entryMs;
    case "checking":
    case "checking-pin":
    case "opening":
      return state.since + answerMs;
    case "message":
    case "identify":
      return state.until;
    case "deleting":
      return state.waiting.length > 0 ? state.since + answerMs : quietAt(state);
    case "secret":
      return state.waiting === undefined ? quietAt(state) : state.since + unlockMs;
    case "stopped":
      return state.since + stopGiveUpMs;
    case "paying":
      return state.since + cardPayMs;
    case "told":
    case "copy-activity":
    case "list":
    case "job":
    case "copies":
    case "pages":
    case "choices":
    case "basket":
    case "change":
    case "card-sale":
    case "notice":
    case "releasing":
    case "price-changed":
    case "question":
    case "result":
      return quietAt(state);
    // Each second is another screen.
    case "countdown":
      return state.until - Math.max(0, Math.ceil((state.until - now) / 1000) - 1) * 1000;
    default:
      return unreachable(state);
  }
}

/**
 * A card's number is kept no longer than a repeat could follow, and after a visit only where it was seen to lie there: a user who left by
 * mistake shows it again at once.
 */
const lately = ({ session: { card }, now }: Transition, state: State): Session["card"] =>
  card && now - card.at < sameCardMs && (card.lies || state.name !== "idle") ? card : undefined;

/** Until its owner's jobs have their prices again. */
const stillYes = ({ session: { yes } }: Transition, { name }: State): Session["yes"] =>
  name === "checking" || name === "pin" || name === "checking-pin" || name === "opening" ? yes : undefined;

/** The step is made; the one timer is set anew where it has changed. */
function done(
  turn: Transition,
  state: State,
  card = lately(turn, state),
  yes = stillYes(turn, state),
): ReturnType<typeof step> {
  const wakeAt = deadline(state, turn.now);
  if (wakeAt !== turn.session.wakeAt)
    turn.tell(wakeAt === undefined ? { name: "wake" } : { name: "wake", at: wakeAt });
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
      ...defined({ wakeAt }),
    },
    effects: turn.effects,
  };
}
