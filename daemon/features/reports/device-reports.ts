// Reports about printers and boxes, from the alerts in the ledger.

import type { Core } from "#core.ts";
import { findNamedBox } from "#domain/boxes/box-names.ts";
import { defined } from "#domain/defined.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import {
  type AlertCause,
  type AlertCoverage,
  type AlertDevice,
  type AlertQuery,
  noAlerts,
} from "#domain/reports/alert.ts";
import { wallTimeOf } from "#runtime/days.ts";
import { formatDay } from "#words/format.ts";
import { say } from "#words/index.ts";
import { alertsTable, type DeviceLine, operationsTable } from "./devices.ts";
import type { ReportTable, TableParts } from "./table.ts";

/** Limit on the alerts in one report, the same as the limit on the entries of an account statement. */
const maxAlerts = 15_000;

export interface DeviceReportQuery {
  readonly printer?: string;
  /** Name of a box. */
  readonly box?: string;
  readonly cause?: AlertCause;
}

/** Builds a report about printers and boxes. The bounds of `period` are in ms since 1970. */
export async function buildDeviceReport(
  core: Core,
  parts: TableParts,
  query: DeviceReportQuery,
  period: Pick<AlertQuery, "from" | "to" | "upTo">,
): Promise<ReportTable | Refusal> {
  const device = resolveDevice(core, query);
  if (isRefusal(device)) return device;
  const now = core.clock.now();
  const alertQuery = { ...period, ...defined({ device, cause: query.cause }) };
  if (parts.name === "alerts") {
    const found = await core.books.alerts(alertQuery, maxAlerts + 1);
    if (found.count > maxAlerts) return badInput("from", "too-big", { n: maxAlerts });
    const known = listKnownDevices(core);
    const end = period.upTo === undefined ? now : found.at;
    const timeOf = (at: number): number => wallTimeOf(at, core.zone);
    return alertsTable({
      ...withCoverageNote(core, parts, alertQuery, found),
      alerts: found.alerts,
      timeOf,
      titleOf: known.titleOf,
      now: end,
      upTo: found.upTo,
    });
  }
  if (query.cause !== undefined) return refuse("bad-input", { field: "cause" });
  const found = await core.books.deviceAlerts(alertQuery, now);
  const known = listKnownDevices(core);
  const lines = new Map<string, DeviceLine>();
  const addLine = (line: Omit<DeviceLine, "key" | "title">): void => {
    const { kind, name } = line.device;
    lines.set(`${kind} ${name}`, {
      ...line,
      key: `${kind} ${known.keyOf(line.device)}`,
      title: known.titleOf(line.device),
    });
  };
  for (const each of device ? [device] : known.devices) addLine({ device: each, ...noAlerts });
  for (const line of found.devices) addLine(line);
  const end = Math.min(period.to, period.upTo === undefined ? now : found.at);
  const ms = end - Math.max(period.from, found.knownSince ?? end);
  return operationsTable({
    ...withCoverageNote(core, parts, alertQuery, found),
    lines: [...lines.values()],
    ms,
    upTo: found.upTo,
  });
}

function resolveDevice(
  { accounting }: Core,
  { printer, box }: DeviceReportQuery,
): AlertDevice | Refusal | undefined {
  if (printer !== undefined) return { kind: "printer", name: printer };
  if (box === undefined) return undefined;
  const found = findNamedBox(accounting.query({ name: "boxes" }), box);
  return isRefusal(found) ? found : { kind: "box", name: found.id };
}

/** Adds a note with the date from which alerts are recorded, if the period starts before that date. */
function withCoverageNote(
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

/** Lists the current printers and boxes, with functions that look up their keys and display names. */
function listKnownDevices({ accounting, scope }: Core) {
  const printers = new Map(
    accounting.query({ name: "printers" }).map(({ name, title }) => [name as string, title ?? name]),
  );
  const boxes = new Map(accounting.query({ name: "boxes" }).map((box) => [box.id as string, box]));
  const devices: AlertDevice[] = [
    ...[...printers.keys()].map((name) => ({ kind: "printer", name }) as const),
    ...[...boxes.values()].flatMap(({ id, removed }) =>
      removed || scope?.includesBox(id) === false ? [] : [{ kind: "box", name: id } as const],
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
