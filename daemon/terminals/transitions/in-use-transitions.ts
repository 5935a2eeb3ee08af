// Tells somebody whose card, phone or code cannot sign in now that the terminal is in use. The session goes on
// beneath that line, with its time limits unchanged. Pure.
import { type Input, isSignedIn, type State, type StateName } from "../states-and-timeouts.ts";
import { isDigit } from "./sign-in-transitions.ts";

/** The states in which a digit that leads nowhere is probably the next person's code. */
const statesWithoutDigits: ReadonlySet<StateName> = new Set<StateName>([
  "releasing",
  "result",
  "countdown",
  "change",
  "copying",
  "receipt",
  "card-sale",
]);

export function withInUse(state: State, isShown = true): State {
  if (!isSignedIn(state) && state.name !== "countdown") return state;
  const current = state.name === "countdown" ? state.under : state;
  const { inUse: _, ...visit } = current.visit;
  const next = { ...current, visit: isShown ? { ...visit, inUse: true as const } : visit };
  return state.name === "countdown" ? { ...state, under: next } : next;
}

/** Shows the line for a stray digit, and keeps it for the # that ends a code. Any other key or touch removes it. */
export function updateInUse(before: State, next: State, input: Input): State {
  if (input.name === "touch") return withInUse(next, false);
  if (input.name !== "key") return next;
  if (next.name !== before.name || !statesWithoutDigits.has(next.name)) return withInUse(next, false);
  return isDigit(input.key) ? withInUse(next) : next;
}
