// Carries out a key of the terminal without scripts, as the key presses and touches that it stands for.
import { maxDigits } from "../states-and-timeouts.ts";
import { type TerminalHandle, toTerminalKey } from "../terminal.ts";
import { needsReview } from "./document-pages.ts";
import type { Action, PanelViewer } from "./page.ts";

export interface Typed {
  readonly typed: string;
  readonly login: string;
}

type Step = () => unknown;

/** Slips and vouchers print their digits in groups. */
const withoutSeparators = (typed: string): string => typed.replaceAll(/[\s-]/g, "");

/** Says whether a keypad could have typed this. */
export function fitsKeypad(typed: string): boolean {
  const digits = withoutSeparators(typed);
  return /^\d*$/.test(digits) && digits.length <= maxDigits;
}

/** Stops as soon as the terminal has passed to somebody else, as by a card between two steps. */
export async function performAction(
  terminal: TerminalHandle,
  action: Action,
  input: Typed,
  viewer: PanelViewer,
): Promise<void> {
  const handovers = terminal.handovers();
  for (const step of generateSteps(terminal, action, input, viewer)) {
    if (terminal.handovers() !== handovers) return;
    await step();
  }
}

function* generateSteps(
  terminal: TerminalHandle,
  action: Action,
  { typed, login }: Typed,
  viewer: PanelViewer,
): Generator<Step, void> {
  // A page that was drawn before the countdown began still has its own keys.
  if (terminal.screen().state === "countdown" && action.on !== "stay" && action.on !== "leave")
    yield () => terminal.stay();
  switch (action.on) {
    case "navigate":
      // Whoever turns the page of a stopped print may be a passer-by, who must not be taken for its owner.
      if (terminal.screen().state !== "stopped") yield () => terminal.stay();
      return;
    case "keys":
      return yield* press(terminal, action.keys);
    case "digits":
      return yield* enterDigits(terminal, withoutSeparators(typed));
    case "login":
      if (login !== "" && typed !== "") yield () => terminal.login(login, typed);
      return;
    case "secret":
      if (typed !== "") yield () => terminal.secret(typed);
      return;
    case "search":
      yield () => terminal.stay();
      return yield () => terminal.search(typed);
    case "read":
      return yield () => terminal.read(action.message);
    case "give-back":
      return yield () => terminal.giveBack();
    case "list":
      yield* press(terminal, "*");
      return yield* select(terminal, []);
    case "documents":
      return yield* printDocuments(terminal, action, viewer);
    default:
      return yield () => terminal.touch(action);
  }
}

function* press(terminal: TerminalHandle, keys: string): Generator<Step, void> {
  for (const key of [...keys].flatMap((name) => toTerminalKey(name) ?? [])) yield () => terminal.key(key);
}

/** Replaces whatever was begun on the terminal's keypad. Only a question for a number has an answer without digits. */
function* enterDigits(terminal: TerminalHandle, digits: string): Generator<Step, void> {
  const screen = terminal.screen();
  const begun = "digits" in screen ? screen.digits : 0;
  if (digits === "" && typeof begun === "number") return;
  yield* press(terminal, `${"*".repeat(typeof begun === "number" ? begun : begun.length)}${digits}#`);
}

function listRows(terminal: TerminalHandle) {
  const screen = terminal.screen();
  return screen.state === "list" ? (screen.allRows ?? screen.rows) : [];
}

/** Starts from none or all, because each change of the selection may price every document again. */
function* select(terminal: TerminalHandle, jobs: readonly string[]): Generator<Step, void> {
  if (listRows(terminal).some(({ chosen }) => chosen)) yield* press(terminal, "*");
  if (jobs.length > 1 && listRows(terminal).length > 0) yield* press(terminal, "0");
  for (const { job, chosen } of listRows(terminal))
    if (chosen !== jobs.includes(job)) yield () => terminal.touch({ on: "document", job });
}

function* printDocuments(
  terminal: TerminalHandle,
  { jobs, total }: Extract<Action, { on: "documents" }>,
  viewer: PanelViewer,
): Generator<Step, void> {
  yield* select(terminal, jobs);
  if (!listRows(terminal).some(({ chosen }) => chosen)) return;
  yield* press(terminal, "#");
  const screen = terminal.screen();
  const isPlain = (screen.state === "job" || screen.state === "basket") && !needsReview(screen, viewer);
  if (isPlain && total !== undefined) yield () => terminal.touch({ on: "print", total });
}
