// Writes accounting entries as CSV, or as a French "fichier des écritures comptables" (FEC) by article A47 A-1 of
// the Livre des procédures fiscales.
import { lastDayOfMonth } from "#domain/money/closed-month.ts";
import type { JournalMonth } from "#domain/money/journal-entries.ts";
import { currencyUnit } from "#domain/money/money.ts";
import { escapeCsvCell, neutralizeFormula } from "#runtime/sheets/csv-cell.ts";
import { type Language, say } from "#words/index.ts";
import { formatCsvHeader, joinCsvCells } from "../csv.ts";
import { reportMediaTypes } from "../files.ts";
import { type FileLine, withDecimalSign } from "./file-line.ts";

export interface EntryFormat {
  readonly name: string;
  readonly type: string;
  readonly header: Uint8Array;
  write(line: FileLine): Uint8Array;
}

const formatAmount = (amount: number, language: Language): string =>
  withDecimalSign((amount / currencyUnit).toFixed(2), language);

const csvColumns = [
  "journal",
  "number",
  "date",
  "reference",
  "account",
  "accountTitle",
  "code",
  "budget",
  "label",
  "debit",
  "credit",
  "currency",
] as const;

/** `first` is the month with which the file begins. */
export function csvFormat(
  { month, settings: { language, journalCode } }: JournalMonth,
  first: string,
): EntryFormat {
  const columns = csvColumns.map((name) => ({
    head: say(language, `entries.column.${name}`),
    kind: "text" as const,
  }));
  const toCell = (value: string | number): string =>
    typeof value === "number" ? formatAmount(value, language) : escapeCsvCell(value);
  return {
    name: `${journalCode}-${first === month ? month : `${first}-${month}`}.csv`,
    type: reportMediaTypes.csv,
    header: formatCsvHeader({ columns, notes: [] }, language),
    write: (line) =>
      Buffer.from(
        joinCsvCells(
          csvColumns.map((name) => toCell(line[name])),
          language,
        ),
      ),
  };
}

export const isFecAccount = (account: string): boolean => /^\d{3}/.test(account);

const toFecDate = (day: string): string => day.replaceAll("-", "");

/** The format has no quoting, and allows neither of its two separators in a text. */
const toFecText = (text: string): string =>
  neutralizeFormula(
    text
      .replace(/[\p{Cc}\p{Zl}\p{Zp}|]/gu, " ")
      .replaceAll('"', "'")
      .trim(),
  );

/** The eighteen fields of section VII, in their order. */
const fecFields: Readonly<Record<string, (line: FileLine) => string>> = {
  JournalCode: ({ journal }) => journal,
  JournalLib: ({ journalTitle }) => journalTitle,
  EcritureNum: ({ number }) => number,
  EcritureDate: ({ date }) => toFecDate(date),
  CompteNum: ({ account }) => account,
  CompteLib: ({ accountTitle }) => accountTitle,
  CompAuxNum: ({ code }) => code,
  CompAuxLib: ({ code, budget }) => (code ? budget : ""),
  PieceRef: ({ reference }) => reference,
  PieceDate: ({ date }) => toFecDate(date),
  EcritureLib: ({ label }) => label,
  Debit: ({ debit }) => formatAmount(debit, "fr"),
  Credit: ({ credit }) => formatAmount(credit, "fr"),
  EcritureLet: () => "",
  DateLet: () => "",
  ValidDate: ({ closedOn }) => toFecDate(closedOn),
  Montantdevise: () => "",
  Idevise: () => "",
};

const toFecRecord = (fields: readonly string[]): Uint8Array =>
  Buffer.from(`${fields.map(toFecText).join("\t")}\r\n`);

/** Section IX prescribes the name of the year's file. That of one month must not pass for it. */
export const fecFormat = ({ month, settings }: JournalMonth, isYear: boolean): EntryFormat => ({
  name: `${settings.siren}FEC${toFecDate(lastDayOfMonth(month))}${isYear ? "" : `_${month}`}.txt`,
  type: "text/plain; charset=utf-8",
  header: toFecRecord(Object.keys(fecFields)),
  write: (line) => toFecRecord(Object.values(fecFields).map((read) => read(line))),
});
