// Measures how long each document has been kept in this box. While the daemon runs, it counts the machine's
// uptime, which nobody can set, so a step of the clock makes no document older. The time during which the
// daemon did not run is read from the calendar, if the clock was trusted before and is trusted again.
import { existsSync } from "node:fs";
import { z } from "zod";
import { clockToleranceMs, ownTrustOf } from "#domain/boxes/clock-trust.ts";
import { defined } from "#domain/defined.ts";
import { hourMs, minuteMs } from "#domain/time-units.ts";
import type { Clock } from "#runtime/clock.ts";
import type { ClockWatch } from "#runtime/clock-watch.ts";
import { replaceFile } from "#runtime/files.ts";
import { readDispensableFile, type Stored } from "#runtime/formats/json-file.ts";
import type { Log } from "#runtime/logs/log.ts";

export interface HoldTimesDeps {
  readonly clock: Pick<Clock, "now">;
  readonly time: Pick<ClockWatch, "boot" | "up" | "trust">;
  readonly log: Pick<Log, "warn">;
}

export interface KeptDocument {
  readonly id: string;
  /** What the box's clock showed when the document arrived. */
  readonly createdAt: number;
}

const storedHoldTimes = z.object({
  boot: z.string(),
  up: z.number(),
  /** The time at which the documents had waited this long. Present only if the clock was trusted then. */
  at: z.number().exactOptional(),
  waited: z.record(z.string(), z.number().nonnegative()),
  /** The arrival dates that still wait for a trusted clock. */
  dates: z.record(z.string(), z.number()).exactOptional(),
  /** Set if somebody stepped the clock while those dates waited. */
  wasStepped: z.literal(true).exactOptional(),
});
type StoredHoldTimes = Stored<typeof storedHoldTimes>;

/**
 * The file is saved hourly, because writes wear out the SD card, and at once when the clock's state changes.
 */
const saveIntervalMs = hourMs;
/** A hardware clock can be wrong, so a time server gets this long after the start to correct it. */
const chipDelayMs = 5 * minuteMs;
const emptyHoldTimes: StoredHoldTimes = { boot: "", up: 0, waited: {} };

/** How long each document has been kept, persisted in a file. */
export class HoldTimes {
  readonly #deps: HoldTimesDeps;
  readonly #file: string;
  readonly #openedAt: number;
  #waited: Map<string, number>;
  /**
   * The arrival times, by a trusted clock, of the documents from before this start. Once the clock is trusted
   * again, their ages are computed from these times, which are then dropped.
   */
  readonly #dates: Map<string, number>;
  /** A document that the file does not list, and that arrived from this time on, has a trustworthy date. */
  #datedFrom: number | undefined;
  #wasStepped: boolean;
  #countedAt: number;
  #saved: Pick<StoredHoldTimes, "up" | "at"> & { readonly isEmpty: boolean };

