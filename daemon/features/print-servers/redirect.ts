// Has queues of a CUPS server print through a box, and gives them back. Only their device changes: names, drivers, options and waiting jobs
// stay. What a box cannot print is left as it is, with the reason.
import { join } from "node:path";
import { makeable } from "../../domain/conversion.ts";
import { defined } from "../../domain/defined.ts";
import { drawnByPrinters } from "../../domain/document.ts";
import type { Clock } from "../../runtime/clock.ts";
import { isFault } from "../../runtime/faults.ts";
import { type CupsQueue, cupsQueues, isPaused, isPrinting, setDevice, setPaused } from "./cups-queues.ts";
import { type CupsCall, CupsRefused } from "./cups-socket.ts";
import { addressOfDevice, type NoAddress, withoutPassword } from "./device-address.ts";
import type { DriverOutput, DriverTrials } from "./driver-output.ts";
import {
  type DriverProblem,
  judgeDriver,
  type QueuePassing,
  type TrialInspection,
} from "./driver-verdict.ts";
import type { DriverChanges } from "./driverless.ts";
import type { RedirectedQueue, RedirectRecord } from "./redirect-record.ts";
import { errorMessage } from "../../domain/error-message.ts";

/** Reasons why a queue stays as it is; each has its sentence. */
export type KeepReason =
  | NoAddress
  | DriverProblem
  /** Only its printer understands what its driver writes, and the pages cannot be counted. */
  | "driver"
  /** The same, and its printer names no language that a box can write instead. */
  | "language"
  /** The queue's driver was being replaced when the command stopped. */
  | "half-way"
  | "name-taken"
  | "busy"
  /** CUPS has not written its device yet. */
  | "unsaved"
  /** This server cannot print to the box. */
  | "box-unreachable"
  /** The box that it prints to has removed its queue. */
  | "lost"
  /** Stopped half-way: the same command goes on. */
  | "cups-silent"
  | "box-silent";

export type RedirectOutcome = Pick<CupsQueue, "name" | "shown"> &
  (
    | {
        readonly to: string;
        readonly counts: "pages" | "estimated";
        readonly driverless?: true;
        readonly passes?: "original" | "raw";
      }
    | { readonly why: KeepReason }
    /** Reason, in the words of the box or of CUPS. */
    | { readonly refused: string }
  );

/** Requests to the box that undo needs. */
export interface BoxRemovals {
  /** Throws while documents wait there: without their queue they could not be released. */
  removeQueue(name: string): Promise<void>;
  removePrinter(name: string): Promise<void>;
  /** Formats that can be sent there from this machine; undefined where it cannot be reached. */
  formatsAt(address: string): Promise<readonly string[] | undefined>;
}

/** The box, as this needs it. Throws what its API refuses. */
export interface BoxQueues extends BoxRemovals {
  /** `formats`: absent where the printer never answered. */
  readonly printers: readonly {
    readonly name: string;
    readonly uri: string;
    readonly formats?: readonly string[];
  }[];
  readonly queues: readonly string[];
  /** Formats that the printer takes; undefined where it does not answer. */
  addPrinter(
    name: string,
    about: { readonly uri: string; readonly title: string; readonly comment: string },
  ): Promise<readonly string[] | undefined>;
  /** Answers its address for this server. */
  addQueue(
    name: string,
    about: { readonly printer: string; readonly title: string } & QueuePassing,
  ): Promise<string>;
  /** Inspects what a driver wrote; undefined where its pages cannot be counted. */
  inspect(file: Uint8Array): Promise<TrialInspection | undefined>;
}

export interface RedirectDeps {
  readonly cups: CupsCall;
  /** Directory of its settings. */
  readonly directory: string;
  readonly record: RedirectRecord;
  readonly drivers: DriverTrials;
  readonly clock: Clock;
  readonly driverChanges: DriverChanges;
}

export interface RedirectOptions {
  /** Before each name at the box: two servers may have queues of one name. */
  readonly prefix: string;
  /** Does not wait for jobs that are printing: they begin again at the box. */
  readonly now: boolean;
  /** Replaces drivers that write their maker's own language, where the printer takes another one. */
  readonly driverless?: boolean;
}

interface Plan extends RedirectedQueue {
  readonly from: CupsQueue;
  readonly uri: string;
  readonly queue: string;
  readonly printer: string;
  readonly writes: DriverOutput;
  readonly passing: QueuePassing;
}

/** Queues that change at the same time: each waits for its printer's first answer. */
const atOnce = 16;
/** A job that prints is left to end. */
const patienceMs = 20_000;

