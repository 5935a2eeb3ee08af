// The fake printer's print engine: it prints jobs one after another and records what really came out. The
// count that it reports comes late, and can differ; see `counterOf`.
import { closeSync, fsyncSync, openSync, writeSync } from "node:fs";
import type { JobState } from "#domain/jobs/job-phase.ts";
import { systemClock } from "#runtime/clock.ts";
import { pace, passDeviceTime } from "../device-time.ts";

/** One printed side in the output tray. */
export interface PaperEntry {
  readonly job: number;
  readonly name: string;
  readonly user: string;
  /** What `markPdf` wrote into the document, by which a test recognises the paper. */
  readonly mark: string;
  readonly impression: number;
  readonly copy: number;
  /** Pages of the document on this side. */
  readonly pages: readonly number[];
  readonly side: "front" | "back";
  readonly sheet: number;
  readonly monochrome: boolean;
}

export interface FakeTicket {
  readonly copies: number;
  readonly duplex: boolean;
  readonly numberUp: number;
  readonly ranges: readonly (readonly [number, number])[];
  readonly monochrome: boolean;
  /** Requested finishings, as IPP enum values. */
  readonly finishings: readonly number[];
}

export interface FakeJob {
  readonly id: number;
  readonly name: string;
  readonly user: string;
  readonly ticket: FakeTicket;
  /** The job's `job-account-id`. */
  readonly account?: string | undefined;
  state: JobState;
  reasons: string[];
  bytes: number;
  mark?: string | undefined;
  pages: number;
  /** Maximum number of copies that are really printed. */
  maxCopies?: number;
  out: number;
  sheets: number;
  /** What the printer's counters show so far of `out` and `sheets`. */
  counted: { readonly out: number; readonly sheets: number };
  /** Set by a cancellation: the last sheet that still comes out. */
  lastSheet?: number;
  /** Monotonic time in ms at which the job ended. */
  endedAt?: number;
}

/**
 * Ways in which this printer counts and reports. Every quirk was seen in a real device or follows from a
 * protocol.
 */
export interface Quirks {
  /**
   * What the printer reports as a job's page count: the `total`, the pages of one `copy` only, `sheets`
   * instead of printed sides, or `none` at all.
   */
  counts?: "total" | "copy" | "sheets" | "none";
  countsBlankBacks?: boolean;
  /** If true, the printer reports a page count of 0 once the job has ended. */
  zeroAtEnd?: boolean;
  /** The printer reports this many more pages than it printed. */
  overcount?: number;
  /** The page count that the printer reports for a job lags by this many ms, even after the job has ended. */
  lagMs?: number;
  /**
   * While printing, the printer reports this many more pages than it does at the end, so its count goes down.
   */
  goesBack?: number;
  /**
   * Attribute in which a jam is reported: the job's state, the job's reasons, only the printer's state, or
   * nowhere.
   */
  reportsJamIn?: "job" | "reasons" | "printer" | "nowhere";
}

const sidesPerCopy = (job: FakeJob): number => Math.ceil(selectedPages(job).length / job.ticket.numberUp);

function selectedPages(job: FakeJob): number[] {
  const all = Array.from({ length: job.pages }, (_, i) => i + 1);
  const { ranges } = job.ticket;
  return ranges.length === 0
    ? all
    : all.filter((page) => ranges.some(([from, to]) => page >= from && page <= to));
}

export const isOver = (job: FakeJob): boolean =>
  job.state === "completed" || job.state === "aborted" || job.state === "canceled";

/** Returns the count that the printer reports for a job, which its quirks may falsify. */
export function counterOf(job: FakeJob, quirks: Quirks, now: number): number | undefined {
  const over = isOver(job);
  const late = quirks.lagMs !== undefined && !(over && now - (job.endedAt ?? now) >= quirks.lagMs);
  const out = late ? Math.max(0, job.out - 2) : job.counted.out;
  if (quirks.counts === "none") return undefined;
  if (quirks.zeroAtEnd && over) return 0;
  const copy = Math.max(1, sidesPerCopy(job));
  const blanks = quirks.countsBlankBacks && job.ticket.duplex && copy % 2 === 1 ? 1 : 0;
  const extra = (over ? (quirks.overcount ?? 0) : (quirks.goesBack ?? 0)) + 0;
  if (quirks.counts === "sheets") return job.counted.sheets + extra;
  if (quirks.counts === "copy") return Math.min(out, copy) + (out >= copy ? blanks : 0) + extra;
  return out + Math.floor(out / copy) * blanks + extra;
}

export interface Engine {
  readonly paper: PaperEntry[];
  /** If set, the printer jams once a job has printed this many sides. */
  jamAfter: number | undefined;
  jammed: boolean;
  readonly jobs: Map<number, FakeJob>;
  /** Called after each printed side. */
  onImpression: ((job: FakeJob) => void) | undefined;
  start(job: FakeJob): void;
  resume(): void;
  /** Cancels a job. The sheets that are on their way still come out. */
  cancel(job: FakeJob): void;
  /** Ends a job on the spot, as a power cut does. */
  drop(job: FakeJob): void;
  stop(): void;
}

