// Builds the printing parts of a box, from intake to delivery. Recovery needs this order: what the last run left is handled before anything
// new is taken.
import { join } from "node:path";
import type { Config } from "../../config/index.ts";
import type { Accounting } from "../accounting.ts";
import type { DocumentFormat } from "../domain/document.ts";
import type { Books } from "../books/index.ts";
import type { BoxId, JobId, PrinterName } from "../domain/ids.ts";
import type { Job } from "../domain/job.ts";
import { type CountRange, countRange, paperOf } from "../domain/life-count.ts";
import { deviceOf } from "../domain/printing.ts";
import type { Secrets } from "../runtime/secrets.ts";
import { Deletions } from "./jobs/deletions.ts";
import { SignInAttempts } from "../sign-in-attempts.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import type { Random } from "../runtime/random.ts";
import type { Shutdown } from "../runtime/shutdown.ts";
import type { AwayBox } from "../words/away.ts";
import { Arrivals } from "./jobs/accepted-jobs.ts";
import { inRounds } from "./jobs/copy-rounds.ts";
import { coverSheets } from "./jobs/cover-sheet.ts";
import { createDelivery, type Delivery } from "./jobs/delivery.ts";
import { DocumentReplicas } from "./jobs/document-replicas.ts";
import { deliverOriginals } from "./jobs/original-delivery.ts";
import { PrinterMonitor, type PrinterMonitorParts } from "./printers/printer-monitor.ts";
import { type Conversion, createConversion } from "./documents/convert/conversion.ts";
import { makeFirst } from "./documents/convert/conversion-order.ts";
import { deliverAsPdf } from "./documents/convert/printable.ts";
import { takingPdf } from "./documents/convert/trials.ts";
import { createInspection, giveWay, type Inspection } from "./documents/inspect/inspection.ts";
import { HoldTimes, type HoldTimesParts } from "./jobs/hold-times.ts";
import { createIntake, type Intake } from "./jobs/intake.ts";
import { Locks, type LocksParts } from "./jobs/locks.ts";
import { highestNumber, settleSpool } from "./jobs/leftovers.ts";
import { PageCounts } from "./printers/page-counts.ts";
import { refuseWithoutCode, withAccountingCodes } from "./printers/accounting-codes.ts";
import type { PrinterDevice } from "./printers/drivers/contract.ts";
import type { Guard } from "../runtime/outgoing/guard.ts";
import { createSimulatedPrinters, type SimulatedPrinters } from "./printers/drivers/simulated.ts";
import { openTrust } from "./printers/drivers/trust.ts";
import { Recovery } from "./jobs/recovery.ts";
import { Pools } from "./jobs/pools.ts";
import { type DocumentPeers, Documents, type DocumentsDeps } from "./jobs/remote-documents.ts";
import { type Deliver, Releases } from "./jobs/release.ts";
import type { Retention } from "./jobs/retention.ts";
import { snmpUser } from "./printers/snmp/user.ts";
import { Spool, type SpoolLimits } from "./spool/spool.ts";
import { Stops, type StopsParts } from "./jobs/stops.ts";
import { selfTest } from "./documents/self-test.ts";
import { countUnreadable } from "./documents/unreadable.ts";
import { startUpkeep } from "./upkeep.ts";

export interface PrintingParts {
  readonly box: BoxId;
  readonly config: Config;
  readonly accounting: Accounting;
  readonly guard: Guard;
  /** The other boxes; absent: this one works alone. */
  readonly others?: {
    readonly peers: DocumentPeers;
    readonly neighbours: {
      of: DocumentsDeps["seen"];
      /** Calls when one falls silent, or answers again. The answer ends it. */
      follow(changed: () => void): () => void;
    };
  };
  readonly clock: Clock;
  readonly log: Log;
  readonly shutdown: Shutdown;
  readonly data: string;
  readonly books: Pick<Books, "findJob" | "highestNumber">;
  readonly boxKey: Uint8Array;
  readonly verifySecret: Secrets["verifySecret"];
  readonly unseal: Secrets["unseal"];
  readonly mac: Secrets["mac"];
  /** Boxes with the ledger, where this one has none. */
  readonly voters?: () => readonly string[];
  readonly random: Random;
  readonly time: HoldTimesParts["time"];
}

