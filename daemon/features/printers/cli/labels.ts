// Translates the API's keywords for display: the states of printers and devices, and the kinds of ledger
// rows. With `--json` the keywords are printed unchanged.

import { reasonsSentence } from "../../../words/reasons.ts";
import { fill, isKey, type Language, say } from "../../../words/say.ts";
import type { PrinterView } from "../routes/printers.ts";
import type { QueueView } from "../routes/queues.ts";

/** Translates a keyword, or returns it unchanged if it has no translation. */
const translateKeyword = (language: Language, key: string, keyword: string): string =>
  isKey(key) ? fill(language, key, {}) : keyword;

/** Says a printer's state in words, followed by its reasons. */
export const printerLabel = (
  language: Language,
  { state, reasons }: Pick<PrinterView, "reasons"> & { readonly state: string },
): string =>
  [translateKeyword(language, `printer.${state}`, state), reasonsSentence(language, reasons)]
    .filter((part) => part !== "")
    .join(", ");

/** Names the mode of a queue. */
export const modeLabel = (language: Language, mode: QueueView["mode"]): string =>
  say(language, `mode.${mode}`);
/** Returns the label for how reliably a queue requires a job's sender to be identified. */
export const minStrengthLabel = (language: Language, minStrength: QueueView["least"]): string =>
  say(language, `least.${minStrength}`);

/** Names the kind and the state of a device; unknown keywords are shown as they are. */
export const deviceLabel = (
  language: Language,
  { kind, state }: { readonly kind: string; readonly state: string },
): string =>
  `${translateKeyword(language, `device.${kind}`, kind)}, ${translateKeyword(language, `device.${state}`, state)}`;

/** Names the kind of a ledger row; an unknown keyword is shown as it is. */
export const rowLabel = (language: Language, kind: string): string =>
  translateKeyword(language, kind === "job" ? "thing.job" : `money.${kind}`, kind);
