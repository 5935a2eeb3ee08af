// Fake terminals for API tests. Each one displays and records the key presses that it receives.
import type { Accounting } from "#accounting.ts";
import { refuse } from "#domain/refusal.ts";
import type { TerminalsService } from "#features/terminals/service.ts";
import type { Terminals } from "#features/terminals/terminal-access.ts";

export function createFakeTerminals(typed: string[], accounting: Pick<Accounting, "query">): Terminals {
  const followers = new Set<() => void>();
  const screen = (): { state: string; lines: string[]; twoLines: [string, string] } => ({
    state: typed.length === 0 ? "idle" : "jobs",
    lines: ["Hall", `typed ${typed.join(" ")}`],
    twoLines: ["Hall", typed.at(-1) ?? "card?"],
  });
  const type = async (what: string): Promise<undefined> => {
    typed.push(what);
    for (const listener of followers) listener();
    return undefined;
  };
  const known = (terminal: string): boolean =>
    accounting.query({ name: "terminals" }).some((one) => one.name === terminal);
  const gone = (terminal: string) => refuse("no-such-thing", { kind: "terminal", name: terminal });

  return {
    handle: () => undefined,
    unused: async () => [],
    findReader: async () => undefined,
    surveyCoinLine: async () => undefined,
    screen: (terminal) => (known(terminal) ? screen() : undefined),
    view: (terminal) => (known(terminal) ? { state: "idle", terminal, printers: ["hall"] } : undefined),
    cards: () => typed.filter((one) => one.startsWith("card ")).length,
    press: async (terminal, keys) => (known(terminal) ? type(keys) : gone(terminal)),
    signIn: async (terminal, login) => (known(terminal) ? type(`login ${login}`) : gone(terminal)),
    read: async (terminal) => (known(terminal) ? type("a message was read") : gone(terminal)),
    touch: async (terminal) => (known(terminal) ? type("a touch") : gone(terminal)),
    searchActivity: async (terminal) => (known(terminal) ? type("an activity") : gone(terminal)),
    unlock: async (terminal) => (known(terminal) ? type("a secret") : gone(terminal)),
    simulated: () => true,
    insert: async (terminal, cents) => (known(terminal) ? type(`coin ${cents}`) : gone(terminal)),
    giveBack: (terminal) => (known(terminal) ? undefined : gone(terminal)),
    noteScreen: () => undefined,
    listScreensOpen: () => [],
    devices: () => [],
    nextCard: async () => undefined,
    nextText: async () => undefined,
    formsOf: () => [],
    formProblem: () => undefined,
    follow: (terminal, changed) => {
      if (!known(terminal)) return undefined;
      followers.add(changed);
      return () => followers.delete(changed);
    },
    card: async (terminal, number) => (known(terminal) ? type(`card ${number}`) : gone(terminal)),
    keys: async (terminal, keys) => (known(terminal) ? type(keys) : gone(terminal)),
  };
}

export const noPaymentDevices: TerminalsService["paymentDevices"] = {
  addTill: async () => undefined,
  coinAcceptorAt: () => undefined,
  tryCoin: async () => refuse("coins-not-ready"),
};
