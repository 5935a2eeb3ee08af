// Reports about printers and boxes, from the alerts in the ledger.
import {
  type AlertCause,
  type AlertDevice,
  type AlertQuery,
  type AlertCoverage,
  noAlerts,
} from "../../domain/alert.ts";
import { defined } from "../../domain/defined.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { alertsTable, type DeviceLine, operationsTable } from "./devices.ts";
import type { ReportTable, TableParts } from "./table.ts";
import { formatDay } from "../../words/format.ts";
import { say } from "../../words/index.ts";
import { wallTimeOf } from "../../runtime/days.ts";
import type { Core } from "../../core.ts";

/** Alerts in one list: as many as a statement has movements. */
const mostAlerts = 15_000;

export interface DeviceReportQuery {
  readonly printer?: string;
  /** Name of a box. */
  readonly box?: string;
  readonly cause?: AlertCause;
}

/** `period`: ms since 1970. */
export async function deviceReport(
  deps: Core,
  parts: TableParts,
  query: DeviceReportQuery,
  period: Pick<AlertQuery, "from" | "to" | "upTo">,
): Promise<ReportTable | Refusal> {
  const device = deviceOf(deps, query);
  if (isRefusal(device)) return device;
  const now = deps.clock.now();
  const asked = { ...period, ...defined({ device, cause: query.cause }) };
  if (parts.name === "alerts") {
    const found = await deps.books.alerts(asked, mostAlerts + 1);
    if (found.count > mostAlerts)
      return refuse("bad-input", { field: "from", detail: "too-big", n: mostAlerts });
    const known = knownDevices(deps);
    const end = period.upTo === undefined ? now : found.at;
    const timeOf = (at: number): number => wallTimeOf(at, deps.zone);
    return alertsTable({
      ...withNote(deps, parts, asked, found),
      alerts: found.alerts,
      timeOf,
      titleOf: known.titleOf,
      now: end,
      upTo: found.upTo,
    });
  }
  if (query.cause !== undefined) return refuse("bad-input", { field: "cause" });
  const found = await deps.books.deviceAlerts(asked, now);
  const known = knownDevices(deps);
  const lines = new Map<string, DeviceLine>();
  const put = (line: Omit<DeviceLine, "key" | "title">): void => {
    const { kind, name } = line.device;
    lines.set(`${kind} ${name}`, {
      ...line,
      key: `${kind} ${known.keyOf(line.device)}`,
      title: known.titleOf(line.device),
    });
  };
  for (const each of device ? [device] : known.devices) put({ device: each, ...noAlerts });
  for (const line of found.devices) put(line);
  const end = Math.min(period.to, period.upTo === undefined ? now : found.at);
  const ms = end - Math.max(period.from, found.knownSince ?? end);
  return operationsTable({
    ...withNote(deps, parts, asked, found),
    lines: [...lines.values()],
    ms,
    upTo: found.upTo,
  });
}

function deviceOf(
  { accounting }: Core,
  { printer, box }: DeviceReportQuery,
): AlertDevice | Refusal | undefined {
  if (printer !== undefined) return { kind: "printer", name: printer };
  if (box === undefined) return undefined;
  const found = accounting.query({ name: "boxes" }).findLast(({ name }) => name === box);
  return found ? { kind: "box", name: found.id } : refuse("no-such-thing", { kind: "box", name: box });
}

/** Says from when on alerts are known, where the period begins before. */
function withNote(
  { zone }: Core,
  parts: TableParts,
  { from }: AlertQuery,
  { knownSince }: AlertCoverage,
): TableParts {
  if (knownSince === undefined || knownSince <= from) return parts;
  return {
    ...parts,
    missing: [say(parts.language, "report.since", { day: formatDay(parts.language, knownSince, zone) })],
  };
}

/** Printers and boxes of today, and the names that people know. */
function knownDevices({ accounting }: Core) {
  const printers = new Map(
    accounting.query({ name: "printers" }).map(({ name, title }) => [name as string, title ?? name]),
  );
  const boxes = new Map(accounting.query({ name: "boxes" }).map((box) => [box.id as string, box]));
  const devices: AlertDevice[] = [
    ...[...printers.keys()].map((name) => ({ kind: "printer", name }) as const),
    ...[...boxes.values()].flatMap(({ id, removed }) =>
      removed ? [] : [{ kind: "box", name: id } as const],
    ),
  ];
  const keyOf = ({ kind, name }: AlertDevice): string =>
    kind === "box" ? (boxes.get(name)?.name ?? name) : name;
  return {
    devices,
    keyOf,
    titleOf: (device: AlertDevice): string =>
      device.kind === "box" ? keyOf(device) : (printers.get(device.name) ?? device.name),
  };
}
