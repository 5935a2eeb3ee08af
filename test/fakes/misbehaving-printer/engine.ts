// The printer's mechanics: its queue of jobs, and the paper that comes out at a real printer's pace.
import { pace } from "../device-time.ts";
import { durations, type HabitName } from "./habits.ts";
import type { Page } from "./marks.ts";
import { type Document, readDocument } from "./read-document.ts";

export interface PrinterClock {
  monotonic(): number;
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

export interface Pace {
  /** From the start of a job to its first side. */
  readonly firstPrintMs: number;
  readonly sideMs: number;
  readonly duplexSideMs: number;
}

/** One printed side. */
export interface Side extends Page {
  /** The sheet that it is on, counted from 1 over the printer's life. */
  readonly sheet: number;
  readonly isStapled: boolean;
  /** The job's number at the printer. */
  readonly job: number;
  /** When it came out, by the printer's clock. */
  readonly at: number;
}

export type JobState = "pending" | "held" | "processing" | "stopped" | "canceled" | "aborted" | "completed";

/** What a job is to put on paper. */
export interface Plan {
  readonly format: string;
  readonly pages: readonly Page[];
  readonly copies: number;
  readonly isCollated: boolean;
  readonly isTwoSided: boolean;
  readonly isBlack: boolean;
  readonly isStapled: boolean;
}

/** What really became of a job, whatever the printer says of it. */
export interface Job {
  readonly id: number;
  readonly title: string;
  readonly user: string;
  readonly createdAt: number;
  state: JobState;
  reason: string;
  /** Undefined until the document has arrived. */
  plan?: Plan;
  sides: number;
  sheets: number;
  /** Ends the job early, once it has printed so many sides. */
  stop?: { readonly after: number; readonly state: JobState; readonly reason: string };
}

export const hasEnded = ({ state }: Job): boolean => ["canceled", "aborted", "completed"].includes(state);

/** Lists a plan's sides in their order. Each copy begins on a new sheet. */
function layOut({ pages, copies, isCollated, isTwoSided }: Plan): { page: Page; isFront: boolean }[] {
  const perSheet = isTwoSided ? 2 : 1;
  const sheets = Array.from({ length: Math.ceil(pages.length / perSheet) }, (_, index) =>
    pages
      .slice(index * perSheet, (index + 1) * perSheet)
      .map((page, side) => ({ page, isFront: side === 0 })),
  );
  const repeat = <T>(item: T): T[] => Array.from({ length: copies }, () => item);
  return (isCollated ? repeat(sheets).flat() : sheets.flatMap(repeat)).flat();
}

export class Engine {
  readonly paper: Side[] = [];
  /** Every job that it ever made. */
  readonly jobs: Job[] = [];
  readonly clock: PrinterClock;
  readonly #pace: Pace;
  /** When each of its habits began. */
  readonly #habits = new Map<HabitName, number>();
  /** Habits that strike once, and have. */
  readonly #spent = new Set<HabitName>();
  readonly #watchers = new Set<() => void>();
  #remembered: Job[] = [];
  #power = new AbortController();
  #reading: Promise<unknown> = Promise.resolve();
  #lastId = 0;
  #isJammed = false;
  #isRunning = false;

  constructor(clock: PrinterClock, speed: Pace = pace) {
    this.clock = clock;
    this.#pace = speed;
  }

