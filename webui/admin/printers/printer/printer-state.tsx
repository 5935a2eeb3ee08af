// Describes a printer's state and how long it has lasted, for the home page, the list and the printer's own
// page.
import type { CurrentAlertView, PrinterView, SupplyView } from "#features/printers/routes/printers.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";
import type { Tone } from "#shared/layout/theme.ts";
import { minuteMs } from "#shared/time-units.ts";
import { formatDuration } from "#words/format.ts";
import { supplyName } from "#words/printing/supplies.ts";
import { stopReasonsSentence } from "#words/reasons.ts";

export const toneOfAlert = ({ cause }: CurrentAlertView): Tone =>
  cause === "supply" ? "waiting" : cause === "offline" ? "cutoff" : "needs";

/** Names an alert in a word or two, in lower case. */
export const describeAlert = ({ say }: Words, { cause }: CurrentAlertView): string =>
  say(`printer.alert.${cause}`);

/** Returns the details that the printer reported with an alert, or the name of the supply that is low. */
export function describeStopReasons(
  { language }: Words,
  { cause, reasons, supply }: CurrentAlertView,
): string {
  if (supply) return supplyName(language, supply);
  return cause === "stopped" || cause === "offline" ? stopReasonsSentence(language, reasons.join(", ")) : "";
}

/** Returns a text such as "depuis 12 minutes". It is empty until a box has recorded the alert. */
export function formatSince({ say, language }: Words, { since }: CurrentAlertView): string {
  if (since === undefined) return "";
  const ms = Date.now() - since;
  return ms < 2 * minuteMs
    ? say("printer.just-now")
    : say("printer.since", { duration: formatDuration(language, ms) });
}

export function describePrinter(
  words: Words,
  { alerts, state, uri, outOfService }: PrinterView,
): { tone: Tone; label: string } {
  const [alert] = alerts ?? [];
  if (outOfService) return { tone: "unknown", label: words.say("audit.field.outOfService") };
  if (uri.startsWith("counted:")) return { tone: "unknown", label: words.say("printer.counted") };
  if (alert) return { tone: toneOfAlert(alert), label: describeAlert(words, alert) };
  if (state === "idle" || state === "processing")
    return { tone: "ready", label: words.say(`printer.${state}`) };
  return { tone: "unknown", label: words.say(state === "unknown" ? "printer.unknown" : "printer.elsewhere") };
}

export function PrinterState({ printer }: { readonly printer: PrinterView }) {
  const { tone, label } = describePrinter(useWords(), printer);
  return <StatusBadge tone={tone}>{label}</StatusBadge>;
}

const tonerOrder = ["#000000", "#00ffff", "#ff00ff", "#ffff00"];
const maxToners = 6;

/** Lists the toners and inks whose level the printer measures, in the order black, cyan, magenta, yellow. */
export function listToners({ supplies }: PrinterView): SupplyView[] {
  const rankOf = ({ colors: [color = ""] }: SupplyView): number =>
    tonerOrder.indexOf(color.toLowerCase()) + 1 || 9;
  return supplies
    .filter(
      ({ level, waste, colors }) =>
        level !== undefined && !waste && (colors.length > 0 || supplies.length === 1),
    )
    .sort((a, b) => rankOf(a) - rankOf(b))
    .slice(0, maxToners);
}

/** Returns the theme's muted colour for a toner, or a neutral one for any other supply. */
export function tonerColorOf({ colors: [color = ""] }: Pick<SupplyView, "colors">): string {
  const letter = "kcmy"[tonerOrder.indexOf(color.toLowerCase())];
  return letter ? `var(--quoin-toner-${letter})` : "var(--quoin-bar)";
}
