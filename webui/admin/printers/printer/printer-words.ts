// Labels for printer states and terminal devices, shared by all pages.
import { useCallback } from "react";
import type { TerminalView } from "#features/terminals/routes/terminals.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { nameDevice } from "#words/printing/device-names.ts";

const states = ["idle", "processing", "stopped", "unreachable"] as const;

/**
 * Returns a function that gives the label for a printer's state. Pass that function the printer's `uri` if
 * known. A `counted:` URI marks a printer whose jobs the box counts but does not send itself, and such a
 * printer gets a special label.
 */
export function usePrinterStateLabel(): (state: string, uri?: string) => string {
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

/** Lists the labels of a terminal's devices, such as reader, keypad, coin acceptor and screen. */
export const listTerminalDevices = (words: Words, { devices, screens }: TerminalView): string[] => [
  ...new Set(devices.map(({ kind }) => nameDevice(words.language, { kind }))),
  ...(screens > 0 ? [words.say("admin.terminal.screens", { n: screens })] : []),
];
