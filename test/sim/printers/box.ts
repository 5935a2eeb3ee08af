// One run of a box's printing, from its start to a crash. The store and the spool are in memory, and outlast it.
import { BlockList } from "node:net";
import type { Accounting } from "#accounting.ts";
import type { JobId } from "#domain/ids.ts";
import type { Conversion } from "#printing/documents/convert/conversion.ts";
import { withConversion } from "#printing/documents/convert/convert-before-delivery.ts";
import type { DeliveryRecord } from "#printing/jobs/batches.ts";
import { withCopyRounds } from "#printing/jobs/copy-rounds.ts";
import { Recovery } from "#printing/jobs/crash-recovery.ts";
import { createDelivery, type Delivery } from "#printing/jobs/delivery.ts";
import { Releases } from "#printing/jobs/release.ts";
import { withResending } from "#printing/jobs/resending.ts";
import { UnconfirmedPrints } from "#printing/jobs/unconfirmed-prints.ts";
import { trustWithoutPinning } from "#printing/printers/drivers/ipp/certificate-pinning.ts";
import { withPassingTroubleWaitedOut } from "#printing/printers/passing-trouble.ts";
import { PrinterMonitor } from "#printing/printers/printer-monitor.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { Guard } from "#runtime/outgoing/address-guard.ts";
import { runEvery } from "#runtime/periodic-tasks.ts";
import { systemRandom } from "#runtime/random.ts";
import { box } from "#test/daemon/state/world.ts";
import { printerLogin } from "#test/fakes/misbehaving-printer/habits.ts";
import { partial } from "#test/fakes/partial.ts";
import { drawForPrinter } from "./drawing.ts";

export interface Machine {
  readonly clock: Clock;
  readonly log: Log;
  readonly accounting: Accounting;
  readonly documents: ReadonlyMap<JobId, Buffer>;
  readonly records: Map<JobId, DeliveryRecord>;
  readonly unconfirmedFile: string;
  /** Called at each connection, and before and after each write. It may crash the box. */
  readonly step: () => void;
}

export interface RunningBox {
  readonly releases: Releases;
  readonly monitor: PrinterMonitor;
}

const never = new Promise<never>(() => undefined);
const [noAddress, everyAddress] = [new BlockList(), new BlockList()];
everyAddress.addSubnet("0.0.0.0", 0);

/** Once `crashed` has aborted, no timer fires, no write ends and no connection opens. */
function connectToMachine(machine: Machine, crashed: AbortSignal) {
  const { clock, accounting, documents, records } = machine;
  const survivesStep = (): boolean => {
    if (!crashed.aborted) machine.step();
    return !crashed.aborted;
  };
  const write = async <T>(act: () => T): Promise<Awaited<T>> => {
    const result = await (survivesStep() ? act() : never);
    return survivesStep() ? result : never;
  };
  return {
    box,
    log: machine.log,
    guard: partial<Guard>({
      at: () => (survivesStep() ? noAddress : everyAddress),
      refuses: () => undefined,
    }),
    clock: {
      now: () => clock.now(),
      monotonic: () => clock.monotonic(),
      timeout: (ms) => clock.timeout(ms),
      after: (ms, act) => clock.after(ms, () => crashed.aborted || act()),
      sleep: (ms, signal) => clock.sleep(ms, signal).finally(() => crashed.aborted && never),
    } satisfies Clock,
    accounting: partial<Accounting>({
      execute: (command) => write(() => accounting.execute(command)),
      query: ((query: Parameters<Accounting["query"]>[0]) =>
        query.name === "engines" ? ["rasters"] : accounting.query(query)) as Accounting["query"],
    }),
    spool: {
      read: async function* (id: JobId) {
        const document = documents.get(id) ?? Buffer.alloc(0);
        for (const part of [document.subarray(0, 300), document.subarray(300)])
          yield survivesStep() ? part : never;
      },
      deliveryOf: async (id: JobId) => records.get(id),
      deliveryIds: async () => [...records.keys()],
      clearDelivery: (id: JobId) => write(() => void records.delete(id)),
      sending: (id: JobId, record: DeliveryRecord) => write(() => void records.set(id, record)),
      handle: (id: JobId, handle: string) =>
        write(() => void records.set(id, { ...(records.get(id) as DeliveryRecord), handle })),
    },
  };
}

type Parts = ReturnType<typeof connectToMachine>;

const buildDelivery = (parts: Parts, monitor: PrinterMonitor): Delivery =>
  createDelivery({
    ...parts,
    record: parts.spool,
    addressOf: (name) => monitor.addressOf(name),
    onProgress: (name, progress) => monitor.recordProgress(name, progress),
    deviceFor: (name, uri = monitor.addressOf(name)) =>
      withCopyRounds(
        withPassingTroubleWaitedOut(monitor.deviceFor(name, uri), {
          clock: parts.clock,
          silentSince: () => monitor.silentSince(name),
        }),
        () => parts.accounting.query({ name: "printer", printer: name }),
        monitor.habits.at(name, uri),
      ),
  });

/** Puts the parts together as `daemon/printing/start.ts` does. */
export async function startBox(machine: Machine, crashed: AbortSignal): Promise<RunningBox> {
  const parts = connectToMachine(machine, crashed);
  const monitor = new PrinterMonitor({
    ...parts,
    random: systemRandom,
    trust: trustWithoutPinning,
    login: printerLogin,
  });
  const { habits } = monitor;
  const { deliver, recall } = buildDelivery(parts, monitor);
  const conversion = partial<Conversion>({ make: drawForPrinter });
  const converting = withConversion(
    { ...parts, conversion, toPdf: () => never, site: { language: "en" }, zone: "UTC" },
    deliver,
  );
  const unconfirmed = await UnconfirmedPrints.open({ ...parts, recall, file: machine.unconfirmedFile });
  crashed.addEventListener("abort", () => void unconfirmed.close());
  const releases = new Releases({
    ...parts,
    monitor,
    habits,
    unconfirmed,
    deliver: withResending({ ...parts, habits }, converting),
  });
  const recovery = new Recovery({ ...parts, releases, recall });
  void runEvery(10_000, "recovery", () => void recovery.pass(), parts).runNow();
  void runEvery(60_000, "ask printers", () => monitor.pollAll(), parts).runNow();
  runEvery(10_000, "unconfirmed prints", () => void unconfirmed.pass(), parts);
  return { releases, monitor };
}
