// Device alerts: a stopped printer, a low supply, or a printer or box that does not answer. The ledger
// records one row when an alert begins and one when it ends.
import type { BoxId } from "../ids.ts";
import type { Supply } from "../printers/printer-supply.ts";

export const alertCauses = ["jam", "paper", "stopped", "supply", "offline"] as const;
export type AlertCause = (typeof alertCauses)[number];

/** The device that an alert is about. `name` is a printer's name or a box's id. */
export interface AlertDevice {
  readonly kind: "printer" | "box";
  readonly name: string;
}

export interface AlertFacts {
  readonly cause: AlertCause;
  /** The printer's own word for the toner, ink or waste box; may be empty. */
  readonly supply?: string;
  /** The printer's state-reason keywords when the alert began. */
  readonly keywords?: string;
}

/** Alert that has not ended. */
export interface OpenAlert extends AlertFacts {
  /** ms since 1970. */
  readonly since: number;
  /** The boxes that currently observe this alert. */
  readonly boxes: readonly BoxId[];
}

export interface Alert extends AlertFacts {
  readonly device: AlertDevice;
  readonly since: number;
  /** When the alert ended; absent while it is active. */
  readonly until?: number;
}

/** Says whether `a` and `b` describe the same alert on a device. */
export const isSameAlert = (a: AlertFacts, b: AlertFacts): boolean =>
  a.cause === b.cause && a.supply === b.supply;

interface PrinterCondition {
  readonly state: string;
  readonly reasons: readonly string[];
  readonly supplies?: readonly Supply[];
}

const maxNameLength = 60;
const maxKeywordsLength = 200;

/** Derives a printer's alerts from its status. Returns undefined if this box does not know the status. */
export function derivePrinterAlerts({
  state,
  reasons,
  supplies = [],
}: PrinterCondition): readonly AlertFacts[] | undefined {
  if (state === "unknown" || reasons.includes("printer-elsewhere")) return undefined;
  const low = supplies.filter((supply) => supply.low).map(({ name }) => name.slice(0, maxNameLength));
  const reportsLowSupply = reasons.some((reason) => /^(?:toner|marker)-.*(?:low|empty|full)/.test(reason));
  const supplyAlerts = [...new Set(low.length === 0 && reportsLowSupply ? [""] : low)].map(
    (supply) => ({ cause: "supply", supply }) as const,
  );
  const keywords = reasons.join(", ").slice(0, maxKeywordsLength);
  const toStopAlert = (cause: AlertCause): AlertFacts => ({
    cause,
    ...(keywords === "" ? {} : { keywords }),
  });
  if (state === "unreachable") return [toStopAlert("offline"), ...supplyAlerts];
  return state === "stopped" ? [toStopAlert(causeOf(reasons)), ...supplyAlerts] : supplyAlerts;
}

function causeOf(reasons: readonly string[]): AlertCause {
  if (reasons.some((reason) => reason.startsWith("media-jam"))) return "jam";
  return reasons.some((reason) => /^media-(?:empty|needed)/.test(reason)) ? "paper" : "stopped";
}

/** Alerts of one device in a period. */
export interface DeviceAlerts {
  readonly device: AlertDevice;
  /** Number of alerts by cause, including those that extend beyond the period. */
  readonly counts: Readonly<Record<AlertCause, number>>;
  /** Total downtime in ms. */
  readonly outMs: number;
  /** Amount that a box charged while it was cut off from its cluster, out of the credit set aside for it. */
  readonly charged?: number;
}

export const noAlerts: Omit<DeviceAlerts, "device"> = {
  counts: { jam: 0, paper: 0, stopped: 0, supply: 0, offline: 0 },
  outMs: 0,
};

/** Sums alerts by device. Pass the alerts that overlap the period from `from` to `to`. */
export function sumAlertsByDevice(
  alerts: readonly Alert[],
  { from, to }: { readonly from: number; readonly to: number },
): DeviceAlerts[] {
  const devices = Map.groupBy(alerts, ({ device: { kind, name } }) => `${kind} ${name}`);
  return [...devices.values()].flatMap((deviceAlerts) => {
    const [first] = deviceAlerts;
    if (first === undefined) return [];
    const counts = { ...noAlerts.counts };
    for (const { cause } of deviceAlerts) counts[cause] += 1;
    return [{ device: first.device, counts, outMs: sumDowntime(deviceAlerts, from, to) }];
  });
}

/** Total downtime caused by these alerts, counting overlaps once. A low supply is not downtime. */
function sumDowntime(alerts: readonly Alert[], from: number, to: number): number {
  let sum = 0;
  let last = from;
  for (const { since, until = to } of alerts
    .filter(({ cause }) => cause !== "supply")
    .toSorted((first, second) => first.since - second.since)) {
    const begin = Math.max(since, last);
    const end = Math.min(until, to);
    if (end <= begin) continue;
    sum += end - begin;
    last = end;
  }
  return sum;
}

/** Selects alerts by period, device and cause. */
export interface AlertQuery {
  /** Selects alerts that overlap the period from `from` (inclusive) to `to` (exclusive), in ms since 1970. */
  readonly from: number;
  readonly to: number;
  readonly device?: AlertDevice;
  /** Leaves out the alerts of all other devices. */
  readonly among?: readonly AlertDevice[];
  readonly cause?: AlertCause;
  /** Ignore ledger rows after this `seq`. By default all rows count. */
  readonly upTo?: number;
}

/** The part of the ledger on which an alert report is based. */
export interface AlertCoverage {
  /** The last ledger row that was taken into account; `at` is its time. */
  readonly upTo: number;
  readonly at: number;
  /** Since when the ledger has recorded alerts, in ms since 1970. Absent if it has no data yet. */
  readonly knownSince?: number;
}