/** Says whether the pages of what the driver writes are only counted, and never drawn. */
export const isEstimated = (writes: DriverOutput): boolean =>
  (drawnByPrinters as readonly string[]).includes(writes);

/** Points the queues at the box. Records their former devices before any is changed, for the way back. */
export async function redirectQueues(
  deps: RedirectDeps,
  box: BoxQueues,
  queues: readonly CupsQueue[],
  options: RedirectOptions,
): Promise<readonly RedirectOutcome[]> {
  const plans = await planned(deps, box, queues, options);
  const ready = plans.filter((plan) => "uri" in plan);
  await deps.record.add(new Map(ready.map((plan) => [plan.from.name, recordOf(plan)])));
  return inParallel(plans, (plan) =>
    "uri" in plan ? redirect(deps, box, plan, options) : Promise.resolve(plan),
  );
}

const countsOf = (writes: DriverOutput): "estimated" | "pages" =>
  isEstimated(writes) ? "estimated" : "pages";

/** Says whether the queue's device is the one that a box gave it. */
export const printsAtBox = ({ shown }: Pick<CupsQueue, "shown">, { queue }: RedirectedQueue): boolean =>
  /^ipps?:/.test(shown) && shown.endsWith(`/ipp/print/${queue}`);

const recordOf = ({ device, queue, printer, ownPrinter }: Omit<Plan, "from">): RedirectedQueue => ({
  device,
  queue,
  printer,
  ...defined({ ownPrinter }),
});

/** Decides names and addresses for all before anything changes. */
async function planned(
  { directory, drivers, record }: RedirectDeps,
  box: BoxQueues,
  queues: readonly CupsQueue[],
  { prefix, driverless }: RedirectOptions,
): Promise<readonly (Plan | RedirectOutcome)[]> {
  const inspections = new Map<Uint8Array, Promise<TrialInspection | undefined>>();
  const inspect = (file: Uint8Array): Promise<TrialInspection | undefined> => {
    const inspection = inspections.get(file) ?? box.inspect(file);
    inspections.set(file, inspection);
    return inspection;
  };
  const trials = await inParallel(queues, async ({ name }) => {
    const trial = await drivers.tryOut(join(directory, "ppd", `${name}.ppd`));
    return { writes: trial.writes, passing: await judgeDriver(trial, inspect).catch(problemOf) };
  });
  const takenQueues = new Set(box.queues);
  const takenPrinters = new Set(box.printers.map(({ name }) => name));
  const printerAt = new Map(box.printers.map(({ name, uri }) => [uri, name]));
  return queues.map((from, i) => {
    const { writes, passing } = trials[i] ?? { writes: "unknown", passing: {} };
    const about = { name: from.name, shown: from.shown };
    const before = record.queues.get(from.name);
    if (before?.paused) return { ...about, why: "half-way" };
    // A second run leaves the queue, and what was changed in the console since.
    if (before?.queue !== undefined && printsAtBox(from, before))
      return takenQueues.has(before.queue)
        ? { ...about, to: from.shown, counts: countsOf(writes) }
        : { ...about, why: "lost" };
    if (from.device === undefined) return { ...about, why: "unsaved" };
    const address = addressOfDevice(from.device, writes);
    if ("why" in address) return { ...about, why: address.why };
    if (writes === "unknown" && !driverless) return { ...about, why: "driver" };
    if ("why" in passing || "refused" in passing) return { ...about, ...passing };
    const queue = before?.queue ?? nameFor(`${prefix}${from.name}`);
    if (before === undefined && takenQueues.has(queue)) return { ...about, why: "name-taken" };
    takenQueues.add(queue);
    const known = printerAt.get(address.uri) ?? knownWithoutLanguage(box, address.uri, writes);
    const printer = known ?? before?.printer ?? freeName(queue, takenPrinters);
    takenPrinters.add(printer);
    printerAt.set(address.uri, printer);
    const own = known === undefined || before?.ownPrinter ? { ownPrinter: true as const } : {};
    return { from, device: from.device, uri: address.uri, queue, printer, writes, passing, ...own };
  });
}

/** A printer of the box at the same address, which has said itself that it takes what the driver writes. */
const knownWithoutLanguage = (
  { printers }: BoxQueues,
  uri: string,
  writes: DriverOutput,
): string | undefined =>
  printers.find(
    (printer) => printer.uri === uri.replace(/\?takes=\w+$/, "") && printer.formats?.includes(writes),
  )?.name;

