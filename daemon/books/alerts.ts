// Alerts of printers and boxes in a period: each one, or their sums by device.
import {
  type Alert,
  type AlertCause,
  type AlertQuery,
  type AlertCoverage,
  byDevice,
  type DeviceAlerts,
} from "../domain/alert.ts";
import { defined } from "../domain/defined.ts";
import type { BooksFile } from "./books.ts";

export interface AlertPage extends AlertCoverage {
  /** Newest first. */
  readonly alerts: readonly Alert[];
  /** Number of all that there are. */
  readonly count: number;
}

export interface DeviceAlertSums extends AlertCoverage {
  readonly devices: readonly DeviceAlerts[];
}

/** `limit`: alerts, the newest. */
export function alerts(books: BooksFile, asked: AlertQuery, limit: number): AlertPage {
  const covered = coveredBy(books, asked);
  const found = read(books, asked, covered.upTo);
  return { ...covered, alerts: found.slice(0, limit), count: found.length };
}

/** `now`: end of those that go on. */
export function deviceAlerts(books: BooksFile, asked: AlertQuery, now: number): DeviceAlertSums {
  const covered = coveredBy(books, asked);
  // The same on every box: what went on at the row that was asked for is as long as it was then.
  const to = Math.min(asked.to, asked.upTo === undefined ? now : covered.at);
  const period = { from: asked.from, to };
  const found = read(books, asked, covered.upTo);
  const devices = byDevice(found, period).map((line) =>
    line.device.kind === "box"
      ? { ...line, charged: chargedAlone(books, line.device.name, found, { ...period, upTo: covered.upTo }) }
      : line,
  );
  return { ...covered, devices };
}

/** Charges of jobs at a box while it was offline. */
function chargedAlone(
  books: BooksFile,
  box: string,
  found: readonly Alert[],
  { from, to, upTo }: Required<Pick<AlertQuery, "from" | "to" | "upTo">>,
): number {
  const sum = books.guard(() =>
    books.database.prepare(
      `SELECT coalesce(sum(json_extract(json, '$.charged')), 0) AS charged FROM row
       WHERE at >= ? AND at < ? AND +kind = 'job' AND +seq <= ? AND json_extract(json, '$.box') = ?`,
    ),
  );
  return found
    .filter(({ device }) => device.kind === "box" && device.name === box)
    .reduce(
      (all, { since, until = to }) =>
        all + Number(sum.get(Math.max(since, from), Math.min(until, to), upTo, box)?.["charged"]),
      0,
    );
}

function read(books: BooksFile, { from, to, device, cause }: AlertQuery, upTo: number): Alert[] {
  const narrowed = [
    ...(device ? ["kind = :kind AND name = :name"] : []),
    ...(cause === undefined ? [] : ["cause = :cause"]),
  ];
  const rows = books.guard(() =>
    books.database
      .prepare(
        `SELECT kind, name, cause, supply, keywords, since, iif(ended <= :upTo, until, NULL) AS until FROM alert
         WHERE (until > :from OR until IS NULL OR ended > :upTo) AND since < :to AND began <= :upTo
           ${narrowed.map((each) => `AND ${each}`).join(" ")} ORDER BY since DESC, began DESC`,
      )
      .all({ from, to, upTo, ...device, ...defined({ cause }) }),
  );
  return rows.map(({ kind, name, cause: of, supply, keywords, since, until }) => ({
    device: { kind: kind === "box" ? "box" : "printer", name: String(name) },
    cause: of as AlertCause,
    ...(supply === null ? {} : { supply: String(supply) }),
    ...(keywords === null ? {} : { keywords: String(keywords) }),
    since: Number(since),
    ...(until === null ? {} : { until: Number(until) }),
  }));
}

function coveredBy(books: BooksFile, { upTo = Number.MAX_SAFE_INTEGER }: AlertQuery): AlertCoverage {
  const first = (sql: string): Record<string, unknown> | undefined =>
    books.guard(() => books.database.prepare(sql).get(upTo));
  const last = first("SELECT seq, at FROM row WHERE seq <= ? ORDER BY seq DESC LIMIT 1");
  // Alerts are kept since the facts of jobs are.
  const times = [
    first("SELECT at FROM job_report WHERE seq <= ? ORDER BY seq LIMIT 1")?.["at"],
    first("SELECT since AS at FROM alert WHERE began <= ? ORDER BY began LIMIT 1")?.["at"],
  ]
    .filter((at) => at !== undefined)
    .map(Number);
  return {
    upTo: Number(last?.["seq"] ?? 0),
    at: Number(last?.["at"] ?? 0),
    ...(times.length > 0 ? { knownSince: Math.min(...times) } : {}),
  };
}
