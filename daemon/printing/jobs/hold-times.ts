// Measures how long each document has waited in this box. The wall clock cannot: a box without a battery starts years in the past, and
// learns the date while documents wait. The machine's uptime counts, which cannot be set, and is kept over a restart.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { JobId } from "../../domain/ids.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { ClockWatch } from "../../runtime/clock-watch.ts";
import { replaceFile } from "../../runtime/files.ts";
import type { Log } from "../../runtime/log.ts";

export interface HoldTimesParts {
  /** The data directory. */
  readonly data: string;
  readonly clock: Pick<Clock, "now">;
  readonly time: Pick<ClockWatch, "boot" | "up" | "trust">;
  readonly log: Pick<Log, "warn">;
}

interface StoredHoldTimes {
  readonly boot: string;
  readonly up: number;
  /** ms since 1970, where the clock was known to be right. */
  readonly at?: number;
  readonly waited: Readonly<Record<JobId, number>>;
}

/** A card wears with each write. What a crash forgets, a document may wait longer. */
const keepEveryMs = 60 * 60_000;
const none: StoredHoldTimes = { boot: "", up: 0, waited: {} };

/** The time that each document has waited, kept in a file. */
export class HoldTimes {
  readonly #parts: HoldTimesParts;
  readonly #file: string;
  readonly #waited: Map<JobId, number>;
  #countedAt: number;
  #keptAt: number;
  #isKept: boolean;
  /** The machine was off, since this moment; how long is known once its clock can be trusted. */
  #off: { readonly since: number; readonly openedAt: number; readonly jobs: ReadonlySet<JobId> } | undefined;

  private constructor(parts: HoldTimesParts, file: string, { boot, up, at, waited }: StoredHoldTimes) {
    const { time } = parts;
    const now = time.up();
    this.#parts = parts;
    this.#file = file;
    this.#waited = new Map(Object.entries(waited) as [JobId, number][]);
    this.#countedAt = boot === time.boot ? Math.min(up, now) : now;
    this.#keptAt = now;
    this.#isKept = this.#waited.size > 0;
    if (boot !== time.boot && at !== undefined)
      this.#off = { since: at, openedAt: now, jobs: new Set(this.#waited.keys()) };
  }

  static async open(parts: HoldTimesParts): Promise<HoldTimes> {
    const file = join(parts.data, "hold-times.json");
    return new HoldTimes(parts, file, readKept(await readFile(file, "utf8").catch(() => "")));
  }

  /** Counts the time since the last call for these jobs, and forgets all others. One that is new begins at 0. */
  count(jobs: readonly JobId[]): void {
    const now = this.#parts.time.up();
    const passed = Math.max(0, now - this.#countedAt);
    this.#countedAt = now;
    const off = this.#offMs(now);
    const before = new Map(this.#waited);
    this.#waited.clear();
    for (const id of jobs) {
      const waited = before.get(id);
      this.#waited.set(id, waited === undefined ? 0 : waited + passed + (off?.jobs.has(id) ? off.ms : 0));
    }
  }

  /** ms. */
  of(job: JobId): number {
    return this.#waited.get(job) ?? 0;
  }

  /** Writes them down, now and then or at the end. */
  async keep(isEnd = false): Promise<void> {
    const { time, clock, log } = this.#parts;
    const isDue = isEnd || time.up() - this.#keptAt >= keepEveryMs;
    if (!isDue || (this.#waited.size === 0 && !this.#isKept)) return;
    const at = time.trust().trusted ? { at: clock.now() } : {};
    const kept: StoredHoldTimes = {
      boot: time.boot,
      up: this.#countedAt,
      ...at,
      waited: Object.fromEntries(this.#waited),
    };
    try {
      await replaceFile(this.#file, JSON.stringify(kept));
      this.#keptAt = time.up();
      this.#isKept = this.#waited.size > 0;
    } catch (error) {
      log.warn("how long documents have waited was not written down", { error });
    }
  }

  #offMs(up: number): { readonly ms: number; readonly jobs: ReadonlySet<JobId> } | undefined {
    const off = this.#off;
    if (!off || !this.#parts.time.trust().trusted) return undefined;
    this.#off = undefined;
    const openedAt = this.#parts.clock.now() - (up - off.openedAt);
    return { ms: Math.max(0, openedAt - off.since), jobs: off.jobs };
  }
}

/** Absent or damaged, every document begins anew: it may stay longer, and is never destroyed too soon. */
function readKept(text: string): StoredHoldTimes {
  try {
    const { boot, up, at, waited } = JSON.parse(text) as Partial<StoredHoldTimes>;
    const isSound =
      typeof boot === "string" &&
      Number.isFinite(up) &&
      Object.values(waited ?? {}).every((ms) => Number.isFinite(ms) && ms >= 0);
    if (!isSound || up === undefined || waited === undefined) return none;
    return { boot, up, waited, ...(typeof at === "number" && Number.isFinite(at) ? { at } : {}) };
  } catch {
    return none;
  }
}