const passesOf = ({ driver, raw }: QueuePassing): { readonly passes?: "original" | "raw" } =>
  driver ? { passes: "original" } : raw ? { passes: "raw" } : {};

async function redirect(
  deps: RedirectDeps,
  box: BoxQueues,
  plan: Plan,
  options: RedirectOptions,
): Promise<RedirectOutcome> {
  const { from, printer, queue, writes } = plan;
  const about = { name: from.name, shown: from.shown };
  const title = from.title === "" ? from.name : from.title;
  let isSent = false;
  try {
    const formats = plan.ownPrinter
      ? await box.addPrinter(printer, { uri: plan.uri, title, comment: from.location })
      : box.printers.find(({ name }) => name === printer)?.formats;
    const to = await box.addQueue(queue, { printer, title, ...plan.passing });
    const taken = await box.formatsAt(to);
    const why = whyNot({ ...plan, formats, taken });
    const isFree = why === undefined && (options.now || (await isIdle(deps, from.name)));
    if (why !== undefined || !isFree) {
      await takeBack(deps, box, from.name);
      return { ...about, why: why ?? "busy" };
    }
    isSent = true;
    if (writes === "unknown") {
      if (await redirectDriverless(deps, plan, to))
        return { ...about, to, counts: "pages", driverless: true };
      await takeBack(deps, box, from.name);
      return { ...about, why: "box-unreachable" };
    }
    await setDevice(deps.cups, from.name, to);
    return { ...about, to, counts: countsOf(writes), ...passesOf(plan.passing) };
  } catch (error) {
    // CUPS may have changed the device before it stopped.
    if (!isSent || (!isSilent(error) && writes !== "unknown")) await takeBack(deps, box, from.name);
    return { ...about, ...problemOf(error) };
  }
}

/**
 * Changes the device and the driver while the queue is paused: the box would refuse, and CUPS give up, what the former driver writes in
 * between. False: CUPS made no driver, and the queue is as before.
 */
async function redirectDriverless(deps: RedirectDeps, plan: Plan, to: string): Promise<boolean> {
  const { cups, record, driverChanges } = deps;
  const { name } = plan.from;
  if (!(await isPaused(cups, name))) {
    await record.add(new Map([[name, { ...recordOf(plan), paused: true }]]));
    await setPaused(cups, name, true);
  }
  const isReplaced = await driverChanges.replace(name, to);
  if (!isReplaced) await setDevice(cups, name, plan.device);
  await resume(deps, name);
  return isReplaced;
}

/** Has a queue print again that was paused here, and no other. */
async function resume({ cups, record }: RedirectDeps, name: string): Promise<void> {
  const kept = record.queues.get(name);
  if (!kept?.paused) return;
  await setPaused(cups, name, false);
  const { paused: _, ...rest } = kept;
  await record.add(new Map([[name, rest]]));
}

const isSilent = (error: unknown): boolean => error instanceof CupsRefused && !error.isAnswer;

export function problemOf(
  error: unknown,
): { readonly why: "cups-silent" | "box-silent" } | { readonly refused: string } {
  if (isSilent(error)) return { why: "cups-silent" };
  if (isFault(error)) return { why: "box-silent" };
  return { refused: errorMessage(error) };
}

interface RedirectOffer extends Pick<Plan, "writes" | "passing" | "uri"> {
  readonly formats: readonly string[] | undefined;
  readonly taken: readonly string[] | undefined;
}

/** A document that the box refuses is lost to its sender, so this is known before the first one. */
function whyNot({ writes, passing, formats, taken, uri }: RedirectOffer): KeepReason | undefined {
  if (taken === undefined) return "box-unreachable";
  // The driver has printed there all along, whatever the printer says of itself.
  if (passing.raw || passing.driver) return undefined;
  if (writes === "unknown") return takesConverted(uri, formats ?? []) ? undefined : "language";
  return taken.some((each) => each.toLowerCase() === writes.toLowerCase()) ? undefined : "driver";
}

/** Says whether a printer named a format that a box makes. PDF counts by IPP only: elsewhere it is assumed of printers that name none. */
const takesConverted = (uri: string, formats: readonly string[]): boolean =>
  makeable.some(
    (made) =>
      (made !== "application/pdf" || /^ipps?:/.test(uri)) &&
      formats.some((each) => each.toLowerCase() === made.toLowerCase()),
  );

async function isIdle({ cups, clock }: RedirectDeps, name: string): Promise<boolean> {
  for (const until = clock.monotonic() + patienceMs; clock.monotonic() < until; await clock.sleep(200))
    if (!(await isPrinting(cups, name))) return true;
  return false;
}

