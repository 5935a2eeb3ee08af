// Finds out how the cells of a workbook show their numbers (ECMA-376, part 1, 18.8.30 and 18.8.31).
import { dayMs } from "#domain/time-units.ts";
import { SheetRefused } from "./sheet-limits.ts";
import type { ZipEntry } from "./workbook-archive.ts";
import { decode, readPart } from "./workbook-xml.ts";

/** Excel has up to 65,490 styles, and formats of up to 255 characters. */
const maxStyles = 200_000;
const maxFormatLength = 255;
/** The numbers of the built-in formats of dates and times, those of East Asia and Thailand included. */
const builtInDateRanges = [
  [14, 22],
  [27, 36],
  [45, 47],
  [50, 58],
  [71, 81],
] as const;
/** A format below this number is built in, whatever code the file gives for it. */
const firstCustomFormat = 100;
const builtInDuration = 46;
const datePart = /^(?:[ymdhseg]+|a{3,5}|[ap]m?)$/;

/** The number of 1 January 1970, in workbooks that count from 1900 and from 1904. */
const unixEpochDays = { 1900: 25_569, 1904: 24_107 } as const;

export type FirstYear = keyof typeof unixEpochDays;

/** A number stands for a format of that many zeros, which fills up a whole number, such as a PIN. */
export type NumberFormat = "number" | "date" | "duration" | number;

/** Spreadsheets keep only 15 digits. */
export const exactDigits = 15;

/** A longer number has lost digits, and gets the exponent form. A formula's 0.30000000000000004 becomes 0.3. */
export const formatNumber = (number: number): string =>
  Math.abs(number) >= 10 ** exactDigits
    ? number.toExponential(2)
    : String(Number(number.toPrecision(exactDigits)));

/** Writes a workbook's number of a day as YYYY-MM-DD. Less than a day is a time alone. */
export function formatDate(days: number, firstYear: FirstYear): string {
  if (days >= 0 && days < 1) return formatDuration(days);
  // Excel counts a 29 February 1900, which did not exist.
  const counted = firstYear === 1900 && days >= 1 && days < 60 ? days + 1 : days;
  return new Date(Math.floor((counted - unixEpochDays[firstYear]) * dayMs)).toISOString().slice(0, 10);
}

/** Writes a number of days as HH:MM:SS. */
export function formatDuration(days: number): string {
  const seconds = Math.round((Math.abs(days) * dayMs) / 1000);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return (days < 0 ? "-" : "") + parts.map((part) => String(part).padStart(2, "0")).join(":");
}

/** Lists the format of each style of cells, by the style's number. */
export async function readNumberFormats(entry: ZipEntry | undefined): Promise<readonly NumberFormat[]> {
  const custom = new Map<number, NumberFormat>();
  const baseFormats: number[] = [];
  const formats: number[] = [];
  let list = "";
  if (entry)
    await readPart(entry, {
      open: (name, getAttributes) => {
        if (name === "numFmts" || name === "cellStyleXfs" || name === "cellXfs") list = name;
        if (name !== "numFmt" && name !== "xf") return;
        const { numFmtId, formatCode = "", xfId } = getAttributes();
        if (list === "numFmts") custom.set(Number(numFmtId), classifyFormat(decode(formatCode)));
        if (list === "cellStyleXfs") baseFormats.push(Number(numFmtId));
        if (list === "cellXfs") formats.push(Number(numFmtId ?? baseFormats[Number(xfId)]));
        if (custom.size + baseFormats.length + formats.length > maxStyles) throw new SheetRefused("too-much");
      },
      close: (name) => {
        if (name === list) list = "";
      },
    });
  return formats.map((format) => {
    if (format >= firstCustomFormat) return custom.get(format) ?? "number";
    if (format === builtInDuration) return "duration";
    return builtInDateRanges.some(([first, last]) => format >= first && format <= last) ? "date" : "number";
  });
}

function classifyFormat(code: string): NumberFormat {
  if (code.length > maxFormatLength) return "number";
  const zeros = /^(0{2,})(?:;|$)/.exec(code)?.[1];
  if (zeros) return zeros.length;
  if (!isDateFormat(code)) return "number";
  return /\[(?:h+|m+|s+)\]/i.test(code) ? "duration" : "date";
}

/** A format shows a date if one of its sections has only parts of dates, apart from literal text and colours. */
function isDateFormat(code: string): boolean {
  return code
    .toLowerCase()
    .replaceAll(/\\.|"[^"]*"/g, " ")
    .replaceAll(/([smhd]\]?)[.,]0{1,3}/g, "$1")
    .replaceAll(/\[([smhd]{1,2})\]|\[[^\]]*\]/g, "$1")
    .split(";")
    .some((section) => section.match(/[a-z0#?%]+/g)?.every((part) => datePart.test(part)));
}
