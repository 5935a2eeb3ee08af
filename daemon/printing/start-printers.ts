// Builds the printing components that talk to printers, for `start.ts`.
import { join } from "node:path";
import type { PrinterName } from "#domain/ids.ts";
import { paperOf } from "#domain/printers/lifetime-counter.ts";
import { deviceOf, type Printer } from "#domain/printers/printing.ts";
import type { Guard } from "#runtime/outgoing/address-guard.ts";
import { type Conversion, type ConversionOptions, createConversion } from "./documents/convert/conversion.ts";
import { deliverAsPdf, type ToPdf } from "./documents/convert/convert-at-release.ts";
import { withConversion } from "./documents/convert/convert-before-delivery.ts";
import { withPdfSupport } from "./documents/convert/test-page-conversion.ts";
import { withCopyRounds } from "./jobs/copy-rounds.ts";
import { createCoverSheets } from "./jobs/cover-sheet.ts";
import { createDelivery, type Delivery } from "./jobs/delivery.ts";
import { deliverOriginals } from "./jobs/passthrough-delivery.ts";
import type { Deliver } from "./jobs/release.ts";
import { withAccountingCodes } from "./printers/accounting-codes.ts";
import { withFailureEnded } from "./printers/calibrator.ts";
import type { PrinterDevice } from "./printers/drivers/driver-interface.ts";
import { openTrust } from "./printers/drivers/ipp/certificate-pinning.ts";
import { createSimulatedPrinters, type SimulatedPrinters } from "./printers/drivers/simulated.ts";
import { PageCounts } from "./printers/hourly-counter-log.ts";
import { shareOwnPrint } from "./printers/own-prints.ts";
import { withPassingTroubleWaitedOut } from "./printers/passing-trouble.ts";
import { type WatchPrint, withPrintWatcher } from "./printers/print-watcher.ts";
import { PrinterMonitor, type PrinterMonitorDeps } from "./printers/printer-monitor.ts";
import { deriveSnmpUser } from "./printers/snmp/user.ts";
import type { PrintingParts } from "./printing-parts.ts";
import type { Spool } from "./spool/spool.ts";

export interface PrinterServices {
  /** Present only if the settings enable simulated devices. */
  readonly simulated?: SimulatedPrinters;
  readonly pages: PageCounts;
  /** Checks which addresses printers may have. It gets this box's own ports once the box is listening. */
  readonly guard: Guard;
  readonly monitor: PrinterMonitor;
  readonly conversion: Conversion;
  readonly delivery: Delivery;
  /** Names who follows the exchange of every print from now on. */
  readonly watchPrints: (watch: WatchPrint) => void;
}

/** Starts the parts that talk to printers: monitoring, page counts, conversion and delivery. */
export async function startPrinters(
  parts: PrintingParts,
  spool: Spool,
  inspection: ConversionOptions["inspection"],
): Promise<PrinterServices> {
  const { data, config, guard, clock, random } = parts;
  const conversion = createConversion({
    directory: data,
    keepFreeBytes: config.spool.keepFreeBytes,
    clock,
    random,
    inspection,
  });
  const simulated = config.devices.simulated ? { simulated: createSimulatedPrinters(clock, conversion) } : {};
  const pages = await openPageCounts(parts);
  const monitor = await createMonitor(parts, { ...simulated, pages, guard });
  let watchPrint: WatchPrint | undefined;
  const delivery = buildDelivery(monitor, spool, pages, conversion, parts, (...of) => watchPrint?.(...of));
  return {
    ...simulated,
    pages,
    guard,
    monitor,
    conversion,
    delivery,
    watchPrints: (watch) => (watchPrint = watch),
  };
}

async function createMonitor(
  parts: PrintingParts,
  extraParts: Pick<PrinterMonitorDeps, "simulated" | "pages" | "guard">,
): Promise<PrinterMonitor> {
  const { data, box, config, accounting, clock, random, log, decrypt } = parts;
  const trust = await openTrust(join(data, "printer-certificates.json"));
  const { user } = config.snmp;
  const snmp = { access: config.snmp, random, ...(user === "" ? {} : { user: deriveSnmpUser(config.snmp) }) };
  const wrap = (device: PrinterDevice, name: PrinterName) =>
    withFailureEnded(parts, name, withAccountingCodes({ accounting, secrets: parts }, device, name));
  return new PrinterMonitor({
    ...extraParts,
    wrap,
    accounting,
    clock,
    random,
    box,
    log: log.child("printers"),
    trust,
    snmp,
    decrypt,
  });
}

