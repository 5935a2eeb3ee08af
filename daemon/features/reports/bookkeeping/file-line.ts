// Gives a line of an accounting entry its account number, dates and labels. Nothing here depends on the reader,
// the box or the system's locales.
import { accountRoles } from "#domain/money/bookkeeping.ts";
import { lastDayOfMonth } from "#domain/money/closed-month.ts";
import type { EntryLine, JournalMonth } from "#domain/money/journal-entries.ts";
import { type Language, say } from "#words/index.ts";

export interface FileLine {
  readonly journal: string;
  readonly journalTitle: string;
  readonly number: string;
  /** Both such as `2026-11-30`. */
  readonly date: string;
  readonly closedOn: string;
  readonly reference: string;
  readonly account: string;
  readonly accountTitle: string;
  /** A budget's code and title; empty on other lines. */
  readonly code: string;
  readonly budget: string;
  readonly label: string;
  readonly debit: number;
  readonly credit: number;
  readonly currency: string;
}

export function toFileLine(
  line: EntryLine,
  { month, settings, reference, closedOn, currency }: JournalMonth,
): FileLine {
  const { language, accounts, journalCode } = settings;
  const account = accounts[line.role];
  const titleRole = accountRoles.find((role) => accounts[role] === account) ?? line.role;
  const budget = line.budget?.title ?? line.budget?.name ?? "";
  const labelParts = [
    say(language, `entries.kind.${line.kind}`),
    line.isReversed && say(language, "entries.reversed"),
    line.lateFor && say(language, "entries.late", { month: line.lateFor }),
    titleRole !== line.role && say(language, `entries.account.${line.role}`),
    budget || describeDetail(line, language),
  ];
  return {
    journal: journalCode,
    journalTitle: say(language, "entries.journal"),
    number: String(line.number),
    date: line.kind === "opening" ? `${month}-01` : lastDayOfMonth(month),
    closedOn,
    reference,
    account,
    accountTitle: say(language, `entries.account.${titleRole}`),
    code: line.budget?.code ?? "",
    budget,
    label: labelParts.filter(Boolean).join(" - "),
    debit: Math.max(0, -line.amount),
    credit: Math.max(0, line.amount),
    currency,
  };
}

export const withDecimalSign = (number: string, language: Language): string =>
  language === "fr" ? number.replace(".", ",") : number;

const describeDetail = ({ role, detail }: EntryLine, language: Language): string =>
  role === "vat" ? `${withDecimalSign(String(Number(detail) / 10), language)} %` : detail;
