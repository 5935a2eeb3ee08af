// Describes why a printer has stopped. It is separate from reasons.ts so that pages importing that file do
// not load this text.
import { reasonsSentence } from "../reasons.ts";
import { fill, type Language } from "../say.ts";

/** Describes a stopped printer's reasons, or says that it gives none. */
export const standstillSentence = (language: Language, reasons: readonly string[]): string =>
  reasonsSentence(language, reasons) || fill(language, "screen.stopped.unsaid", {});
