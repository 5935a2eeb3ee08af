// Word for a printer's state, the same on every page.
import { useCallback } from "react";
import type { TerminalView } from "../../../daemon/features/terminals/routes/terminals.ts";
import { useWords, type Words } from "../../shared/words.tsx";

const states = ["idle", "processing", "stopped", "unreachable"] as const;

/** Returns the function that names a printer's state. `uri`: address of the printer, where it is at hand: some are only counted. */
export function useWordOfPrinter(): (state: string, uri?: string) => string {
  const { say } = useWords();
  return useCallback(
    (state, uri) =>
      say(
        uri?.startsWith("counted:")
          ? "printer.counted"
          : `printer.${states.find((each) => each === state) ?? "unknown"}`,
      ),
    [say],
  );
}

const deviceKinds = ["reader", "keypad", "display", "cash", "card-terminal", "vending", "dispenser"] as const;

/** Names a kind of device; an unknown keyword is shown as it is. */
export function deviceWord({ say }: Pick<Words, "say">, kind: string): string {
  const known = deviceKinds.find((each) => each === kind);
  return known ? say(`device.${known}`) : kind;
}

/** Devices of a terminal: reader, keypad, coin acceptor, screen. */
export const terminalKinds = (words: Pick<Words, "say">, { devices, screens }: TerminalView): string[] => [
  ...new Set(devices.map(({ kind }) => deviceWord(words, kind))),
  ...(screens > 0 ? [words.say("admin.terminal.screens", { n: screens })] : []),
];
