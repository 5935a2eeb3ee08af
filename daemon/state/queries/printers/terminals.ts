// Queries about terminals, their screens and their card readers.

import type { TerminalName } from "#domain/ids.ts";
import type { Terminal, TerminalScreen } from "#domain/printers/printing.ts";
import type { ReaderProfiles } from "#domain/printers/reader-profile.ts";
import { keys } from "#state/storage/keys.ts";
import type { QueryTable } from "../query-table.ts";
import { withPrintersInScope } from "../scope-rules.ts";

export interface TerminalQueries {
  terminal: { input: { terminal: TerminalName }; answer: Terminal | undefined };
  terminals: { input: object; answer: readonly Terminal[] };
  screen: { input: { id: string }; answer: TerminalScreen | undefined };
  /** Oldest first. */
  screens: { input: { terminal: TerminalName }; answer: readonly TerminalScreen[] };
  /** Whether any screen may use plain HTTP. */
  "has-plain-screens": { input: object; answer: boolean };
  /** The terminals with a screen that may use plain HTTP only because an earlier release linked it. */
  "terminals-with-undecided-screens": { input: object; answer: readonly TerminalName[] };
  "reader-profiles": { input: object; answer: ReaderProfiles };
}

export const terminalQueries: QueryTable<TerminalQueries> = {
  terminal: {
    answer: (state, query) => state.get(keys.terminal(query.terminal)),
    scope: { filter: withPrintersInScope },
  },
  terminals: {
    answer: (state) => [...state.scan("/q/terminal/")],
    scope: { filter: (all, scope) => all.flatMap((terminal) => withPrintersInScope(terminal, scope) ?? []) },
  },
  screen: { answer: (state, query) => state.get(keys.screen(query.id)), scope: "unscoped" },
  screens: {
    answer: (state, query) =>
      [...state.scan("/q/screen/")]
        .filter(({ terminal }) => terminal === query.terminal)
        .sort((a, b) => a.createdAt - b.createdAt),
    scope: { filter: (all, scope) => all.filter(({ terminal }) => scope.includesTerminal(terminal)) },
  },
  "has-plain-screens": {
    answer: (state) => [...state.scan("/q/screen/")].some(({ needsTls }) => !needsTls),
    scope: "unscoped",
  },
  "terminals-with-undecided-screens": {
    answer: (state) => {
      const undecided = [...state.scan("/q/screen/")].filter(({ needsTls }) => needsTls === undefined);
      return [...new Set(undecided.map(({ terminal }) => terminal))];
    },
    scope: "unscoped",
  },
  "reader-profiles": { answer: (state) => state.get(keys.readerProfiles) ?? {}, scope: "unscoped" },
};
