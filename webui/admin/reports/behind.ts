// Address of what is behind a figure of a report: its jobs, its movements of money, or its faults.
import type { ReportView } from "../../../daemon/features/reports/routes/reports.ts";
import { defined } from "../../shared/defined.ts";
import { jobsBehind } from "../parts/addresses.ts";
import { reportAt } from "./report-address.ts";

type Row = ReportView["rows"][number];
type Column = ReportView["columns"][number];

/** Facts that the list of jobs can do without: "" finds those that have none. */
const mayLack: ReadonlySet<string> = new Set(["department", "activity", "group", "format", "source"]);
const facts = ["department", "printer", "activity", "group", "user"] as const;

/** Returns the address of the jobs behind a figure. `query`: what the report is narrowed to. undefined: no list has exactly these. */
export function addressBehind(
  { by, from, to, total }: Pick<ReportView, "by" | "from" | "to" | "total">,
  query: Readonly<Record<string, string>>,
  row: Row,
  { saved, cause }: Pick<Column, "saved" | "cause"> = {},
): string | undefined {
  const isTotal = row === total;
  if (by === "entry" || by === "alert" || row.isRest) return undefined;
  if (by === "device") {
    const [kind = "", ...name] = row.key.split(" ");
    const device = isTotal ? {} : { [kind]: name.join(" ") };
    return `${reportAt("alerts")}?${new URLSearchParams({ ...query, ...device, ...defined({ cause }), from, to })}`;
  }
  if (by === "transaction") {
    const [kind = ""] = row.key.split(" ");
    return isTotal ? undefined : `/admin/ledger?${new URLSearchParams({ kind, from, to })}`;
  }
  if (!isTotal && row.key === "" && !mayLack.has(by)) return undefined;
  const narrowed = Object.fromEntries(
    facts.flatMap((fact) => (query[fact] === undefined ? [] : [[fact, query[fact]]])),
  );
  return jobsBehind(
    { ...narrowed, ...(isTotal ? {} : { [by]: row.key }), ...defined({ saved }) },
    { from, to },
  );
}
