// Reports on printers and boxes: how often and how long each was out of order, and the underlying alerts.

import { defined } from "#domain/defined.ts";
import {
  type Alert,
  type AlertCause,
  alertCauses,
  type DeviceAlerts,
  noAlerts,
} from "#domain/reports/alert.ts";
import { sumAll } from "#domain/sum.ts";
import { hourMs } from "#domain/time-units.ts";
import { type Language, say } from "#words/index.ts";
import { standstillSentence } from "#words/printing/standstill.ts";
import { supplyName } from "#words/printing/supplies.ts";
import type { ReportColumn } from "./job-report-definitions.ts";
import type { ReportTable, ReportTableRow, TableParts } from "./table.ts";

type DeviceSums = Omit<DeviceAlerts, "device">;

interface DeviceColumn extends Pick<ReportColumn, "head" | "kind"> {
  /** If set, this column counts only the alerts with this cause. */
  readonly cause?: AlertCause;
  /**
   * Computes the cell's value. `ms` is the length of the observed period, summed over all printers or boxes
   * in this report line.
   */
  readonly value: (line: DeviceSums, ms: number) => number | undefined;
}

const alertCountColumn = (cause: AlertCause): DeviceColumn => ({
  head: `report.column.alert-${cause}`,
  kind: "count",
  cause,
  value: ({ counts }) => counts[cause],
});
const hoursOut: DeviceColumn = {
  head: "report.column.hours-out",
  kind: "decimal",
  value: ({ outMs }) => outMs / hourMs,
};
const uptime: DeviceColumn = {
  head: "report.column.uptime",
  kind: "percent",
  value: ({ outMs }, ms) => (ms <= 0 ? undefined : Math.max(0, 1 - outMs / ms)),
};

const exposure: DeviceColumn = {
  head: "report.column.exposure",
  kind: "money",
  value: ({ charged }) => charged,
};

/** The columns of the operations report, and those stacked in its bar chart. */
export const operationsReport: {
  readonly columns: readonly DeviceColumn[];
  readonly bars: readonly DeviceColumn[];
} = {
  columns: [...alertCauses.map(alertCountColumn), hoursOut, uptime, exposure],
  bars: [hoursOut],
};

export interface DeviceLine extends DeviceAlerts {
  /** Identifies this printer or box when its alerts are looked up. */
  readonly key: string;
  readonly title: string;
}

interface DeviceTableParts extends TableParts {
  readonly lines: readonly DeviceLine[];
  /** The length of the observed period in ms. */
  readonly ms: number;
  readonly upTo: number;
}

/**
 * Builds the report of how often and how long each printer and box was out of order, with the longest
 * downtime first.
 */
export function operationsTable({
  name,
  language,
  currency,
  period,
  missing = [],
  lines,
  ms,
  upTo,
}: DeviceTableParts): ReportTable {
  const { columns, bars } = operationsReport;
  const valuesOf = (line: DeviceSums, observedMs: number): ReportTableRow["values"] =>
    columns.map(({ value }) => value(line, observedMs) ?? null);
  const alertsOf = ({ counts }: DeviceSums): number => sumAll(Object.values(counts));
  const sorted = lines.toSorted(
    (a, b) => b.outMs - a.outMs || alertsOf(b) - alertsOf(a) || (a.title < b.title ? -1 : 1),
  );
  return {
    title: say(language, `report.${name}`),
    ...period,
    currency,
    upTo,
    by: "device",
    notes: missing,
    columns: [
      { head: say(language, "report.column.device"), kind: "text" },
      ...columns.map(({ head, kind, cause }) => ({ head: say(language, head), kind, ...defined({ cause }) })),
    ],
    rows: sorted.map((line) => ({ key: line.key, name: line.title, values: valuesOf(line, ms) })),
    total: {
      key: "",
      name: say(language, "report.total"),
      values: valuesOf(lines.reduce(addSums, noAlerts), ms * lines.length),
    },
    bars: bars.map((column) => columns.indexOf(column)),
  };
}

const addSums = (a: DeviceSums, b: DeviceSums): DeviceSums => ({
  counts: Object.fromEntries(
    alertCauses.map((cause) => [cause, a.counts[cause] + b.counts[cause]]),
  ) as DeviceSums["counts"],
  outMs: a.outMs + b.outMs,
  charged: (a.charged ?? 0) + (b.charged ?? 0),
});

interface AlertsTableParts extends TableParts {
  /** The alerts, newest first. */
  readonly alerts: readonly Alert[];
  readonly titleOf: (device: Alert["device"]) => string;
  /** Converts a timestamp to the site's local time, in the form used in report tables. */
  readonly timeOf: (at: number) => number;
  readonly now: number;
  readonly upTo: number;
}

/** Builds the table of alerts with start, end and duration. An open alert counts until now. */
export function alertsTable(parts: AlertsTableParts): ReportTable {
  const { name, language, currency, period, missing = [], alerts, titleOf, timeOf, now, upTo } = parts;
  const hours = alerts.map(({ since, until = now }) => Math.max(0, until - since) / hourMs);
  return {
    title: say(language, `report.${name}`),
    ...period,
    currency,
    upTo,
    by: "alert",
    bars: [],
    notes: missing,
    columns: [
      { head: say(language, "report.column.alert"), kind: "text" },
      { head: say(language, "report.column.begin"), kind: "time" },
      { head: say(language, "report.column.end"), kind: "time" },
      { head: say(language, "report.column.hours"), kind: "decimal" },
    ],
    rows: alerts.map((alert, i) => ({
      key: `${alert.device.kind} ${alert.device.name} ${alert.cause} ${alert.supply ?? ""} ${alert.since}`,
      name: `${titleOf(alert.device)} · ${alertText(language, alert)}`,
      values: [timeOf(alert.since), alert.until === undefined ? null : timeOf(alert.until), hours[i] ?? 0],
    })),
    total: {
      key: "",
      name: say(language, "report.total"),
      values: [null, null, sumAll(hours)],
    },
  };
}

/** Describes an alert, using the printer's own reasons if they say more than the cause. */
function alertText(language: Language, { cause, supply, keywords = "" }: Alert): string {
  if (supply !== undefined)
    return say(language, "report.alert.supply", { name: supplyName(language, supply) });
  if (cause === "stopped" && keywords !== "") return standstillSentence(language, keywords.split(", "));
  return say(language, cause === "supply" ? "report.column.alert-supply" : `report.alert.${cause}`);
}
