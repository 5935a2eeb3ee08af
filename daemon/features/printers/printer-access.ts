// The printers of this box, as the API uses them: their condition, probes, calibration and test pages.
import type { PrinterName } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { Refusal } from "../../domain/refusal.ts";
import type { PageCounts } from "../../printing/printers/page-counts.ts";
import type { PrinterMonitor } from "../../printing/printers/printer-monitor.ts";
import type { Capabilities, Printer } from "../../domain/printing.ts";
import {
  allInterfaces,
  loopback,
  type SearchedInterfaces,
} from "../../printing/printers/discovery/interfaces.ts";
import { isReachable, type ListenAddresses } from "../../listen-addresses.ts";
import { printTestPage } from "../../printing/documents/test-page.ts";
import { refusesFolder } from "../../runtime/outgoing/guard.ts";
import type { Config } from "../../../config/index.ts";
import type { Core } from "../../core.ts";
import type { Printing } from "../../printing/start.ts";
import { type OpenPort, otherWaysIn } from "../../printing/printers/open-ports.ts";

export interface Printers extends Pick<PrinterMonitor, "condition" | "conditions" | "refuses"> {
  /** Other ports at which the printer takes documents from anyone. */
  openPorts(printer: Pick<Printer, "uri">): Promise<readonly OpenPort[]>;
  /** Counter of a device in the last days; undefined: it has none. */
  readonly counted: PageCounts["of"];
  /** Asks the device that was just set up, trusting the certificate it shows now, and records the answer. Throws Fault printer-failed. */
  readonly probe: PrinterMonitor["probeAnew"];
  /** Prints the calibration pages and records how the device counts. */
  calibrate(printer: PrinterName): ReturnType<PrinterMonitor["calibrate"]>;
  /** Prints one free page; answers when the printer has reported its end. */
  testPage(printer: PrinterName, by: Actor): Promise<{ readonly done: true } | Refusal>;
  /** Calls `changed` whenever one of them is not as it was: stopped, out of reach, ready again. The answer stops it. */
  follow(changed: () => void): () => void;
}

/** Printers that are not set up yet (printing/discovery). */
export interface Discovery {
  /** Printers on a cable; sends nothing beyond this machine. */
  pluggedIn(): Promise<readonly AnsweringPrinterView[]>;
  /** Printers on a cable and those that announce themselves. */
  announced(): Promise<readonly AnsweringPrinterView[]>;
  /** Also printers that answer SNMP only. */
  around(): Promise<readonly AnsweringPrinterView[]>;
  /** Probes an address that a person typed; undefined: it is no address. */
  at(typed: string): Promise<
    | readonly {
        readonly uri: string;
        readonly printer?: Pick<Capabilities, "makeModel" | "color" | "duplex">;
        readonly trouble?: string;
      }[]
    | undefined
  >;
}

export interface AnsweringPrinterView {
  readonly name: string;
  readonly uri: string;
  readonly model?: string;
  readonly place?: string;
  readonly color?: boolean;
  readonly duplex?: boolean;
}

/** Interfaces on which a box looks for printers: one that only its own machine reaches never searches the network. */
export const searchedBy = ({
  listen,
  config,
}: {
  readonly listen: ListenAddresses;
  readonly config: Config;
}): SearchedInterfaces => (isReachable(listen, config) ? allInterfaces : loopback);

export function printersOf({ data, clock, random, log }: Core, printing: Printing): Printers {
  const { monitor, delivery, pages, follow } = printing;
  return {
    refuses: (uri) => monitor.refuses(uri) ?? refusesFolder(uri, data),
    condition: (name) => monitor.condition(name),
    conditions: () => monitor.conditions(),
    openPorts: (printer) => otherWaysIn(printer, printing.guard, clock),
    counted: (device) => pages.of(device),
    probe: (name) => monitor.probeAnew(name),
    calibrate: (name) => monitor.calibrate(name, delivery),
    testPage: (name, by) => printTestPage({ delivery, clock, random, log: log.child("printers") }, name, by),
    follow,
  };
}
