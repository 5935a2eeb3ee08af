// Alerts: a printer that has stopped, a supply that is low, a printer or a box that does not answer. The ledger has a row for the beginning
// of each, and one for its end.
import type { BoxId } from "./ids.ts";
import type { Supply } from "./printing.ts";

export const alertCauses = ["jam", "paper", "stopped", "supply", "offline"] as const;
export type AlertCause = (typeof alertCauses)[number];

/** `name`: of a printer its name, of a box its id. */
export interface AlertDevice {
  readonly kind: "printer" | "box";
  readonly name: string;
}

export interface AlertFacts {
  readonly cause: AlertCause;
  /** The printer's own word for the toner, ink or waste box; may be empty. */
  readonly supply?: string;
  /** Keywords of the printer, when it began. */
  readonly keywords?: string;
}

/** Alert that has not ended. */
export interface OpenAlert extends AlertFacts {
  /** ms since 1970. */
  readonly since: number;
  /** Boxes that see it. */
  readonly boxes: readonly BoxId[];
}

export interface Alert extends AlertFacts {
  readonly device: AlertDevice;
  readonly since: number;
  /** Absent: it has not ended. */
  readonly until?: number;
}

/** Says whether two facts are about the same alert of a device. */
export const isSameAlert = (one: AlertFacts, other: AlertFacts): boolean =>
  one.cause === other.cause && one.supply === other.supply;

interface Condition {
  readonly state: string;
  readonly reasons: readonly string[];
  readonly supplies?: readonly Supply[];
}

const longestName = 60;
const longestKeywords = 200;

/** Alerts of a printer in this condition. undefined: the condition is not known here. */
export function alertsIn({ state, reasons, supplies = [] }: Condition): readonly AlertFacts[] | undefined {
  if (state === "unknown" || reasons.includes("printer-elsewhere")) return undefined;
  const low = supplies.filter((supply) => supply.low).map(({ name }) => name.slice(0, longestName));
  const isSaid = reasons.some((reason) => /^(?:toner|marker)-.*(?:low|empty|full)/.test(reason));
  const supplied = [...new Set(low.length === 0 && isSaid ? [""] : low)].map(
    (supply) => ({ cause: "supply", supply }) as const,
  );
  const keywords = reasons.join(", ").slice(0, longestKeywords);
  const stop = (cause: AlertCause): AlertFacts => ({ cause, ...(keywords === "" ? {} : { keywords }) });
  if (state === "unreachable") return [stop("offline"), ...supplied];
  return state === "stopped" ? [stop(causeOf(reasons)), ...supplied] : supplied;
}

function causeOf(reasons: readonly string[]): AlertCause {
  if (reasons.some((reason) => reason.startsWith("media-jam"))) return "jam";
  return reasons.some((reason) => /^media-(?:empty|needed)/.test(reason)) ? "paper" : "stopped";
}

/** Alerts of one device in a period. */
export interface DeviceAlerts {
  readonly device: AlertDevice;
  /** Number by cause. One that lasts longer than the period counts in it, too. */
  readonly counts: Readonly<Record<AlertCause, number>>;
  /** Time in which it did not print, ms. */
  readonly outMs: number;
  /** Amount that a box charged while the others did not hear it, of the credit that was set aside there. */
  readonly charged?: number;
}

export const noAlerts: Omit<DeviceAlerts, "device"> = {
  counts: { jam: 0, paper: 0, stopped: 0, supply: 0, offline: 0 },
  outMs: 0,
};

/** Sums by device. `alerts` reach into the period from `from` to `to`. */
export function byDevice(
  alerts: readonly Alert[],
  { from, to }: { readonly from: number; readonly to: number },
): DeviceAlerts[] {
  const devices = Map.groupBy(alerts, ({ device: { kind, name } }) => `${kind} ${name}`);
  return [...devices.values()].flatMap((own) => {
    const [first] = own;
    if (first === undefined) return [];
    const counts = { ...noAlerts.counts };
    for (const { cause } of own) counts[cause] += 1;
    return [{ device: first.device, counts, outMs: outOfOrder(own, from, to) }];
  });
}

/** Time that any of these took, each moment once. A low supply stops nothing. */
function outOfOrder(alerts: readonly Alert[], from: number, to: number): number {
  let sum = 0;
  let last = from;
  for (const { since, until = to } of alerts
    .filter(({ cause }) => cause !== "supply")
    .toSorted((a, b) => a.since - b.since)) {
    const begin = Math.max(since, last);
    const end = Math.min(until, to);
    if (end <= begin) continue;
    sum += end - begin;
    last = end;
  }
  return sum;
}

/** Period, device and cause of the alerts that are asked for. */
export interface AlertQuery {
  /** ms since 1970: those that reach into the time from `from` on and before `to`. */
  readonly from: number;
  readonly to: number;
  readonly device?: AlertDevice;
  readonly cause?: AlertCause;
  /** Last row of the ledger that counts. Absent: all of them. */
  readonly upTo?: number;
}

/** Rows of the ledger that an answer about alerts covers. */
export interface AlertCoverage {
  /** Last row of the ledger that counts, and its time. */
  readonly upTo: number;
  readonly at: number;
  /** First time of which the ledger would know, ms since 1970. Absent: it has nothing yet. */
  readonly knownSince?: number;
}
