// Converts a printer's report of its input trays to paper levels. Pure. IPP's printer-input-tray mirrors the
// Printer MIB's prtInputTable (RFC 3805), where a negative level is a code: -1 other, -2 unknown, -3 at least
// one sheet left.
import { defined } from "#domain/defined.ts";
import type { PaperLevel } from "#domain/printers/paper-level.ts";
import { toPrintableLine, truncateToBytes } from "./printer-text.ts";

/** Even a production press has only about ten trays. */
export const maxTrays = 16;
const maxNameBytes = 80;

export interface ReportedTray {
  readonly name: string;
  readonly level: number | undefined;
  readonly capacity: number | undefined;
  /** The unit of `level` and `capacity`; undefined if the printer names another or none. */
  readonly unit: "sheets" | "percent" | undefined;
}

/** Brother, Canon, HP and Sharp list automatic tray selection as if it were a tray. */
const automaticChoice = /^auto(?:matic|[ -]?select)?$/i;

/** Converts reported trays to paper levels, skipping automatic selection. */
export const paperLevelsOf = (trays: readonly ReportedTray[]): PaperLevel[] =>
  trays
    .slice(0, maxTrays)
    .map((tray) => ({
      name: truncateToBytes(toPrintableLine(tray.name), maxNameBytes).trim(),
      ...levelOf(tray),
    }))
    .filter(({ name }) => !automaticChoice.test(name));

function levelOf({ level = -2, capacity = -2, unit }: ReportedTray): Omit<PaperLevel, "name"> {
  if (level < 0) return { state: level === -3 ? "some" : level === -1 ? "other" : "unknown" };
  if (level === 0) return { state: "empty", level: 0 };
  const full = unit === "percent" ? 100 : capacity;
  // At least 1 %, so that a large tray's last sheets do not show as empty.
  const percent = full > 0 ? Math.min(100, Math.max(1, Math.round((level * 100) / full))) : undefined;
  const sheets = unit === "sheets" ? level : undefined;
  return {
    state: percent === undefined && sheets === undefined ? "some" : "measured",
    ...defined({ level: percent, sheets }),
  };
}

/** Says whether the printer reported a usable level for any tray. */
export const hasKnownLevel = (trays: readonly PaperLevel[] = []): boolean =>
  trays.some(({ state }) => state !== "unknown" && state !== "other");