export interface Printing {
  readonly spool: Spool;
  readonly intake: Intake;
  readonly arrivals: Arrivals;
  readonly releases: Releases;
  readonly pools: Pools;
  readonly monitor: PrinterMonitor;
  /** Guard of printers' addresses; it is given this box's ports once the box listens. */
  readonly guard: Guard;
  readonly delivery: Delivery;
  readonly pages: PageCounts;
  /** Number of waiting documents that cannot be decrypted. */
  readonly unreadable: () => number;
  /** Formats this box can look into, and print or make into what printers take. */
  readonly reads: readonly DocumentFormat[];
  readonly picture: Inspection["picture"];
  readonly inspect: Inspection["inspect"];
  /** Inspects and converts a page without printing it; throws where that fails. */
  readonly selfTest: () => Promise<void>;
  readonly locks: Locks;
  readonly deletions: Deletions;
  readonly stops: Stops;
  /** Printed documents stay for a while, for reprints. */
  readonly reprints: () => boolean;
  readonly printed: (job: JobId) => AsyncIterable<Uint8Array> | undefined;
  /** Reason why the document of a job is out of reach now. */
  readonly away: (job: Pick<Job, "spoolBox" | "copy">) => AwayBox | undefined;
  /** Calls whenever the condition of printers or the places of documents may have changed. The answer ends it. */
  readonly follow: (changed: () => void) => () => void;
  /** Absent: the settings enable no simulated devices. */
  readonly simulated?: SimulatedPrinters;
  /** Keeps inspection from taking the processor from jobs that arrive. */
  readonly giveWay: () => () => void;
}

/** Starts spool, printers, conversion, delivery, releases and intake, and registers each for the shutdown. */
export async function startPrinting(parts: PrintingParts): Promise<Printing> {
  const { box, config, accounting, clock, log, shutdown } = parts;
  const spool = await spoolOf(parts);
  const { conversion, ...printers } = await startPrinters(parts, spool);
  const { monitor, delivery } = printers;
  const documents = documentsOf(parts, spool);
  const deliver = madeFor(delivery, conversion, (...of) => inspection.toPdf(...of), parts);
  const deletions = new Deletions(clock);
  const releases = new Releases({
    accounting,
    spool,
    clock,
    box,
    deliver,
    log: log.child("release"),
    isLeaving: (job: JobId) => deletions.has(job),
    locked: (job) => locks.of(job) !== undefined,
    refuses: (job, printer) => refuseWithoutCode({ accounting, secrets: parts }, job, printer),
    ...(documents ? { documents } : {}),
  });
  shutdown.add("releases", () => releases.close());

  const inspection = inspectionOf(parts);
  const reads = inspection.formats(); // while the spool is looked through
  shutdown.add("deletions", () => deletions.finish());
  const pools = new Pools({ accounting, releases, monitor });
  const { intake, arrivals } = startIntake(parts, {
    spool,
    releases,
    pools,
    monitor,
    deletions,
    inspect: inspection.inspect,
  });
  const locks: Locks = locksOf(parts, { spool, intake, inspection });
  const services = { spool, intake, arrivals, releases, monitor, delivery };
  const { stops, retention } = await resumeJobs(parts, services, documents);
  return {
    ...printers,
    spool,
    intake,
    arrivals,
    releases,
    pools,
    unreadable: countUnreadable({ ...parts, spool }),
    reads: await reads,
    picture: inspection.picture,
    inspect: inspection.inspect,
    locks,
    deletions,
    stops,
    reprints: () => config.spool.keepPrintedHours > 0,
    printed: (job) => (retention.keeps(job) ? spool.read(job) : undefined),
    away: (job) => documents?.away(job),
    follow: followBoth(monitor, parts.others?.neighbours),
    selfTest: () => selfTest(inspection, conversion),
    giveWay: () => giveWay(inspection, clock),
  };
}

/** Starts what talks to printers: their monitor, their page counts, conversion and delivery. */
async function startPrinters(
  parts: PrintingParts,
  spool: Spool,
): Promise<
  Pick<Printing, "simulated" | "pages" | "guard" | "monitor" | "delivery"> & {
    readonly conversion: Conversion;
  }
> {
  const { data, config, guard, clock, random, shutdown } = parts;
  const simulated = config.devices.simulated ? { simulated: createSimulatedPrinters(clock) } : {};
  const pages = await pageCountsOf(parts);
  const monitor = await monitorOf(parts, { ...simulated, pages, guard });
  const conversion = createConversion({
    directory: data,
    keepFreeBytes: config.spool.keepFreeBytes,
    clock,
    random,
  });
  shutdown.add("conversion", () => conversion.close());
  const delivery = deliveryTo(monitor, spool, pages, conversion, parts);
  return { ...simulated, pages, guard, monitor, conversion, delivery };
}

