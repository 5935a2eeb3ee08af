// Describes the paper level of printer trays, for the console and the command line.
import { fill, type Language } from "../say.ts";

interface TrayLevel {
  readonly state: "measured" | "empty" | "some" | "unknown" | "other";
  readonly level?: number;
  readonly sheets?: number;
}

/** Returns the printer's name for a tray, or else a numbered name from its zero-based index `place`. */
export const trayName = (language: Language, name: string, place: number): string =>
  name || fill(language, "paper-level.unnamed", { number: place + 1 });

/** Describes a tray's level, as in "70 %, about 350 sheets", or its state if the printer measures none. */
export function paperLevelText(language: Language, { state, level, sheets }: TrayLevel): string {
  if (state !== "measured") return fill(language, `paper-level.${state}`, {});
  const percent = level === undefined ? [] : [fill(language, "supply.level", { level })];
  return [
    ...percent,
    ...(sheets === undefined ? [] : [fill(language, "paper-level.sheets", { n: sheets })]),
  ].join(", ");
}