/** Says whether a queue stays busy with a job that the box is taking. CUPS also calls a queue busy that waits for a box that is off. */
export async function isHandingOver(
  deps: RedirectDeps,
  box: BoxRemovals,
  queue: Pick<CupsQueue, "name" | "shown">,
): Promise<boolean> {
  if (!(await isPrinting(deps.cups, queue.name))) return false;
  return (await box.formatsAt(queue.shown)) !== undefined && !(await isIdle(deps, queue.name));
}

/**
 * Removes what was made at the box for a queue. Documents that still wait there keep it, and so does a box that is off: then the record
 * stays, too, and the next run tries again.
 */
async function takeBack({ record }: RedirectDeps, box: BoxRemovals, name: string): Promise<boolean> {
  const kept = record.queues.get(name);
  try {
    if (kept?.queue !== undefined) await box.removeQueue(kept.queue);
    if (kept?.printer !== undefined && kept.ownPrinter) await box.removePrinter(kept.printer);
    await record.remove(name);
    return true;
  } catch {
    return false;
  }
}

export type ReturnOutcome = Pick<CupsQueue, "name"> &
  (
    | { readonly device: string; readonly emptied: boolean }
    /** `changed`: the queue was given another device after it was redirected. */
    | { readonly why: "busy" | "changed" | "not-redirected" | "cups-silent" | "box-silent" }
    | { readonly refused: string }
  );

/** Gives queues their former devices back, whether the box answers or not. */
export async function returnQueues(
  deps: RedirectDeps,
  box: BoxRemovals,
  names: readonly string[],
  { now }: Pick<RedirectOptions, "now">,
): Promise<readonly ReturnOutcome[]> {
  const there = new Map((await cupsQueues(deps.cups, deps.directory)).map((queue) => [queue.name, queue]));
  return inParallel(names, async (name): Promise<ReturnOutcome> => {
    const before = deps.record.queues.get(name);
    const queue = there.get(name);
    if (before === undefined) return { name, why: "not-redirected" };
    try {
      // A run that ended half-way left some as they were; one that is gone from the server has nothing to get back.
      if (queue !== undefined && withoutPassword(queue.shown) !== withoutPassword(before.device)) {
        if (!printsAtBox(queue, before)) return { name, why: "changed" };
        if (!now && (await isHandingOver(deps, box, queue))) return { name, why: "busy" };
        await setDevice(deps.cups, name, before.device);
      }
      if (queue !== undefined) {
        await deps.driverChanges.restore(name);
        await resume(deps, name);
      }
      return { name, device: withoutPassword(before.device), emptied: await takeBack(deps, box, name) };
    } catch (error) {
      return { name, ...problemOf(error) };
    }
  });
}

export type DriverOutcome = Pick<CupsQueue, "name"> & { readonly driverless: boolean };

/** Has CUPS make the drivers of queues that print through a box. `endRawMode` has the box read the documents of a raw one. */
export async function replaceDrivers(
  deps: RedirectDeps,
  queues: readonly CupsQueue[],
  endRawMode: (queue: string) => Promise<void>,
): Promise<readonly DriverOutcome[]> {
  return inParallel(queues, async ({ name, shown }) => {
    const before = deps.record.queues.get(name);
    const isHere = before !== undefined && printsAtBox({ shown }, before);
    const isRaw =
      isHere && (await deps.drivers.tryOut(join(deps.directory, "ppd", `${name}.ppd`))).writes === "none";
    if (isRaw && before.queue !== undefined) await endRawMode(before.queue);
    return { name, driverless: isHere && (await deps.driverChanges.replace(name, shown)) };
  });
}

/** Names at a box have letters, digits, dots, dashes and underscores. */
export const nameFor = (name: string): string =>
  name
    .normalize("NFD")
    .replaceAll(/\p{M}+/gu, "")
    .replaceAll(/[^\w.-]+/g, "-")
    .replace(/^[^A-Za-z0-9]+/, "")
    .slice(0, 60) || "queue";

function freeName(name: string, taken: ReadonlySet<string>): string {
  for (let n = 1; ; n++) {
    const free = n === 1 ? name : `${name}-${n}`;
    if (!taken.has(free)) return free;
  }
}

async function inParallel<T, R>(items: readonly T[], act: (item: T) => Promise<R>): Promise<readonly R[]> {
  const results = new Array<R>(items.length);
  const next = items.entries();
  const work = async (): Promise<void> => {
    for (const [i, item] of next) results[i] = await act(item);
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  return results;
}