/** Starts the intake of documents, and the recording of the jobs that it accepts. */
function startIntake(parts: PrintingParts, services: ArrivalServices): Pick<Printing, "intake" | "arrivals"> {
  const { box, clock, random, log, shutdown } = parts;
  const arrivals: Arrivals = arrivalsOf(parts, services, (job) => intake.markRecorded(job));
  const intake = createIntake({
    spool: services.spool,
    clock,
    random,
    box,
    log: log.child("intake"),
    accepted: (job, why) => arrivals.accepted(job, why),
  });
  shutdown.add("intake", () => {
    intake.stop();
    arrivals.close();
  });
  return { intake, arrivals };
}

/** Takes up the jobs that the last run left, then starts the periodic work. */
async function resumeJobs(
  parts: PrintingParts,
  services: Pick<Printing, "spool" | "intake" | "arrivals" | "releases" | "monitor" | "delivery">,
  documents: Documents | undefined,
): Promise<{ readonly stops: Stops; readonly retention: Retention }> {
  const { box, accounting, clock, log } = parts;
  const { spool, intake, arrivals, releases, monitor, delivery } = services;
  const isUnsure = await settleSpool(parts, { spool, intake, documents });
  arrivals.resume();
  const recovery = new Recovery({
    accounting,
    spool,
    releases,
    recall: delivery.recall,
    clock,
    log: log.child("recovery"),
    box,
  });
  void recovery.pass();
  const stops = stopsOf(parts, { releases, recovery });

  const copies = documents && copiesOf(parts, spool, documents);
  const holds = await HoldTimes.open(parts);
  const retention = startUpkeep(parts, {
    holds,
    spool,
    intake,
    arrivals,
    releases,
    recovery,
    monitor,
    copies,
    isUnsure,
  });
  return { stops, retention };
}

type ArrivalServices = Pick<Printing, "spool" | "releases" | "pools" | "monitor" | "deletions" | "inspect">;

function arrivalsOf(
  { accounting, box, clock, config, log }: PrintingParts,
  { monitor, deletions, ...printing }: ArrivalServices,
  recorded: (job: JobId) => void,
): Arrivals {
  return new Arrivals({
    ...printing,
    accounting,
    answers: (printer) => monitor.conditions().find(({ name }) => name === printer)?.state !== "unreachable",
    recorded,
    clock,
    log: log.child("arrivals"),
    box,
    zone: config.timeZone,
    isLeaving: (job) => deletions.has(job),
    marksTwice: () => config.spool.markSentTwice,
  });
}

function inspectionOf({ config, clock, log, shutdown }: PrintingParts): Inspection {
  const { workers, ...inspect } = config.inspect;
  const inspection = createInspection({
    clock,
    log: log.child("inspect"),
    settings: { ...inspect, inspectors: workers },
  });
  shutdown.add("inspection", () => inspection.close());
  return inspection;
}

const spoolLimits = ({ spool }: Config): SpoolLimits => ({
  documentBytes: spool.maxDocumentBytes,
  personBytes: spool.maxBytesPerPerson,
  totalBytes: spool.maxBytes,
  personJobs: spool.maxJobsPerPerson,
  totalJobs: spool.maxJobs,
  keepFreeBytes: spool.keepFreeBytes,
});

async function spoolOf(parts: PrintingParts): Promise<Spool> {
  const { data, boxKey, config, clock, random, log, shutdown } = parts;
  const limits = spoolLimits(config);
  const spool = await Spool.open({
    directory: join(data, "spool"),
    boxKey,
    clock,
    random,
    limits,
    log: log.child("spool"),
  });
  shutdown.add("spool", () => spool.close());
  await spool.passOver(highestNumber(parts));
  return spool;
}

function locksOf(
  parts: PrintingParts,
  documents: Pick<LocksParts, "spool" | "intake" | "inspection">,
): Locks {
  const { accounting, clock, box, verifySecret: verify, others } = parts;
  const tries = new SignInAttempts(accounting, clock, { kind: "box", name: box });
  return new Locks({
    ...documents,
    accounting,
    verify,
    tries,
    clock,
    box,
    ...(others ? { peers: others.peers } : {}),
  });
}

function stopsOf(
  { accounting, clock, box, log, others }: PrintingParts,
  printing: Pick<StopsParts, "releases" | "recovery">,
): Stops {
  return new Stops({
    ...printing,
    accounting,
    clock,
    box,
    log: log.child("release"),
    ...(others ? { peers: others.peers } : {}),
  });
}

