// Builds and starts the printing components of a box, from intake to delivery. The order matters: what the
// previous run left behind is recovered before any new job is accepted.
import { join } from "node:path";
import type { Config } from "../../config/index.ts";
import type { Accounting } from "../accounting.ts";
import type { Books } from "../books/index.ts";
import type { DocumentFormat } from "../domain/document.ts";
import type { BoxId, JobId, PrinterName } from "../domain/ids.ts";
import type { Job } from "../domain/job.ts";
import { type CountRange, countRange, paperOf } from "../domain/lifetime-counter.ts";
import { deviceOf } from "../domain/printing.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import type { Guard } from "../runtime/outgoing/address-guard.ts";
import type { Random } from "../runtime/random.ts";
import type { Secrets } from "../runtime/secrets.ts";
import type { Shutdown } from "../runtime/shutdown.ts";
import { SignInAttempts } from "../sign-in-rate-limit.ts";
import type { AwayBox } from "../words/away.ts";
import { type Conversion, createConversion } from "./documents/convert/conversion.ts";
import { deliverAsPdf } from "./documents/convert/convert-at-release.ts";
import { withConversion } from "./documents/convert/convert-before-delivery.ts";
import { withPdfSupport } from "./documents/convert/test-page-conversion.ts";
import { createInspection, type Inspection, pauseForUpload } from "./documents/inspect/inspector-pool.ts";
import { runDocumentSelfTest } from "./documents/self-test.ts";
import { countUnreadable } from "./documents/unreadable.ts";
import { Arrivals } from "./jobs/accepted-jobs.ts";
import { withCopyRounds } from "./jobs/copy-rounds.ts";
import { createCoverSheets } from "./jobs/cover-sheet.ts";
import { Recovery } from "./jobs/crash-recovery.ts";
import { createDelivery, type Delivery } from "./jobs/delivery.ts";
import { DocumentReplicas } from "./jobs/document-replicas.ts";
import { HoldTimes, type HoldTimesDeps } from "./jobs/held-time-counter.ts";
import { createIntake, type Intake } from "./jobs/intake.ts";
import type { Retention } from "./jobs/job-expiry.ts";
import { Locks, type LocksDeps } from "./jobs/job-pin-and-password.ts";
import { deliverOriginals } from "./jobs/passthrough-delivery.ts";
import { Pools } from "./jobs/pool-release.ts";
import { type Deliver, Releases } from "./jobs/release.ts";
import { type DocumentPeers, type DocumentsDeps, RemoteDocuments } from "./jobs/remote-documents.ts";
import { findHighestJobNumber, recoverSpool } from "./jobs/spool-recovery.ts";
import { Stops, type StopsDeps } from "./jobs/stop-printing.ts";
import { PendingJobDeletions } from "./jobs/undoable-deletion.ts";
import { refuseWithoutCode, withAccountingCodes } from "./printers/accounting-codes.ts";
import { openTrust } from "./printers/drivers/certificate-pinning.ts";
import type { PrinterDevice } from "./printers/drivers/driver-interface.ts";
import { createSimulatedPrinters, type SimulatedPrinters } from "./printers/drivers/simulated.ts";
import { PageCounts } from "./printers/hourly-counter-log.ts";
import { PrinterMonitor, type PrinterMonitorDeps } from "./printers/printer-monitor.ts";
import { deriveSnmpUser } from "./printers/snmp/user.ts";
import { startUpkeep } from "./printing-timers.ts";
import { Spool, type SpoolLimits } from "./spool/spool.ts";

