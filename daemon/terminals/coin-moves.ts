// Moves of a signed-in screen when coins fall in or are given back, and when pages are copied beside it. Both say "I am here", like a key. PURE.
import { defined } from "../domain/defined.ts";
import { money } from "../domain/money.ts";
import { looked } from "./list-keys.ts";
import { type InputNamed, isSignedIn, type SignedInState, type State, type StateName } from "./states.ts";
import type { Transition } from "./transition.ts";
import type { Visit } from "./visit.ts";

type CoinInput = InputNamed<"coin" | "give-back" | "given-back" | "copied">;

/** Says whether an input is one for {@link coinMoved}: a coin, change, or copied pages. */
export const isAboutCoins = (input: { readonly name: string }): input is CoinInput =>
  input.name === "coin" ||
  input.name === "give-back" ||
  input.name === "given-back" ||
  input.name === "copied";

/** The credit is being spent, or on its way: coins are given back before or afterwards. */
const busy: ReadonlySet<StateName> = new Set<StateName>([
  "releasing",
  "stopped",
  "paying",
  "price-changed",
  "question",
  "change",
]);

/** Applies a coin, change or copied pages to a signed-in state, and ends its countdown. Other states stay as they are. */
export function coinMoved(turn: Transition, state: State, input: CoinInput): State {
  const seen = state.name === "countdown" ? state.under : state;
  if (!isSignedIn(seen)) return state;
  const touched: Visit = { ...seen.visit, touchedAt: turn.now };
  if (input.name === "copied")
    return { ...seen, visit: { ...touched, copied: { pages: input.pages, amount: input.amount } } };
  if (input.name === "given-back") return givenBack(turn, state, touched, input);
  if (input.name === "coin") {
    const amount = money((touched.coins?.amount ?? 0) + input.amount);
    return afresh({ ...seen, visit: { ...touched, coins: { amount, returnable: input.returnable } } });
  }
  const { coins, ...visit } = touched;
  const isComing = seen.name === "card-sale" && seen.waiting !== undefined;
  if (!coins?.returnable || isComing || busy.has(seen.name)) return { ...seen, visit: touched };
  turn.request({ name: "give-back", amount: coins.amount });
  return { ...seen, visit };
}

/** Handles the end of giving change. A code is shown whatever the screen showed before: it is money. */
function givenBack(
  turn: Transition,
  state: State,
  visit: Visit,
  { id, code, amount }: InputNamed<"given-back">,
): State {
  const problem = state.name === "change" ? state.problem : undefined;
  if (code !== undefined)
    return { name: "change", visit, since: turn.now, code, ...defined({ amount, problem }) };
  if (state.name !== "change" || state.waiting !== id) return state;
  return problem ? { name: "change", visit, since: turn.now, problem } : turn.leave(state);
}

/** Leads back to documents that lacked credit. */
const afresh = (state: SignedInState): State =>
  state.name === "notice" && "refused" in state.problem && state.problem.refused === "account-limit-reached"
    ? looked(state.visit)
    : state;