async function monitorOf(
  parts: PrintingParts,
  more: Pick<PrinterMonitorParts, "simulated" | "pages" | "guard">,
): Promise<PrinterMonitor> {
  const { data, box, config, accounting, clock, random, log, unseal } = parts;
  const trust = await openTrust(join(data, "printer-certificates.json"));
  const { user } = config.snmp;
  const snmp = { access: config.snmp, random, ...(user === "" ? {} : { user: snmpUser(config.snmp) }) };
  const wrap = (device: PrinterDevice, name: PrinterName) =>
    withAccountingCodes({ accounting, secrets: parts }, device, name);
  return new PrinterMonitor({
    ...more,
    wrap,
    accounting,
    clock,
    random,
    box,
    log: log.child("printers"),
    trust,
    snmp,
    unseal,
  });
}

type Followable = { follow(changed: () => void): () => void };

const followBoth = (monitor: Followable, neighbours: Followable | undefined) => (changed: () => void) => {
  const ends = [monitor.follow(changed), neighbours?.follow(changed)];
  return () => ends.forEach((end) => void end?.());
};

async function pageCountsOf({ data, accounting, clock, log, shutdown }: PrintingParts): Promise<PageCounts> {
  const pages = await PageCounts.open(join(data, "page-counts.json"), {
    isBusy: (device) =>
      accounting.query({ name: "reservations" }).some(({ printer: name }) => {
        const printer = accounting.query({ name: "printer", printer: name });
        return printer !== undefined && deviceOf(printer) === device;
      }),
    clock,
    log: log.child("printers"),
  });
  shutdown.add("page counts", () => pages.close());
  return pages;
}

function deliveryTo(
  monitor: PrinterMonitor,
  spool: Spool,
  pages: PageCounts,
  conversion: Conversion,
  parts: PrintingParts,
): Delivery {
  const { accounting, config, clock, log } = parts;
  // Pages that a printer prints for the box itself are in no job's row.
  const own = (printer: PrinterName, count: CountRange): void =>
    pages.printedOwn(deviceOf({ uri: monitor.addressOf(printer) }), count);
  const notingOwn = (printer: PrinterName, device: PrinterDevice): PrinterDevice => ({
    ...device,
    async print(order, following) {
      const evidence = await device.print(order, following);
      if (evidence.sent) own(printer, countRange(paperOf(order.expected)));
      return evidence;
    },
  });
  const taking = (device: PrinterDevice) =>
    takingPdf(device, conversion, accounting.query({ name: "engines" }));
  const delivery = createDelivery({
    clock,
    log: log.child("delivery"),
    addressOf: (printer) => monitor.addressOf(printer),
    deviceFor: (name, uri) =>
      inRounds(monitor.deviceFor(name, uri), () => accounting.query({ name: "printer", printer: name })),
    heard: (printer, progress) => monitor.heard(printer, progress),
    record: {
      sending: (job, record) => spool.markSending(job, { ...record, at: clock.now() }),
      handle: (job, handle) => spool.addHandle(job, handle),
    },
    cover: coverSheets({
      accounting,
      clock,
      log: log.child("delivery"),
      language: () => config.language,
      zone: config.timeZone,
      taking,
      own: (printer, count) => own(printer, { min: count, max: count }),
    }),
  });
  return {
    ...delivery,
    runExclusive: (printer, signal, act) =>
      delivery.runExclusive(printer, signal, (device) => act(notingOwn(printer, taking(device)))),
  };
}

/** Printers get what they take. */
const madeFor = (
  delivery: Delivery,
  conversion: Conversion,
  toPdf: Inspection["toPdf"],
  { accounting, log, mac, unseal }: PrintingParts,
): Deliver =>
  deliverOriginals({
    accounting,
    secrets: { mac, unseal },
    conversion,
    send: delivery.deliver,
    convert: deliverAsPdf(
      makeFirst({ accounting, conversion, toPdf, log: log.child("conversion") }, delivery.deliver),
      toPdf,
    ),
  });

const boxesOf = ({
  peers,
  neighbours,
}: NonNullable<PrintingParts["others"]>): Pick<DocumentsDeps, "peers" | "seen"> => ({
  peers,
  seen: (box) => neighbours.of(box),
});

const documentsOf = (
  { others, box, accounting, clock, log }: PrintingParts,
  spool: Spool,
): Documents | undefined =>
  others && new Documents({ ...boxesOf(others), box, spool, accounting, clock, log: log.child("documents") });

function copiesOf(
  { others, box, accounting, config, clock, log, shutdown }: PrintingParts,
  spool: Spool,
  documents: Documents,
) {
  if (!others) return undefined;
  const { secondCopyOn: keepers, maxBytes } = config.spool;
  const copies = new DocumentReplicas({
    ...boxesOf(others),
    box,
    spool,
    documents,
    accounting,
    keepers,
    mostBytes: maxBytes / 2,
    clock,
    log: log.child("copies"),
  });
  shutdown.add("copies", () => copies.close());
  return copies;
}
