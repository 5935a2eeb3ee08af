// A simulated printer that keeps printing while the box is down, and logs what it really printed.

import type { ReservationId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { type Capabilities, defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import type { PrinterDevice, PrintOrder, Progress } from "#printing/printers/drivers/driver-interface.ts";
import { Fault } from "#runtime/faults.ts";
import type { BoxLifetime, SimTime } from "./clock.ts";
import type { Chance } from "./random.ts";
import type { StepName } from "./steps.ts";

/**
 * How the printer reports its page counts. The amount charged is required to match the printed paper only for
 * an "honest" printer.
 */
export type Quirk = "honest" | "silent" | "zero-at-completed" | "forgets";

export type Sheet = readonly number[];

export interface PrinterJob {
  readonly reference: ReservationId;
  /** The title by which a user recognises the paper. The box does not send it. */
  readonly title: string;
  readonly wanted: number;
  readonly ticket: Ticket;
  /** The sheets in the order in which they come out, each with the page of each of its sides. */
  readonly sheets: readonly Sheet[];
  out: number;
  /**
   * Number of document bytes received. As long as it is 0, the box is allowed to resend the document without
   * a user asking.
   */
  bytes: number;
  state: "receiving" | "printing" | "stopped" | "completed" | "aborted" | "canceled";
  jamAt: number | undefined;
}

export interface PrinterOptions {
  readonly pageMs: number;
  readonly pollMs: number;
  /** Called when a job jams or ends. */
  readonly onHalt?: (job: PrinterJob) => void;
}

/**
 * Time after which the printer aborts a job whose data has stopped arriving (IPP's
 * multiple-operation-time-out).
 */
const receiveMs = 60_000;

export class SimPrinter {
  readonly jobs = new Map<string, PrinterJob>();
  readonly quirk: Quirk;
  online = true;
  /** If true, the printer no longer jams. */
  sound = false;
  /** Jams for the next jobs that are long enough, each as the number of sides before it. */
  readonly plannedJams: number[] = [];
  readonly #time: SimTime;
  readonly #chance: Chance;
  readonly #options: PrinterOptions;

  constructor(
    time: SimTime,
    chance: Chance,
    quirk: Quirk,
    options: PrinterOptions = { pageMs: 500, pollMs: 250 },
  ) {
    this.#options = options;
    this.#time = time;
    this.#chance = chance;
    this.quirk = quirk;
  }

  /** Returns the sheets that came out whole, of the jobs that `matches` selects. */
  paper(matches: (job: PrinterJob) => boolean): Sheet[] {
    return [...this.jobs.values()].filter(matches).flatMap(({ sheets, out }) => {
      let sides = 0;
      return sheets.filter(({ length }) => (sides += length) <= out);
    });
  }

  /** Clears all jams. Each jammed job resumes or is aborted, with equal chance. */
  clearJams(): void {
    for (const job of this.jobs.values()) {
      if (job.state !== "stopped") continue;
      job.jamAt = undefined;
      if (this.#chance.is(0.5)) this.#resume(job);
      else this.#halt(job, "aborted");
    }
  }

  /**
   * Returns the printer driver that the box uses from its start until its next crash. `step` is called at
   * each exchange with the printer.
   */
  device(
    life: BoxLifetime,
    step: (name: StepName) => Promise<void>,
    titleOf: (reference: ReservationId) => string = () => "",
  ): PrinterDevice {
    return {
      capabilities: async () => {
        throw new Error("not asked in the simulator");
      },
      status: async () => {
        this.#reach();
        return { state: "idle", reasons: [] };
      },
      print: async (order, following) => {
        await step("printer-create");
        this.#reach();
        const handle = String(this.jobs.size + 1);
        this.#receive(handle, order, titleOf(order.reference));
        await following.started(handle);
        await step("printer-first-byte");
        for await (const { length } of order.document()) {
          (this.jobs.get(handle) as PrinterJob).bytes += length;
          await step("printer-byte");
        }
        await step("printer-last-byte");
        const job = this.jobs.get(handle) as PrinterJob;
        if (job.state === "receiving") this.#print(job);
        return this.#watch(life, job, following);
      },
      recall: async (reference, handle, following) => {
        await step("printer-recall");
        this.#reach();
        const job = [...this.jobs.entries()].find(
          ([id, job]) => id === handle && job.reference === reference,
        )?.[1];
        if (handle === undefined) return { source: "ipp", final: "unknown", sent: false };
        if (!job || this.quirk === "forgets") return { source: "ipp", final: "unknown", sent: true };
        if (job.state === "receiving") job.state = "aborted";
        return this.#watch(life, job, following);
      },
    };
  }

  #reach(): void {
    if (!this.online) throw new Fault("printer-failed", "no answer", { retry: "later" });
  }

  #receive(handle: string, order: PrintOrder, title: string): void {
    const jamAt =
      !this.sound && this.#chance.is(0.25) ? this.#chance.below(order.expected.impressions + 1) : undefined;
    const { reference, expected } = order;
    const job: PrinterJob = {
      reference,
      title,
      wanted: expected.impressions,
      ticket: order.ticket,
      sheets: listSheets(Number(order.bytes), order.ticket),
      out: 0,
      bytes: 0,
      state: "receiving",
      jamAt,
    };
    this.jobs.set(handle, job);
    this.#time.at(receiveMs, () => {
      if (job.state === "receiving") job.state = "aborted";
    });
  }

  #print(job: PrinterJob): void {
    if ((this.plannedJams[0] ?? job.wanted) < job.wanted) job.jamAt = this.plannedJams.shift();
    this.#resume(job);
  }

  #resume(job: PrinterJob): void {
    job.state = "printing";
    this.#page(job);
  }

  #halt(job: PrinterJob, state: PrinterJob["state"]): void {
    job.state = state;
    this.#options.onHalt?.(job);
  }

  #page(job: PrinterJob): void {
    this.#time.at(this.#options.pageMs, () => {
      if (job.state !== "printing") return;
      if (job.jamAt === job.out) this.#halt(job, "stopped");
      else if (++job.out >= job.wanted) this.#halt(job, "completed");
      else this.#page(job);
    });
  }

  /** Polls until the job ends, also while the printer is silent. A canceled job stops at once. */
  async #watch(
    life: BoxLifetime,
    job: PrinterJob,
    following: { progress: (progress: Progress) => void; signal: AbortSignal },
  ): Promise<Evidence> {
    let lastReported = "";
    while (job.state === "printing" || job.state === "stopped" || job.state === "receiving") {
      if (following.signal.aborted && this.online) {
        this.#halt(job, "canceled");
        break;
      }
      const now = `${job.state}${job.out}`;
      if (now !== lastReported)
        following.progress({ state: job.state === "stopped" ? "stopped" : "printing", impressions: job.out });
      lastReported = now;
      await new Promise<void>((resolve) =>
        this.#time.at(this.#options.pollMs, () => life.alive && resolve()),
      );
    }
    return this.#evidence(job);
  }

  #evidence(job: PrinterJob): Evidence {
    const final = job.state === "completed" ? "completed" : job.state === "canceled" ? "canceled" : "aborted";
    if (this.quirk === "silent") return { source: "ipp", final, sent: true };
    if (this.quirk === "zero-at-completed" && final === "completed")
      return { source: "ipp", final, sent: true, impressions: 0 };
    return { source: "ipp", final, sent: true, impressions: job.out };
  }
}

/** Lays a document out on sheets. With several pages on a side, the first stands for them. */
export function listSheets(
  pageCount: number,
  { copies, sides, numberUp, pageRanges, uncollated }: Ticket,
): Sheet[] {
  const pages = Array.from({ length: pageCount }, (_, n) => n + 1)
    .filter((page) => pageRanges?.some(([from, to]) => page >= from && page <= to) ?? true)
    .filter((_, n) => n % numberUp === 0);
  const copy = [...Map.groupBy(pages, (_, n) => (sides === "one-sided" ? n : Math.floor(n / 2))).values()];
  return uncollated
    ? copy.flatMap((sheet) => new Array<Sheet>(copies).fill(sheet))
    : new Array<Sheet[]>(copies).fill(copy).flat();
}

/** What the simulated printer says of itself. */
export const simCapabilities: Capabilities = {
  ...defaultCapabilities,
  color: true,
  duplex: true,
  copies: 99,
  pageRanges: true,
  numberUp: [1, 2, 4],
  collations: ["collated", "uncollated"],
};
