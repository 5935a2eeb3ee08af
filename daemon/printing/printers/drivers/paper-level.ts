// Turns a printer's report of its input trays into paper levels. Pure. IPP's printer-input-tray repeats the columns of the Printer MIB's
// prtInputTable (RFC 3805), in which a level below 0 is a code: -1 other, -2 unknown, -3 at least one sheet is left.
import { defined } from "../../../domain/defined.ts";
import type { PaperLevel } from "../../../domain/paper-level.ts";
import { cut, printable } from "./printer-text.ts";

/** A production press has about ten. */
export const maxTrays = 16;
const maxNameBytes = 80;

export interface ReportedTray {
  readonly name: string;
  readonly level: number | undefined;
  readonly capacity: number | undefined;
  /** Unit of level and capacity; undefined: another one, or the printer names none. */
  readonly unit: "sheets" | "percent" | undefined;
}

/** Brother, Canon, HP and Sharp list the automatic choice of a tray as if it were one. */
const automaticChoice = /^auto(?:matic|[ -]?select)?$/i;

/** Reads the levels of the trays that hold paper. */
export const paperLevelsOf = (trays: readonly ReportedTray[]): PaperLevel[] =>
  trays
    .slice(0, maxTrays)
    .map((tray) => ({ name: cut(printable(tray.name), maxNameBytes).trim(), ...levelOf(tray) }))
    .filter(({ name }) => !automaticChoice.test(name));

function levelOf({ level = -2, capacity = -2, unit }: ReportedTray): Omit<PaperLevel, "name"> {
  if (level < 0) return { state: level === -3 ? "some" : level === -1 ? "other" : "unknown" };
  if (level === 0) return { state: "empty", level: 0 };
  const full = unit === "percent" ? 100 : capacity;
  // The last sheets of a large tray are not rounded down to an empty one.
  const percent = full > 0 ? Math.min(100, Math.max(1, Math.round((level * 100) / full))) : undefined;
  const sheets = unit === "sheets" ? level : undefined;
  return {
    state: percent === undefined && sheets === undefined ? "some" : "measured",
    ...defined({ level: percent, sheets }),
  };
}

/** Says whether a printer reported more than that it has trays. */
export const hasKnownLevel = (trays: readonly PaperLevel[] = []): boolean =>
  trays.some(({ state }) => state !== "unknown" && state !== "other");
