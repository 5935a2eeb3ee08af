// Asks a machine from this box, by each protocol that is set up for it, and filters what it answers. No other
// port is tried, because a printer may print a question that it does not understand.
import type { StartupCore } from "#core.ts";
import { type Printer, protocolOf } from "#domain/printers/printing.ts";
import type { StartedScans } from "#features/scans/index.ts";
import type { RawAnswers } from "#printing/printers/drivers/driver-interface.ts";
import { decodeText, mibColumns } from "#printing/printers/snmp/mib.ts";
import type { Printing } from "#printing/start.ts";
import { isFault } from "#runtime/faults.ts";
import type { DeviceAnswers } from "./file-format.ts";
import { keepEscl } from "./kept-escl.ts";
import { keepIppAttributes } from "./kept-ipp.ts";
import { keepPjl } from "./kept-pjl.ts";
import { keepSnmp } from "./kept-snmp.ts";
import { hostOf, type Machine } from "./machine.ts";
import { walkDevice } from "./snmp-walk.ts";
import { TextFilter } from "./text-filter.ts";

export interface AskingParts extends StartupCore, Pick<StartedScans, "openScanner"> {
  readonly printing: Pick<Printing, "delivery" | "monitor" | "watchPrints">;
}

/** Less than the minute after which a reverse proxy usually gives up. */
export const askTimeoutMs = 45_000;

export async function askDevice(
  parts: AskingParts,
  machine: Machine,
  stop: AbortSignal,
): Promise<DeviceAnswers> {
  const { printer, scanner } = machine;
  const signal = AbortSignal.any([stop, parts.clock.timeout(askTimeoutMs)]);
  const host = hostOf(machine);
  const [printed, walk, scanned] = await Promise.all([
    printer && askPrinter(parts, printer, signal),
    host === "" ? undefined : walkDevice(parts, { host, snmp: printer?.snmp }, signal),
    scanner?.escl
      ? parts
          .openScanner(scanner.escl)
          .record(signal)
          .catch(() => undefined)
      : undefined,
  ]);
  const snmpSerial = decodeText(walk?.values.get(`${mibColumns.serial[0]}.1`), 64);
  const filter = new TextFilter([snmpSerial, printer?.identity?.serial, printer?.identity?.snmpSerial]);
  const capabilities = keepEscl(scanned?.capabilities ?? "", filter);
  const answers = {
    ipp: printed?.ipp && keepIpp(printed.ipp, filter),
    pjl: printed?.pjl && keepPjl(printed.pjl, filter),
    snmp: walk?.values.size ? keepSnmp(walk, filter) : undefined,
    escl:
      scanned && capabilities.length > 0
        ? { server: scanned.server, capabilities, status: keepEscl(scanned.status, filter) }
        : undefined,
  };
  const protocol = protocolOf(printer?.uri ?? "");
  const unanswered: DeviceAnswers["unanswered"] = {};
  const explain = (name: keyof typeof answers, isSetUp: boolean, trouble?: string): void => {
    if (!isSetUp) unanswered[name] = "not-set-up";
    else if (trouble || !answers[name]) unanswered[name] = trouble ?? "no-answer";
  };
  explain("ipp", protocol === "ipp", printed?.trouble);
  explain("pjl", ["socket", "lpd", "usb"].includes(protocol), printed?.trouble);
  explain("snmp", host !== "", walk?.trouble);
  explain("escl", Boolean(scanner?.escl), answers.escl?.status.length === 0 ? "cut-short" : undefined);
  return { unanswered, leftOut: Object.fromEntries(filter.leftOut), ...answers };
}

/** PJL is queued with the jobs, because most raw ports take one connection at a time. */
async function askPrinter(
  { printing }: AskingParts,
  { name, uri }: Printer,
  signal: AbortSignal,
): Promise<RawAnswers> {
  const ask = async (): Promise<RawAnswers> => printing.monitor.deviceFor(name).record?.(signal) ?? {};
  try {
    return await (protocolOf(uri) === "ipp" ? ask() : printing.delivery.runExclusive(name, signal, ask));
  } catch (error) {
    if (!isFault(error) && !signal.aborted) throw error;
    return { trouble: (isFault(error) && error.trouble) || "no-answer" };
  }
}

const keepIpp = ({ version, attributes, byFormat }: NonNullable<RawAnswers["ipp"]>, filter: TextFilter) => ({
  version,
  attributes: keepIppAttributes(attributes, filter),
  byFormat: Object.fromEntries(
    [...byFormat].map(([format, own]) => [format, keepIppAttributes(own, filter)]),
  ),
});