async function openPageCounts({
  data,
  box,
  accounting,
  cutOff,
  clock,
  log,
  shutdown,
}: PrintingParts): Promise<PageCounts> {
  const pages = await PageCounts.open(join(data, "page-counts.json"), {
    isBusy: (device) =>
      accounting.query({ name: "reservations" }).some(({ printer: name }) => {
        const printer = accounting.query({ name: "printer", printer: name });
        return printer !== undefined && deviceOf(printer) === device;
      }),
    isCutOff: () => cutOff.since() !== undefined,
    share: (device, paper) => shareOwnPrint({ accounting, box }, device, paper),
    clock,
    log: log.child("printers"),
  });
  shutdown.add("page counts", () => pages.close());
  return pages;
}

function buildDelivery(
  monitor: PrinterMonitor,
  spool: Spool,
  pages: PageCounts,
  conversion: Conversion,
  parts: PrintingParts,
  watchPrint: WatchPrint,
): Delivery {
  const { accounting, config, clock, log } = parts;
  const deviceAt = (printer: PrinterName): string => deviceOf({ uri: monitor.addressOf(printer) });
  // Records pages that the box prints for itself, because they are not part of any job in the ledger.
  const withOwnPagesRecorded = (printer: PrinterName, device: PrinterDevice): PrinterDevice => ({
    ...device,
    async print(order, following) {
      const evidence = await device.print(order, following);
      if (evidence.sent) await pages.reportOwn(deviceAt(printer), paperOf(order.expected));
      return evidence;
    },
  });
  const readPrinter = (printer: PrinterName): Printer | undefined =>
    accounting.query({ name: "printer", printer });
  const taking = (device: PrinterDevice, printer: PrinterName): PrinterDevice =>
    withPdfSupport(device, conversion, accounting.query({ name: "engines" }), {
      habits: monitor.habits.at(printer, monitor.addressOf(printer)),
      format: readPrinter(printer)?.format,
    });
  const withWaiting = (name: PrinterName, uri: string): PrinterDevice =>
    withPassingTroubleWaitedOut(monitor.deviceFor(name, uri), {
      clock,
      silentSince: () => monitor.silentSince(name),
    });
  const delivery = createDelivery({
    clock,
    log: log.child("delivery"),
    addressOf: (printer) => monitor.addressOf(printer),
    deviceFor: (name, uri = monitor.addressOf(name)) =>
      withCopyRounds(
        withPrintWatcher(withWaiting(name, uri), name, watchPrint),
        () => readPrinter(name),
        monitor.habits.at(name, uri),
      ),
    onProgress: (printer, progress) => monitor.recordProgress(printer, progress),
    record: {
      sending: (job, record) => spool.markSending(job, { ...record, at: clock.now() }),
      handle: (job, handle) => spool.addHandle(job, handle),
    },
    cover: createCoverSheets({
      accounting,
      clock,
      log: log.child("delivery"),
      language: () => config.language,
      zone: parts.zone,
      taking,
      own: (printer, count) => pages.printedOwn(deviceAt(printer), { min: count, max: count }),
    }),
  });
  return {
    ...delivery,
    runExclusive: (printer, signal, act) =>
      delivery.runExclusive(printer, signal, (device) =>
        pages.duringOwn(deviceAt(printer), () => act(withOwnPagesRecorded(printer, taking(device, printer)))),
      ),
  };
}

/** Wraps delivery so that each document is first converted to a format that its printer accepts. */
export const madeFor = (
  delivery: Delivery,
  conversion: Conversion,
  toPdf: ToPdf,
  { accounting, config, mac, decrypt, zone }: PrintingParts,
): Deliver =>
  deliverOriginals({
    accounting,
    secrets: { mac, decrypt },
    conversion,
    send: delivery.deliver,
    convert: deliverAsPdf(
      withConversion({ accounting, conversion, toPdf, site: config, zone }, delivery.deliver),
      toPdf,
    ),
  });
