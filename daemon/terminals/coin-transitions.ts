// State transitions for a signed-in user who inserts coins, gets coins back, or makes copies at the copier
// beside the terminal. All of these count as user activity, like a key press. Pure.
import { defined } from "../domain/defined.ts";
import { money } from "../domain/money/money.ts";
import { signOutWithChange, withoutPayment } from "./coin-change-transitions.ts";
import type { UserSession } from "./job-selection.ts";
import { toReviewState } from "./list-keys.ts";
import {
  type InputNamed,
  isSignedIn,
  type SignedInState,
  type State,
  type StateName,
  type StateNamed,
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
    // The copier also reports when a print changes the credit, which does not show that anybody is there.
    const isUnused = current.name === "result" && copied.pages === 0;
    if (!isUnused) return { ...current, visit: { ...touched, copied } };
    const under = { ...current, visit: { ...current.visit, copied } };
    return state.name === "countdown" ? { ...state, under } : under;
  }
  if (input.name === "card-reverted")
    return input.user === touched.person.id
      ? { ...current, visit: withoutPayment(touched, input.amount) }
      : state;
  if (input.name === "given-back")
    return current.name === "change" && current.waiting === input.id
      ? handleChangeGiven(turn, { ...current, visit: touched }, input)
      : state;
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
  // A visitor waits for their change, because a part of it may come as a voucher that only they should read.
  if (visit.person.guest) return signOutWithChange(turn, { ...current, visit: touched });
  turn.request({ name: "give-back", amount: coins.amount });
  return { ...current, visit };
}

/** Handles the end of paying out change. What could not be paid in coins is shown as a voucher code. */
function handleChangeGiven(
  turn: Transition,
  state: StateNamed<"change">,
  { code, amount }: InputNamed<"given-back">,
): State {
  const { visit, problem } = state;
  if (code !== undefined)
    return { name: "change", visit, since: turn.now, code, ...defined({ amount, problem }) };
  return problem ? { name: "change", visit, since: turn.now, problem } : turn.leave(state);
}

/** After a coin, returns from a "not enough credit" notice to the documents that it was about. */
const leaveCreditNotice = (state: SignedInState): State =>
  state.name === "notice" && "refused" in state.problem && state.problem.refused === "account-limit-reached"
    ? toReviewState(state.visit)
    : state;
