// Adds typographic apostrophes and French non-breaking spaces, so that chapters can be written on any
// keyboard.
import type { Language } from "#words/index.ts";

const narrowNoBreakSpace = "\u202f";
const noBreakSpace = "\u00a0";

export function typeset(language: Language, text: string): string {
  const withApostrophes = text.replaceAll(/(?<=[\p{L}\d])'(?=\p{L})/gu, "’");
  if (language !== "fr") return withApostrophes;
  return withApostrophes
    .replaceAll(/[ \u00a0\u202f]([;?!])/g, `${narrowNoBreakSpace}$1`)
    .replaceAll(/[ \u00a0\u202f](:|»|%|€)/g, `${noBreakSpace}$1`)
    .replaceAll(/«[ \u00a0\u202f]/g, `«${noBreakSpace}`);
}
