// Reports about money: transactions by kind, and one user's account statement.

import { suspenseAccount } from "#domain/ids.ts";
import type { AdjustmentPurpose, UnpaidOrigin } from "#domain/money/credit-origin.ts";
import { findMovement, movements, type PaymentMeans } from "#domain/money/movement.ts";
import { noSums, type ReportResult, type ReportSums } from "#domain/reports/report.ts";
import { sumBy, totalAmount } from "#domain/sum.ts";
import { movementLabelOf } from "#words/money/movement-label.ts";
import { type Language, say } from "#words/say.ts";
import type { ReportTable, ReportTableRow, TableParts } from "./table.ts";

/** The titles of the tills of payment devices, by the names that the box gave them. */
type DeviceTills = ReadonlyMap<string, string>;

/**
 * Builds the report table of money transactions, grouped by kind. The name of a report line also gives the
 * contra account (the account that the money came from or went to), if that shows where the credit came from.
 */
export function transactionsTable(
  {
    name,
    language,
    currency,
    period,
    missing = [],
    deviceTills,
  }: TableParts & { readonly deviceTills?: DeviceTills },
  { lines, total, upTo }: ReportResult,
  late: ReportSums = noSums,
): ReportTable {
  const hasBudgets = [...lines, late].some(({ budgets }) => budgets !== 0);
  const mayHaveCardSales = deviceTills?.size && lines.some(({ key }) => key === "adjustment adjustments");
  const valuesOf = (...sums: readonly ReportSums[]): number[] =>
    (["jobs", "charged", ...(hasBudgets ? ["budgets" as const] : [])] as const).map((field) =>
      sumBy(sums, (each) => each[field]),
    );
  return {
    title: say(language, `report.${name}`),
    ...period,
    currency,
    upTo,
    by: "transaction",
    bars: [],
    notes: [...missing, ...(mayHaveCardSales ? [say(language, "report.note.card-sales")] : [])],
    columns: [
      { head: say(language, "report.column.transaction"), kind: "text" },
      { head: say(language, "report.column.number"), kind: "count" },
      { head: say(language, "report.column.amount"), kind: "money" },
      ...(hasBudgets ? [{ head: say(language, "report.column.of-budgets"), kind: "money" as const }] : []),
    ],
    rows: [
      ...lines.map((line) => ({
        key: line.key,
        ...nameLine(language, line.key, deviceTills),
        values: valuesOf(line),
      })),
      ...(late.jobs > 0 ? [{ key: "", name: say(language, "report.late"), values: valuesOf(late) }] : []),
    ],
    total: {
      key: "",
      name: say(language, "report.total"),
      values: valuesOf(total, late),
    },
  };
}

/**
 * Returns the display name of a line in the transactions report. `key` is the kind of transaction followed by
 * its contra account (the account that the money came from or went to), such as `top-up till.hall`.
 */
function nameLine(
  language: Language,
  key: string,
  deviceTills?: DeviceTills,
): Pick<ReportTableRow, "name" | "csvName"> {
  if (key === suspenseAccount) return { name: say(language, "report.suspense") };
  const [kind = "", contraAccount = ""] = key.split(" ");
  const name = say(language, `money.${kind}` as "money.charge");
  const movement = findMovement(kind, contraAccount);
  const account = movement && movements[movement].account;
  if (!movement || !account || account === "revenue" || account === "adjustments") return { name };
  const [, till = ""] = contraAccount.split(".");
  const device = deviceTills?.get(till);
  const place = `(${device ?? say(language, `report.account.${account}`, { till })})`;
  const byKind = `${name} ${place}`;
  if (kind !== "adjustment") return { name: byKind };
  if (device) return { name: `${say(language, "report.change-given")} ${place}` };
  // The ledger books these as adjustments, although they correct nothing.
  return {
    name:
      account === "till"
        ? `${say(language, "money.pay-out")} ${place}`
        : say(language, `audit.movement.${movement}`),
    csvName: byKind,
  };
}

export interface StatementLine {
  readonly id: string;
  readonly at: number;
  readonly kind: string;
  readonly means?: PaymentMeans;
  readonly origin?: UnpaidOrigin;
  readonly purpose?: AdjustmentPurpose;
  readonly amount: number;
  readonly balance: number;
  /** The document's title, or the transaction's reason. */
  readonly about: string;
}

/** Builds a user's statement from their account's `lines`, newest first. */
export function statementTable(
  {
    language,
    currency,
    period,
    person,
    dayOf,
    upTo,
  }: TableParts & {
    readonly person: string;
    readonly dayOf: (at: number) => number;
    readonly upTo: number;
  },
  lines: readonly StatementLine[],
): ReportTable {
  return {
    title: `${say(language, "admin.statement")} · ${person}`,
    ...period,
    currency,
    upTo,
    by: "entry",
    bars: [],
    notes: [],
    columns: [
      { head: say(language, "report.column.transaction"), kind: "text" },
      { head: say(language, "report.column.date"), kind: "date" },
      { head: say(language, "report.column.amount"), kind: "money" },
      { head: say(language, "report.column.balance"), kind: "money" },
    ],
    rows: lines.map(({ id, at, balance, about, ...line }) => ({
      key: id,
      name: [say(language, movementLabelOf(line)), about].filter((part) => part !== "").join(" · "),
      values: [dayOf(at), line.amount, balance],
    })),
    total: {
      key: "",
      name: say(language, "report.total"),
      values: [null, totalAmount(lines), lines[0]?.balance ?? null],
    },
  };
}