export interface PrintingParts {
  readonly box: BoxId;
  readonly config: Config;
  readonly accounting: Accounting;
  readonly guard: Guard;
  /** Access to the other boxes; absent if this box works alone. */
  readonly others?: {
    readonly peers: DocumentPeers;
    readonly neighbours: {
      of: DocumentsDeps["seen"];
      /**
       * Calls `changed` when another box stops answering or answers again. Returns a function that
       * unsubscribes.
       */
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
  /** Lists the cluster's voting boxes, which hold the ledger. Set only on a box that has no ledger itself. */
  readonly voters?: () => readonly string[];
  readonly random: Random;
  readonly time: HoldTimesDeps["time"];
}

export interface Printing {
  readonly spool: Spool;
  readonly intake: Intake;
  readonly arrivals: Arrivals;
  readonly releases: Releases;
  readonly pools: Pools;
  readonly monitor: PrinterMonitor;
  /** Checks which addresses printers may have. It is told this box's own ports once the box is listening. */
  readonly guard: Guard;
  readonly delivery: Delivery;
  readonly pages: PageCounts;
  /** Number of waiting documents that cannot be decrypted. */
  readonly unreadable: () => number;
  /** Document formats that this box can inspect, and print directly or convert for its printers. */
  readonly reads: readonly DocumentFormat[];
  readonly picture: Inspection["picture"];
  readonly inspect: Inspection["inspect"];
  /** Inspects and converts a test page without printing it; throws if that fails. */
  readonly selfTest: () => Promise<void>;
  readonly locks: Locks;
  readonly deletions: PendingJobDeletions;
  readonly stops: Stops;
  /** Says whether printed documents are kept for a while, for reprints. */
  readonly reprints: () => boolean;
  readonly printed: (job: JobId) => AsyncIterable<Uint8Array> | undefined;
  /** Returns the box that holds a job's document, if that box cannot be reached now. */
  readonly unreachableBox: (job: Pick<Job, "spoolBox" | "copy">) => AwayBox | undefined;
  /**
   * Calls `changed` whenever the printers' condition or the documents' availability may have changed. Returns
   * a function that unsubscribes.
   */
  readonly follow: (changed: () => void) => () => void;
  /** Present only if the settings enable simulated devices. */
  readonly simulated?: SimulatedPrinters;
  /** Holds back document inspection, so that it does not take CPU time from arriving jobs. */
  readonly giveWay: () => () => void;
}

/** Starts spool, printers, conversion, delivery, releases and intake, and registers each for the shutdown. */
export async function startPrinting(parts: PrintingParts): Promise<Printing> {
  const { box, config, accounting, clock, log, shutdown } = parts;
  const spool = await openSpool(parts);
  const { conversion, ...printers } = await startPrinters(parts, spool);
  const { monitor, delivery } = printers;
  const documents = createDocuments(parts, spool);
  const deliver = madeFor(delivery, conversion, (...of) => inspection.toPdf(...of), parts);
  const deletions = new PendingJobDeletions(clock);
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

  const inspection = startInspection(parts);
  const reads = inspection.formats(); // runs while the spool is being checked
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
  const locks: Locks = createLocks(parts, { spool, intake, inspection });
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
    unreachableBox: (job) => documents?.away(job),
    follow: followBoth(monitor, parts.others?.neighbours),
    selfTest: () => runDocumentSelfTest(inspection, conversion),
    giveWay: () => pauseForUpload(inspection, clock),
  };
}

/** Starts the parts that talk to printers: monitoring, page counts, conversion and delivery. */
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
  const pages = await openPageCounts(parts);
  const monitor = await createMonitor(parts, { ...simulated, pages, guard });
  const conversion = createConversion({
    directory: data,
    keepFreeBytes: config.spool.keepFreeBytes,
    clock,
    random,
  });
  shutdown.add("conversion", () => conversion.close());
  const delivery = buildDelivery(monitor, spool, pages, conversion, parts);
  return { ...simulated, pages, guard, monitor, conversion, delivery };
}

/** Starts the intake of documents, and the recording of the jobs that it accepts. */
function startIntake(parts: PrintingParts, services: ArrivalServices): Pick<Printing, "intake" | "arrivals"> {
  const { box, clock, random, log, shutdown } = parts;
  const arrivals: Arrivals = createArrivals(parts, services, (job) => intake.markRecorded(job));
  const intake = createIntake({
    spool: services.spool,
    clock,
    random,
    box,
    log: log.child("intake"),
    accepted: (job, reason) => arrivals.accepted(job, reason),
  });
  shutdown.add("intake", () => {
    intake.stop();
    arrivals.close();
  });
  return { intake, arrivals };
}

