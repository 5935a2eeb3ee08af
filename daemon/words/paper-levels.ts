// Paper in trays, in words: for the console and the command line.
import { fill, type Language } from "./say.ts";

interface TrayLevel {
  readonly state: "measured" | "empty" | "some" | "unknown" | "other";
  readonly level?: number;
  readonly sheets?: number;
}

/** The printer's name for a tray, or its place among the trays, counted from 0. */
export const trayName = (language: Language, name: string, place: number): string =>
  name || fill(language, "paper-level.unnamed", { number: place + 1 });

/** "70 %, about 350 sheets", or what the printer says instead of a level. */
export function paperLevelText(language: Language, { state, level, sheets }: TrayLevel): string {
  if (state !== "measured") return fill(language, `paper-level.${state}`, {});
  const percent = level === undefined ? [] : [fill(language, "supply.level", { level })];
  return [
    ...percent,
    ...(sheets === undefined ? [] : [fill(language, "paper-level.sheets", { n: sheets })]),
  ].join(", ");
}