  has(...names: readonly HabitName[]): boolean {
    return names.some((name) => this.#habits.has(name));
  }

  /** Whether the habit began less than `ms` ago. */
  isWithin(name: HabitName, ms: number): boolean {
    return this.clock.monotonic() < (this.#habits.get(name) ?? -Infinity) + ms;
  }

  /** True the first time that it is asked after the habit began. */
  strikesOnce(name: HabitName): boolean {
    if (!this.has(name) || this.#spent.has(name)) return false;
    this.#spent.add(name);
    return true;
  }

  /** Lets a habit strike once more. */
  rearm(name: HabitName): void {
    this.#spent.delete(name);
  }

  /** Counts the habit's time from the first call after it began, and returns how much of `ms` is left. */
  leftAfterFirstTry(name: HabitName, ms: number): number {
    if (this.strikesOnce(name)) this.#habits.set(name, this.clock.monotonic());
    return Math.max(0, (this.#habits.get(name) ?? -Infinity) + ms - this.clock.monotonic());
  }

  setHabits(names: readonly HabitName[]): void {
    for (const name of this.#habits.keys()) if (!names.includes(name)) this.#habits.delete(name);
    for (const name of names.filter((each) => !this.has(each))) {
      this.#habits.set(name, this.clock.monotonic());
      this.rearm(name);
    }
  }

  /** The jobs since it was last switched on. */
  get remembered(): readonly Job[] {
    return this.#remembered;
  }

  get isJammed(): boolean {
    return this.#isJammed;
  }

  get isPrinting(): boolean {
    return this.#isRunning;
  }

  /** Waits, and says whether the printer has stayed on. */
  sleep(ms: number): Promise<boolean> {
    const { signal } = this.#power;
    if (ms <= 0) return Promise.resolve(!signal.aborted);
    return this.clock.sleep(ms, AbortSignal.any([signal])).then(
      () => !signal.aborted,
      () => false,
    );
  }

  /** Acts after `ms`, unless the printer is switched off before. */
  after(ms: number, act: () => void): void {
    void this.sleep(ms).then((isOn) => isOn && act());
  }

  /** Resolves once `holds`, which is asked after each side and each change of a job. */
  until(holds: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      const watcher = (): void => {
        if (!holds()) return;
        this.#watchers.delete(watcher);
        resolve();
      };
      this.#watchers.add(watcher);
      watcher();
    });
  }

  /** Reads documents one after another, so that a short one does not overtake a long one. */
  readInTurn(bytes: Buffer): Promise<Document> {
    const reading = this.#reading.then(() => readDocument(bytes));
    this.#reading = reading;
    return reading;
  }

  createJob(title: string, user: string): Job {
    const [id, createdAt] = [++this.#lastId, this.clock.monotonic()];
    const job: Job = {
      id,
      title,
      user,
      createdAt,
      state: "pending",
      reason: "job-incoming",
      sides: 0,
      sheets: 0,
    };
    this.jobs.push(job);
    this.#remembered.push(job);
    return job;
  }

  setState(job: Job, state: JobState, reason: string): void {
    if (hasEnded(job)) return;
    Object.assign(job, { state, reason });
    if (!this.#isRunning) void this.#run();
    this.#notify();
  }

  /** Cancels a job. Sheets that are already on their way still come out. */
  cancel(job: Job): void {
    const reason = "job-canceled-by-user";
    if (job.state !== "processing" || job.sides === 0) return this.setState(job, "canceled", reason);
    const after = job.sides + pace.runOnSheets * (job.plan?.isTwoSided ? 2 : 1);
    job.stop ??= { after, state: "canceled", reason };
    job.reason = "processing-to-stop-point";
  }

  setJammed(isJammed: boolean): void {
    this.#isJammed = isJammed;
    this.#notify();
  }

  switchOff(): void {
    this.#power.abort();
    for (const job of this.#remembered.filter((each) => !hasEnded(each)))
      Object.assign(job, { state: "aborted", reason: "switched-off" });
    this.#remembered = [];
    this.setJammed(false);
  }

  switchOn(renumbers: boolean): void {
    if (this.#power.signal.aborted) this.#power = new AbortController();
    if (renumbers) this.#lastId = 0;
  }

  #notify(): void {
    for (const watcher of [...this.#watchers]) watcher();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    for (;;) {
      const job = this.#remembered.find(({ state, plan }) => state === "pending" && plan !== undefined);
      if (job?.plan === undefined) break;
      await this.#print(job, job.plan);
    }
    this.#isRunning = false;
  }

  async #print(job: Job, plan: Plan): Promise<void> {
    const sideMs = plan.isTwoSided ? this.#pace.duplexSideMs : this.#pace.sideMs;
    this.setState(job, "processing", "job-printing");
    // Each side is due a fixed time after the last, so a clock that leaps gets all the sides of the leap.
    let due = this.clock.monotonic() + this.#pace.firstPrintMs;
    for (const { page, isFront } of layOut(plan)) {
      if (job.stop !== undefined && job.sides >= job.stop.after)
        return this.setState(job, job.stop.state, job.stop.reason);
      if (job.sides === 2 && this.strikesOnce("internal-error-in-jam")) {
        this.setJammed(true);
        this.after(durations.jam, () => this.setJammed(false));
      }
      await this.sleep(due - this.clock.monotonic());
      while (this.#isJammed && !hasEnded(job)) {
        this.setState(job, "stopped", "printer-stopped");
        await this.until(() => !this.#isJammed || hasEnded(job));
        this.setState(job, "processing", "job-printing");
        due = this.clock.monotonic() + sideMs;
        if (!hasEnded(job)) await this.sleep(sideMs);
      }
      if (hasEnded(job)) return;
      const sheet = (this.paper.at(-1)?.sheet ?? 0) + Number(isFront);
      const isColor = page.isColor && !plan.isBlack;
      this.paper.push({ ...page, isColor, sheet, isStapled: plan.isStapled, job: job.id, at: due });
      job.sides += 1;
      job.sheets += Number(isFront);
      due += sideMs;
      this.#notify();
    }
    this.setState(job, "completed", "job-completed-successfully");
  }
}
