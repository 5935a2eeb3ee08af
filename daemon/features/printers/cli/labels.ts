// Names of the box's keywords for people: states of printers and devices, kinds of rows. Programs read the keywords (`--json`).
import type { PrinterView } from "../routes/printers.ts";
import type { QueueView } from "../routes/queues.ts";
import { reasonsSentence } from "../../../words/reasons.ts";
import { fill, isKey, type Language, say } from "../../../words/say.ts";

/** A keyword that has no words yet is better shown than hidden. */
const labelled = (language: Language, key: string, keyword: string): string =>
  isKey(key) ? fill(language, key, {}) : keyword;

/** Says a printer's state in words, followed by its reasons. */
export const printerLabel = (
  language: Language,
  { state, reasons }: Pick<PrinterView, "reasons"> & { readonly state: string },
): string =>
  [labelled(language, `printer.${state}`, state), reasonsSentence(language, reasons)]
    .filter((part) => part !== "")
    .join(", ");

/** Names the mode of a queue. */
export const modeLabel = (language: Language, mode: QueueView["mode"]): string =>
  say(language, `mode.${mode}`);
/** Names the least strength that a queue asks of senders. */
export const leastLabel = (language: Language, least: QueueView["least"]): string =>
  say(language, `least.${least}`);

/** Names the kind and the state of a device; unknown keywords are shown as they are. */
export const deviceLabel = (
  language: Language,
  { kind, state }: { readonly kind: string; readonly state: string },
): string => `${labelled(language, `device.${kind}`, kind)}, ${labelled(language, `device.${state}`, state)}`;

/** Names the kind of a ledger row; an unknown keyword is shown as it is. */
export const rowLabel = (language: Language, kind: string): string =>
  labelled(language, kind === "job" ? "thing.job" : `money.${kind}`, kind);