/** Resumes the jobs that were unfinished when the box last stopped, then starts the periodic work. */
async function resumeJobs(
  parts: PrintingParts,
  services: Pick<Printing, "spool" | "intake" | "arrivals" | "releases" | "monitor" | "delivery">,
  documents: RemoteDocuments | undefined,
): Promise<{ readonly stops: Stops; readonly retention: Retention }> {
  const { box, accounting, clock, log } = parts;
  const { spool, intake, arrivals, releases, monitor, delivery } = services;
  const isUnsure = await recoverSpool(parts, { spool, intake, documents });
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
  const stops = createStops(parts, { releases, recovery });

  const copies = documents && createDocumentReplicas(parts, spool, documents);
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

function createArrivals(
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

function startInspection({ config, clock, log, shutdown }: PrintingParts): Inspection {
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

async function openSpool(parts: PrintingParts): Promise<Spool> {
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
  await spool.passOver(findHighestJobNumber(parts));
  return spool;
}

function createLocks(
  parts: PrintingParts,
  documents: Pick<LocksDeps, "spool" | "intake" | "inspection">,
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

function createStops(
  { accounting, clock, box, log, others }: PrintingParts,
  printing: Pick<StopsDeps, "releases" | "recovery">,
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

async function createMonitor(
  parts: PrintingParts,
  extraParts: Pick<PrinterMonitorDeps, "simulated" | "pages" | "guard">,
): Promise<PrinterMonitor> {
  const { data, box, config, accounting, clock, random, log, unseal } = parts;
  const trust = await openTrust(join(data, "printer-certificates.json"));
  const { user } = config.snmp;
  const snmp = { access: config.snmp, random, ...(user === "" ? {} : { user: deriveSnmpUser(config.snmp) }) };
  const wrap = (device: PrinterDevice, name: PrinterName) =>
    withAccountingCodes({ accounting, secrets: parts }, device, name);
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
    unseal,
  });
}

type Followable = { follow(changed: () => void): () => void };

const followBoth = (monitor: Followable, neighbours: Followable | undefined) => (changed: () => void) => {
  const unsubscribers = [monitor.follow(changed), neighbours?.follow(changed)];
  return () => unsubscribers.forEach((end) => void end?.());
};

async function openPageCounts({
  data,
  accounting,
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
): Delivery {
  const { accounting, config, clock, log } = parts;
  // Records pages that the box prints for itself, such as cover sheets, because they are not part of any job
  // in the ledger.
  const recordOwnPages = (printer: PrinterName, count: CountRange): void =>
    pages.printedOwn(deviceOf({ uri: monitor.addressOf(printer) }), count);
  const withOwnPagesRecorded = (printer: PrinterName, device: PrinterDevice): PrinterDevice => ({
    ...device,
    async print(order, following) {
      const evidence = await device.print(order, following);
      if (evidence.sent) recordOwnPages(printer, countRange(paperOf(order.expected)));
      return evidence;
    },
  });
  const taking = (device: PrinterDevice) =>
    withPdfSupport(device, conversion, accounting.query({ name: "engines" }));
  const delivery = createDelivery({
    clock,
    log: log.child("delivery"),
    addressOf: (printer) => monitor.addressOf(printer),
    deviceFor: (name, uri) =>
      withCopyRounds(monitor.deviceFor(name, uri), () =>
        accounting.query({ name: "printer", printer: name }),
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
      zone: config.timeZone,
      taking,
      own: (printer, count) => recordOwnPages(printer, { min: count, max: count }),
    }),
  });
  return {
    ...delivery,
    runExclusive: (printer, signal, act) =>
      delivery.runExclusive(printer, signal, (device) => act(withOwnPagesRecorded(printer, taking(device)))),
  };
}

/** Wraps delivery so that each document is first converted to a format that its printer accepts. */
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
      withConversion({ accounting, conversion, toPdf, log: log.child("conversion") }, delivery.deliver),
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

const createDocuments = (
  { others, box, accounting, clock, log }: PrintingParts,
  spool: Spool,
): RemoteDocuments | undefined =>
  others &&
  new RemoteDocuments({ ...boxesOf(others), box, spool, accounting, clock, log: log.child("documents") });

function createDocumentReplicas(
  { others, box, accounting, config, clock, log, shutdown }: PrintingParts,
  spool: Spool,
  documents: RemoteDocuments,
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
