// Labels for printer states and terminal devices, shared by all pages.
import { useCallback } from "react";
import type { TerminalView } from "../../../daemon/features/terminals/routes/terminals.ts";
import { useWords, type Words } from "../../shared/words.tsx";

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

const deviceKinds = ["reader", "keypad", "display", "cash", "card-terminal", "vending", "dispenser"] as const;

/** Returns the label for a kind of device. An unknown keyword is returned unchanged. */
export function formatDeviceKind({ say }: Pick<Words, "say">, kind: string): string {
  const known = deviceKinds.find((each) => each === kind);
  return known ? say(`device.${known}`) : kind;
}

/** Lists the labels of a terminal's devices, such as reader, keypad, coin acceptor and screen. */
export const listTerminalDevices = (
  words: Pick<Words, "say">,
  { devices, screens }: TerminalView,
): string[] => [
  ...new Set(devices.map(({ kind }) => formatDeviceKind(words, kind))),
  ...(screens > 0 ? [words.say("admin.terminal.screens", { n: screens })] : []),
];
