// State transitions for a signed-in user who inserts coins, gets coins back, or makes copies at the copier
// beside the terminal. All of these count as user activity, like a key press. Pure.
import { defined } from "../domain/defined.ts";
import { money } from "../domain/money/money.ts";
import { toReceiptState, withoutPayment } from "./coin-change-transitions.ts";
import type { UserSession } from "./job-selection.ts";
import { toReviewState } from "./list-keys.ts";
import {
  type InputNamed,
  isSignedIn,
  type SignedInState,
  type State,
  type StateName,
} from "./states-and-timeouts.ts";
import type { Transition } from "./transition.ts";
import { stopCopying } from "./walk-up-transitions.ts";

type CoinInput = InputNamed<"coin" | "give-back" | "given-back" | "card-reverted" | "copied">;

/** Says whether an input is one for {@link applyCoinInput}: a coin, change, or copied pages. */
export const isCoinInput = (input: { readonly name: string }): input is CoinInput =>
  input.name === "coin" ||
  input.name === "give-back" ||
  input.name === "given-back" ||
  input.name === "card-reverted" ||
  input.name === "copied";

/** States in which credit is being spent or added. Coins cannot be returned during them. */
const busyStates: ReadonlySet<StateName> = new Set<StateName>([
  "releasing",
  "stopped",
  "paying",
  "price-changed",
  "question",
  "change",
]);

/**
 * Updates a signed-in terminal state after a coin was inserted, change was paid out or pages were copied.
 * Also cancels the sign-out countdown. If nobody is signed in, the state is returned unchanged.
 */
export function applyCoinInput(turn: Transition, state: State, input: CoinInput): State {
  const current = state.name === "countdown" ? state.under : state;
  if (!isSignedIn(current) || current.name === "receipt") return state;
  const touched: UserSession = { ...current.visit, touchedAt: turn.now };
  if (input.name === "copied") {
    const { name: _name, ...copied } = input;
    return { ...current, visit: { ...touched, copied } };
  }
  if (input.name === "card-reverted")
    return input.user === touched.person.id
      ? { ...current, visit: withoutPayment(touched, input.amount) }
      : state;
  if (input.name === "given-back") return handleChangeGiven(turn, state, touched, input);
  if (input.name === "coin") {
    const amount = money((touched.coins?.amount ?? 0) + input.amount);
    return leaveCreditNotice({
      ...current,
      visit: { ...touched, coins: { amount, returnable: input.returnable } },
    });
  }
  if (current.name === "copying") return stopCopying(turn, current);
  const { coins, ...visit } = touched;
  const isDispensingCard = current.name === "card-sale" && current.waiting !== undefined;
  if (!coins?.returnable || isDispensingCard || busyStates.has(current.name))
    return { ...current, visit: touched };
  // A visitor's change is known only once their last copy is charged.
  if (visit.person.guest && visit.copied?.pages) return toReceiptState(turn, touched);
  turn.request({ name: "give-back", amount: coins.amount });
  return { ...current, visit };
}

/**
 * Handles the end of paying out change. Change that could not be paid in coins becomes a voucher code. That
 * code is worth money, so it is shown no matter which screen the user was on.
 */
function handleChangeGiven(
  turn: Transition,
  state: State,
  visit: UserSession,
  { id, code, amount }: InputNamed<"given-back">,
): State {
  const problem = state.name === "change" ? state.problem : undefined;
  if (code !== undefined)
    return { name: "change", visit, since: turn.now, code, ...defined({ amount, problem }) };
  if (state.name !== "change" || state.waiting !== id) return state;
  return problem ? { name: "change", visit, since: turn.now, problem } : turn.leave(state);
}

/** After a coin, returns from a "not enough credit" notice to the documents that it was about. */
const leaveCreditNotice = (state: SignedInState): State =>
  state.name === "notice" && "refused" in state.problem && state.problem.refused === "account-limit-reached"
    ? toReviewState(state.visit)
    : state;