/** Waits until a side has come out: at the devices' pace, or in `pageMs` of real time if that is given. */
export async function waitForSide(
  pageMs: number | undefined,
  { isFirst, duplex }: { isFirst: boolean; duplex: boolean },
  stopped: AbortSignal,
): Promise<void> {
  if (pageMs === 0) return;
  const sideMs = isFirst ? pace.firstPrintMs : duplex ? pace.duplexSideMs : pace.sideMs;
  const printed = pageMs === undefined ? passDeviceTime(sideMs, stopped) : systemClock.sleep(pageMs, stopped);
  await printed.catch(() => undefined);
}

/** Calls `count` once a counter shows the side that has just come out. */
export function countSide(pageMs: number | undefined, count: () => void): void {
  if (pageMs === undefined) void passDeviceTime(pace.counterLagMs).then(count);
  else count();
}

export function createEngine(options: {
  pageMs?: number | undefined;
  quirks: Quirks;
  paperFile?: string;
}): Engine {
  const waiting: FakeJob[] = [];
  let running = false;
  const power = new AbortController();
  let wake: (() => void) | undefined;
  const file = options.paperFile === undefined ? undefined : openSync(options.paperFile, "a");

  const putOut = (entry: PaperEntry): void => {
    if (file !== undefined) {
      writeSync(file, `${JSON.stringify(entry)}\n`);
      fsyncSync(file);
    }
    engine.paper.push(entry);
  };

  const end = (job: FakeJob, state: JobState, reasons: string[]): void => {
    job.state = state;
    job.reasons = reasons;
    job.endedAt = systemClock.monotonic();
  };

  const jam = async (job: FakeJob): Promise<void> => {
    const jamAttribute = options.quirks.reportsJamIn ?? "job";
    engine.jammed = true;
    if (jamAttribute === "job")
      Object.assign(job, {
        state: "processing-stopped",
        reasons: ["printer-stopped", "resources-are-not-ready"],
      });
    if (jamAttribute === "reasons") job.reasons = ["printer-stopped"];
    await new Promise<void>((resolve) => {
      wake = resolve;
    });
    engine.jammed = false;
    engine.jamAfter = undefined;
    if (!isOver(job)) Object.assign(job, { state: "processing", reasons: ["job-printing"] });
  };

  const printOne = async (job: FakeJob): Promise<void> => {
    Object.assign(job, { state: "processing", reasons: ["job-printing"] });
    const pages = selectedPages(job);
    const copy = sidesPerCopy(job);
    for (let i = 0; i < copy * Math.min(job.ticket.copies, job.maxCopies ?? job.ticket.copies); i++) {
      const copyAt = Math.floor(i / copy);
      const side = i % copy;
      const { duplex } = job.ticket;
      const back = duplex && side % 2 === 1;
      const isJammed = engine.jamAfter !== undefined && job.out >= engine.jamAfter;
      if (job.lastSheet !== undefined && (isJammed || (!back && job.sheets >= job.lastSheet)))
        engine.drop(job);
      else if (isJammed) await jam(job);
      if (!isOver(job)) await waitForSide(options.pageMs, { isFirst: i === 0, duplex }, power.signal);
      if (isOver(job) || power.signal.aborted) return;
      if (!back) job.sheets += 1;
      job.out += 1;
      putOut({
        job: job.id,
        name: job.name,
        user: job.user,
        mark: job.mark ?? "",
        impression: job.out,
        copy: copyAt + 1,
        pages: pages.slice(side * job.ticket.numberUp, (side + 1) * job.ticket.numberUp),
        side: back ? "back" : "front",
        sheet: job.sheets,
        monochrome: job.ticket.monochrome,
      });
      const { out, sheets } = job;
      countSide(options.pageMs, () => Object.assign(job, { counted: { out, sheets } }));
      engine.onImpression?.(job);
    }
    if (!isOver(job)) end(job, "completed", ["job-completed-successfully"]);
  };

  const run = async (): Promise<void> => {
    if (running) return;
    running = true;
    for (let job = waiting.shift(); job !== undefined && !power.signal.aborted; job = waiting.shift())
      if (!isOver(job)) await printOne(job);
    running = false;
  };

  const engine: Engine = {
    paper: [],
    jobs: new Map(),
    jamAfter: undefined,
    jammed: false,
    onImpression: undefined,
    start(job) {
      Object.assign(job, { state: "pending", reasons: ["none"] });
      waiting.push(job);
      void run();
    },
    resume() {
      engine.jamAfter = undefined;
      wake?.();
    },
    cancel(job) {
      if (isOver(job) || job.out === 0 || engine.jammed) return engine.drop(job);
      job.lastSheet ??= job.sheets + pace.runOnSheets;
      job.reasons = ["processing-to-stop-point", "job-canceled-by-user"]; // RFC 8011 §5.3.8
    },
    drop(job) {
      if (isOver(job)) return;
      end(job, "canceled", ["job-canceled-by-user"]);
      wake?.();
    },
    stop() {
      power.abort();
      wake?.();
      if (file !== undefined) closeSync(file);
    },
  };
  return engine;
}
