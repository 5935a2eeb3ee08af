// Measures how long each document has been held in this box. It counts the machine's uptime and saves the
// totals across restarts. The wall clock is unsuitable: a box without a clock battery boots with a date years
// in the past, and its clock jumps when it learns the real date.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { JobId } from "../../domain/ids.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { ClockWatch } from "../../runtime/clock-watch.ts";
import { replaceFile } from "../../runtime/files.ts";
import type { Log } from "../../runtime/log.ts";

export interface HoldTimesDeps {
  /** The data directory. */
  readonly data: string;
  readonly clock: Pick<Clock, "now">;
  readonly time: Pick<ClockWatch, "boot" | "up" | "trust">;
  readonly log: Pick<Log, "warn">;
}

interface StoredHoldTimes {
  readonly boot: string;
  readonly up: number;
  /** When the file was written, in ms since 1970. Present only if the clock was trusted then. */
  readonly at?: number;
  readonly waited: Readonly<Record<JobId, number>>;
}

/**
 * Save only hourly, because writes wear out the SD card. Time lost in a crash only lets documents stay
 * longer.
 */
const saveIntervalMs = 60 * 60_000;
const emptyHoldTimes: StoredHoldTimes = { boot: "", up: 0, waited: {} };

/** How long each document has been held, persisted in a file. */
export class HoldTimes {
  readonly #deps: HoldTimesDeps;
  readonly #file: string;
  readonly #waited: Map<JobId, number>;
  #countedAt: number;
  #savedAt: number;
  #hasSavedEntries: boolean;
  /**
   * Set after a reboot. `since` is when the machine went off. The time spent off is added to the hold times
   * once the clock can be trusted.
   */
  #downtime:
    | { readonly since: number; readonly openedAt: number; readonly jobs: ReadonlySet<JobId> }
    | undefined;

  private constructor(deps: HoldTimesDeps, file: string, { boot, up, at, waited }: StoredHoldTimes) {
    const { time } = deps;
    const now = time.up();
    this.#deps = deps;
    this.#file = file;
    this.#waited = new Map(Object.entries(waited) as [JobId, number][]);
    this.#countedAt = boot === time.boot ? Math.min(up, now) : now;
    this.#savedAt = now;
    this.#hasSavedEntries = this.#waited.size > 0;
    if (boot !== time.boot && at !== undefined)
      this.#downtime = { since: at, openedAt: now, jobs: new Set(this.#waited.keys()) };
  }

  static async open(deps: HoldTimesDeps): Promise<HoldTimes> {
    const file = join(deps.data, "hold-times.json");
    return new HoldTimes(deps, file, parseHoldTimes(await readFile(file, "utf8").catch(() => "")));
  }

  /**
   * Adds the time since the last call to each of these jobs, and forgets all other jobs. A new job starts at
   * 0.
   */
  count(jobs: readonly JobId[]): void {
    const now = this.#deps.time.up();
    const passed = Math.max(0, now - this.#countedAt);
    this.#countedAt = now;
    const downtime = this.#takeDowntime(now);
    const before = new Map(this.#waited);
    this.#waited.clear();
    for (const id of jobs) {
      const waited = before.get(id);
      this.#waited.set(
        id,
        waited === undefined ? 0 : waited + passed + (downtime?.jobs.has(id) ? downtime.ms : 0),
      );
    }
  }

  /** How long the job has been held, in ms. */
  of(job: JobId): number {
    return this.#waited.get(job) ?? 0;
  }

  /** Saves the hold times to the file, if that is due or `isEnd` says that the box is stopping. */
  async keep(isEnd = false): Promise<void> {
    const { time, clock, log } = this.#deps;
    const isDue = isEnd || time.up() - this.#savedAt >= saveIntervalMs;
    if (!isDue || (this.#waited.size === 0 && !this.#hasSavedEntries)) return;
    const at = time.trust().trusted ? { at: clock.now() } : {};
    const stored: StoredHoldTimes = {
      boot: time.boot,
      up: this.#countedAt,
      ...at,
      waited: Object.fromEntries(this.#waited),
    };
    try {
      await replaceFile(this.#file, JSON.stringify(stored));
      this.#savedAt = time.up();
      this.#hasSavedEntries = this.#waited.size > 0;
    } catch (error) {
      log.warn("how long documents have waited was not written down", { error });
    }
  }

  #takeDowntime(up: number): { readonly ms: number; readonly jobs: ReadonlySet<JobId> } | undefined {
    const downtime = this.#downtime;
    if (!downtime || !this.#deps.time.trust().trusted) return undefined;
    this.#downtime = undefined;
    const openedAt = this.#deps.clock.now() - (up - downtime.openedAt);
    return { ms: Math.max(0, openedAt - downtime.since), jobs: downtime.jobs };
  }
}

/**
 * Parses the saved file. If it is missing or damaged, all documents restart at 0, so they may stay longer but
 * are never destroyed early.
 */
function parseHoldTimes(text: string): StoredHoldTimes {
  try {
    const { boot, up, at, waited } = JSON.parse(text) as Partial<StoredHoldTimes>;
    const isValid =
      typeof boot === "string" &&
      Number.isFinite(up) &&
      Object.values(waited ?? {}).every((ms) => Number.isFinite(ms) && ms >= 0);
    if (!isValid || up === undefined || waited === undefined) return emptyHoldTimes;
    return { boot, up, waited, ...(typeof at === "number" && Number.isFinite(at) ? { at } : {}) };
  } catch {
    return emptyHoldTimes;
  }
}
