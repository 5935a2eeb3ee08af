// State transitions for a signed-in user who inserts coins, gets coins back, or makes copies at the copier
// beside the terminal. They may be the next person's, so they prolong only a session that copies. Pure.
import { defined } from "#domain/defined.ts";
import { money } from "#domain/money/money.ts";
import type { UserSession } from "../job-selection.ts";
import { toReviewState } from "../list-keys.ts";
import { isCopierOpen, isProlongedByDevices } from "../open-copier.ts";
import {
  type InputNamed,
  isSignedIn,
  type SignedInState,
  type State,
  type StateName,
  type StateNamed,
  withoutCountdown,
} from "../states-and-timeouts.ts";
import { stopCopying } from "../walk-up/walk-up-transitions.ts";
import { signOutWithChange, toReceiptState, withoutPayment } from "./coin-change-transitions.ts";
import { dropCreditMessages } from "./message-transitions.ts";
import type { Transition } from "./transition.ts";

type CoinInput = InputNamed<"coin" | "give-back" | "given-back" | "card-reverted" | "copied">;

/** Says whether an input is one for {@link applyCoinInput}: a coin, change, or copied pages. */
export const isCoinInput = (input: { readonly name: string }): input is CoinInput =>
  input.name === "coin" ||
  input.name === "give-back" ||
  input.name === "given-back" ||
  input.name === "card-reverted" ||
  input.name === "copied";

/** States in which credit is being spent or added. Coins cannot be returned during them. */
export const busyStates: ReadonlySet<StateName> = new Set<StateName>([
  "releasing",
  "stopped",
  "paying",
  "price-changed",
  "question",
  "change",
]);

/**
 * Updates a signed-in terminal state after a coin was inserted, change was paid out or pages were copied.
 * If nobody is signed in, the state is returned unchanged.
 */
export function applyCoinInput(turn: Transition, state: State, input: CoinInput): State {
  const current = withoutCountdown(state);
  if (!isSignedIn(current) || current.name === "receipt") return state;
  const isActivity =
    isProlongedByDevices(current) && (input.name !== "copied" || hasNews(current.visit, input));
  const visit = isActivity ? { ...current.visit, touchedAt: turn.now } : current.visit;
  const next = applyToSession(turn, { ...current, visit }, input);
  const goesOn = state.name === "countdown" && !isActivity && isSignedIn(next) && next.name !== "change";
  return goesOn && next.name !== "receipt" ? { ...state, under: next } : next;
}

/** The copier also reports when it opens and when the credit changes, which does not show that anybody is there. */
const hasNews = ({ copied }: UserSession, { pages, left }: InputNamed<"copied">): boolean =>
  pages !== (copied?.pages ?? 0) || left !== copied?.left;

function applyToSession(turn: Transition, current: SignedInState, input: CoinInput): State {
  const { visit } = current;
  if (input.name === "copied") {
    const { name: _name, ...copied } = input;
    if (!isCopierOpen(visit)) return current;
    const counted: UserSession = { ...visit, copied, ...(copied.pages > 0 ? { copier: "asked" } : {}) };
    if (!copied.beyondCredit || current.name === "change") return { ...current, visit: counted };
    // The next coin would pay this debt, and it may be the next person's.
    turn.leavePrinting(current);
    return toReceiptState(turn, counted);
  }
  if (input.name === "card-reverted")
    return input.user === visit.person.id
      ? { ...current, visit: withoutPayment(visit, input.amount) }
      : current;
  if (input.name === "given-back")
    return current.name === "change" && current.waiting === input.id
      ? handleChangeGiven(turn, current, input)
      : current;
  if (input.name === "coin") {
    const amount = money((visit.coins?.amount ?? 0) + input.amount);
    return leaveCreditNotice(turn, {
      ...current,
      visit: { ...visit, coins: { amount, returnable: input.returnable } },
    });
  }
  if (current.name === "copying") return stopCopying(turn, current);
  const { coins, ...withoutCoins } = visit;
  const isDispensingCard = current.name === "card-sale" && current.waiting !== undefined;
  if (!coins?.returnable || isDispensingCard || busyStates.has(current.name)) return current;
  // A visitor waits for their change, because a part of it may come as a voucher that only they should read.
  if (visit.person.guest) return signOutWithChange(turn, current);
  turn.request({ name: "give-back", amount: coins.amount });
  return { ...current, visit: withoutCoins };
}

/** Shows the coins that fell out and the voucher for the rest, if there is any of either. */
function handleChangeGiven(
  turn: Transition,
  state: StateNamed<"change">,
  { returned, code, amount }: InputNamed<"given-back">,
): State {
  const { visit, problem } = state;
  if (!returned && code === undefined && !problem) return turn.leave(state);
  return { name: "change", visit, since: turn.now, ...defined({ returned, code, amount, problem }) };
}

/** After a coin, returns from a "not enough credit" notice to the documents that it was about. */
const leaveCreditNotice = (turn: Transition, state: SignedInState): State =>
  state.name === "notice" && "refused" in state.problem && state.problem.refused === "account-limit-reached"
    ? toReviewState(state.visit)
    : dropCreditMessages(turn, state);
