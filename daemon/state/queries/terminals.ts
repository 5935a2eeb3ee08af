// Queries about terminals, their screens and their card readers.
import type { TerminalName } from "../../domain/ids.ts";
import type { Terminal, TerminalScreen } from "../../domain/printing.ts";
import type { ReaderProfiles } from "../../domain/reader-profile.ts";
import { keys } from "../keys.ts";
import type { QueryTable } from "./query-table.ts";

export interface TerminalQueries {
  terminal: { input: { terminal: TerminalName }; answer: Terminal | undefined };
  terminals: { input: object; answer: readonly Terminal[] };
  screen: { input: { id: string }; answer: TerminalScreen | undefined };
  /** Oldest first. */
  screens: { input: { terminal: TerminalName }; answer: readonly TerminalScreen[] };
  "reader-profiles": { input: object; answer: ReaderProfiles };
}

export const terminalQueries: QueryTable<TerminalQueries> = {
  terminal: { answer: (state, query) => state.get(keys.terminal(query.terminal)), scope: "unscoped" },
  terminals: { answer: (state) => [...state.scan("/q/terminal/")], scope: "unscoped" },
  screen: { answer: (state, query) => state.get(keys.screen(query.id)), scope: "unscoped" },
  screens: {
    answer: (state, query) =>
      [...state.scan("/q/screen/")]
        .filter(({ terminal }) => terminal === query.terminal)
        .sort((a, b) => a.createdAt - b.createdAt),
    scope: "unscoped",
  },
  "reader-profiles": { answer: (state) => state.get(keys.readerProfiles) ?? {}, scope: "unscoped" },
};