  private constructor(deps: HoldTimesDeps, file: string, stored: StoredHoldTimes) {
    const { boot, up, at, waited, dates = {}, wasStepped = false } = stored;
    const entries = Object.entries(waited);
    this.#deps = deps;
    this.#file = file;
    this.#openedAt = deps.time.up();
    this.#waited = new Map(entries);
    this.#dates = new Map([
      ...(at === undefined ? [] : entries.map(([id, ms]) => [id, at - ms] as const)),
      ...Object.entries(dates),
    ]);
    this.#datedFrom = at;
    this.#wasStepped = wasStepped;
    this.#countedAt = boot === deps.time.boot ? Math.min(up, this.#openedAt) : this.#openedAt;
    this.#saved = { up: this.#openedAt, ...defined({ at }), isEmpty: entries.length === 0 };
  }

  /**
   * Reads the file. Set `trustsDates` for documents that earlier releases expired by their arrival dates: if
   * the file does not exist yet, those dates are used. If it is damaged, all documents restart at 0, so they may
   * stay longer but are never destroyed early.
   */
  static async open(deps: HoldTimesDeps, file: string, { trustsDates = false } = {}): Promise<HoldTimes> {
    const fresh = trustsDates && !existsSync(file) ? { ...emptyHoldTimes, at: 0 } : emptyHoldTimes;
    return new HoldTimes(deps, file, (await readDispensableFile(file, storedHoldTimes, deps.log)) ?? fresh);
  }

  /**
   * Adds the time since the last call to each of these documents, and forgets all others. A new document
   * starts at 0.
   */
  count(documents: readonly KeptDocument[]): void {
    const up = this.#deps.time.up();
    const passed = Math.max(0, up - this.#countedAt);
    const before = this.#waited;
    this.#countedAt = up;
    this.#waited = new Map();
    for (const { id, createdAt } of documents) {
      const waited = before.get(id);
      this.#waited.set(id, waited === undefined ? 0 : waited + passed);
      // The power was cut before the file could list this document.
      if (waited === undefined && this.#datedFrom !== undefined && createdAt >= this.#datedFrom)
        this.#dates.set(id, createdAt);
    }
    this.#datedFrom = undefined;
    this.#applyDates(up);
  }

  /** How long the document has been kept, in ms. */
  of(id: string): number {
    return this.#waited.get(id) ?? 0;
  }

  /** Says whether the time that the box was off may still be added to the ages, once the clock is trusted. */
  isSettling(): boolean {
    return this.#dates.size > 0 && this.#countedAt - this.#openedAt < chipDelayMs;
  }

  /**
   * Never adds the time that the box was off to this document's age, because its owner was told when it
   * expires.
   */
  forgetDate(id: string): void {
    this.#dates.delete(id);
  }

  /** Saves the hold times to the file, if that is due or `isEnd` says that the box is stopping. */
  async keep(isEnd = false): Promise<void> {
    const { time, clock, log } = this.#deps;
    const up = this.#countedAt;
    const at = time.trust().trusted ? clock.now() - (time.up() - up) : undefined;
    const isEmpty = this.#waited.size === 0;
    const isDue = (isEnd || up - this.#saved.up >= saveIntervalMs) && !(isEmpty && this.#saved.isEmpty);
    if (!isDue && !this.#hasClockChanged(up, at)) return;
    const stored: StoredHoldTimes = {
      boot: time.boot,
      up,
      ...defined({ at }),
      waited: Object.fromEntries(this.#waited),
      ...(this.#dates.size > 0 ? { dates: Object.fromEntries(this.#dates) } : {}),
      ...(this.#dates.size > 0 && this.#wasStepped ? { wasStepped: true } : {}),
    };
    try {
      await replaceFile(this.#file, JSON.stringify(stored));
      this.#saved = { up, ...defined({ at }), isEmpty };
    } catch (error) {
      log.warn("how long documents have waited was not written down", { error });
    }
  }

  /** Says whether the clock has gained or lost its trust, or was stepped, since the file was saved. */
  #hasClockChanged(up: number, at: number | undefined): boolean {
    const saved = this.#saved;
    if (at === undefined || saved.at === undefined) return at !== saved.at;
    return Math.abs(at - saved.at - (up - saved.up)) > clockToleranceMs;
  }

  #applyDates(up: number): void {
    const trust = this.#deps.time.trust();
    const own = ownTrustOf(trust);
    this.#wasStepped ||= !own.trusted && own.why === "stepped";
    // A step also sets the hardware clock, which then repeats the wrong time after the next boot.
    const mayTrustChip = !this.#wasStepped && up - this.#openedAt >= chipDelayMs;
    const isTrusted = trust.trusted && (trust.by !== "chip" || mayTrustChip);
    for (const [id, date] of this.#dates) {
      const waited = this.#waited.get(id);
      if (waited === undefined || isTrusted) this.#dates.delete(id);
      if (waited !== undefined && isTrusted)
        this.#waited.set(id, Math.max(waited, this.#deps.clock.now() - date));
    }
  }
}
