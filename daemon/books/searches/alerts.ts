// Reads the printer and box alerts of a period from the ledger, as a list or summed by device.

import { defined } from "#domain/defined.ts";
import {
  type Alert,
  type AlertCause,
  type AlertCoverage,
  type AlertQuery,
  type DeviceAlerts,
  sumAlertsByDevice,
} from "#domain/reports/alert.ts";
import { sumBy } from "#domain/sum.ts";
import type { BooksFile } from "../ledger-database.ts";
import { sumCharges } from "../reports/charge-sums.ts";

export interface AlertPage extends AlertCoverage {
  /** Newest first. */
  readonly alerts: readonly Alert[];
  /** Number of matching alerts, including those beyond the limit. */
  readonly count: number;
}

export interface DeviceAlertSums extends AlertCoverage {
  readonly devices: readonly DeviceAlerts[];
}

/** Lists the newest `limit` alerts that match the query. */
export function listAlerts(books: BooksFile, query: AlertQuery, limit: number): AlertPage {
  const coverage = readCoverage(books, query);
  const found = readAlerts(books, query, coverage.upTo);
  return { ...coverage, alerts: found.slice(0, limit), count: found.length };
}

/** Sums the alerts of a period by device. Alerts that are still active count up to `now`. */
export function sumDeviceAlerts(books: BooksFile, query: AlertQuery, now: number): DeviceAlertSums {
  const coverage = readCoverage(books, query);
  // If the query ends at a given ledger row (`upTo`), count active alerts up to that row's time instead of
  // `now`. Every box then returns the same sums.
  const to = Math.min(query.to, query.upTo === undefined ? now : coverage.at);
  const period = { from: query.from, to };
  const found = readAlerts(books, query, coverage.upTo);
  const devices = sumAlertsByDevice(found, period).map((line) =>
    line.device.kind === "box"
      ? {
          ...line,
          charged: sumChargesWhileCutOff(books, line.device.name, found, { ...period, upTo: coverage.upTo }),
        }
      : line,
  );
  return { ...coverage, devices };
}

/** Sums the charges for the jobs at a box during the times when it was cut off from its cluster. */
function sumChargesWhileCutOff(
  books: BooksFile,
  box: string,
  found: readonly Alert[],
  { from, to, upTo }: Required<Pick<AlertQuery, "from" | "to" | "upTo">>,
): number {
  const cuts = found.filter(({ device }) => device.kind === "box" && device.name === box);
  return sumBy(cuts, ({ since, until = to }) =>
    sumCharges(books, {
      where: "at >= :from AND at < :to AND +seq <= :upTo AND json ->> 'box' = :box",
      values: { from: Math.max(since, from), to: Math.min(until, to), upTo, box },
    }),
  );
}

function readAlerts(books: BooksFile, { from, to, device, among, cause }: AlertQuery, upTo: number): Alert[] {
  const conditions = [
    ...(device ? ["kind = :kind AND name = :name"] : []),
    ...(among ? ["kind || ' ' || name IN (SELECT value FROM json_each(:among))"] : []),
    ...(cause === undefined ? [] : ["cause = :cause"]),
  ];
  const devices = among && JSON.stringify(among.map(({ kind, name }) => `${kind} ${name}`));
  const rows = books.guard(() =>
    books.database
      .prepare(
        `SELECT kind, name, cause, supply, keywords, since, iif(ended <= :upTo, until, NULL) AS until FROM alert
         WHERE (until > :from OR until IS NULL OR ended > :upTo) AND since < :to AND began <= :upTo
           ${conditions.map((each) => `AND ${each}`).join(" ")} ORDER BY since DESC, began DESC`,
      )
      .all({ from, to, upTo, ...device, ...defined({ cause, among: devices }) }),
  );
  return rows.map(({ kind, name, cause: storedCause, supply, keywords, since, until }) => ({
    device: { kind: kind === "box" ? "box" : "printer", name: String(name) },
    cause: storedCause as AlertCause,
    ...(supply === null ? {} : { supply: String(supply) }),
    ...(keywords === null ? {} : { keywords: String(keywords) }),
    since: Number(since),
    ...(until === null ? {} : { until: Number(until) }),
  }));
}

function readCoverage(books: BooksFile, { upTo = Number.MAX_SAFE_INTEGER }: AlertQuery): AlertCoverage {
  const selectOne = (sql: string): Record<string, unknown> | undefined =>
    books.guard(() => books.database.prepare(sql).get(upTo));
  const last = selectOne("SELECT seq, at FROM row WHERE seq <= ? ORDER BY seq DESC LIMIT 1");
  // Find out since when alerts have been recorded. The ledger began to record alerts and per-job report data
  // at the same time, so take the earliest entry of either kind.
  const times = [
    selectOne("SELECT at FROM job_report WHERE seq <= ? ORDER BY seq LIMIT 1")?.["at"],
    selectOne("SELECT since AS at FROM alert WHERE began <= ? ORDER BY began LIMIT 1")?.["at"],
  ]
    .filter((at) => at !== undefined)
    .map(Number);
  return {
    upTo: Number(last?.["seq"] ?? 0),
    at: Number(last?.["at"] ?? 0),
    ...(times.length > 0 ? { knownSince: Math.min(...times) } : {}),
  };
}
