// Records each printer's own counter by the hour, to find pages that no job explains: copies, prints from a USB stick, prints to the
// printer's own address. Kept in one file; losing it costs a week of comparison, and no money.
import { readFile } from "node:fs/promises";
import { z } from "zod";
import { type CountRange, maxCounterLagMs } from "../../domain/life-count.ts";
import type { LifeCount } from "../../domain/printing.ts";
import type { CountedInterval, CountedPages } from "../../domain/unexplained-pages.ts";
import type { Clock } from "../../runtime/clock.ts";
import { writeBehind, type BackgroundFile } from "../../runtime/files.ts";
import type { Log } from "../../runtime/log.ts";
import { hourMs } from "../../domain/time-units.ts";

/** The console shows a week. */
const keptMs = 8 * 24 * hourMs;

/** Single moves that are kept beside the hours, to tell how the counter runs. */
const maxMoves = 24;

const whole = z.int().nonnegative();
const stretch = z.object({ since: whole, until: whole, pages: whole, color: whole });
const record = z.object({
  at: whole,
  last: z.object({ unit: z.enum(["impressions", "sheets"]), count: whole, color: whole.exactOptional() }),
  stretches: z.array(stretch),
  moves: z.array(stretch).exactOptional(),
  watchedSince: whole.exactOptional(),
  /** Pages that the box printed without a job, and that the counter has not shown yet. */
  own: z.object({ min: whole, max: whole, at: whole }).exactOptional(),
});
const file = z.record(z.string(), record);

export interface PageCountsDeps {
  /** Says whether a job is at one of the device's printers, from any box: its pages come before the row that explains them. */
  readonly isBusy: (device: string) => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

/** The hourly readings of each printer's counter, and the pages that the box printed there without a job. */
export class PageCounts {
  readonly #file: BackgroundFile;
  readonly #deps: PageCountsDeps;
  readonly #records: Map<string, z.output<typeof record>>;

  private constructor(path: string, records: Record<string, z.output<typeof record>>, deps: PageCountsDeps) {
    this.#file = writeBehind(path, (error) => deps.log.warn("page counts cannot be written", { error }));
    this.#records = new Map(Object.entries(records));
    this.#deps = deps;
  }

  static async open(path: string, deps: PageCountsDeps): Promise<PageCounts> {
    const text = await readFile(path, "utf8").catch(() => "{}");
    try {
      return new PageCounts(path, file.parse(JSON.parse(text)), deps);
    } catch (error) {
      deps.log.warn("page counts cannot be read and begin anew", { error });
      return new PageCounts(path, {}, deps);
    }
  }

  /** undefined: its counter was never read. */
  of(device: string): CountedPages | undefined {
    return this.#records.get(device);
  }

  /** Notes a cover sheet, a test page or a calibration print, by what it may add to the counter. */
  printedOwn(device: string, { min, max }: CountRange): void {
    const known = this.#records.get(device);
    if (known === undefined) return;
    const own = {
      min: (known.own?.min ?? 0) + min,
      max: (known.own?.max ?? 0) + max,
      at: this.#deps.clock.now(),
    };
    this.#records.set(device, { ...known, own });
    this.#write();
  }

  note(device: string, count: LifeCount): void {
    if (this.#deps.isBusy(device)) return;
    const now = this.#deps.clock.now();
    const known = this.#records.get(device);
    const stretches = (known?.stretches ?? []).filter(({ until }) => until > now - keptMs);
    // Another unit, or a count that went back: another machine, or another life of it.
    if (known === undefined || known.last.unit !== count.unit || count.count < known.last.count) {
      this.#records.set(device, {
        at: now,
        last: count,
        stretches,
        watchedSince: known?.watchedSince ?? now,
      });
      this.#write();
      return;
    }
    const { own, moves = [], ...before } = known;
    const moved = count.count - before.last.count;
    const ownPages = Math.min(moved, own?.max ?? 0);
    const isOwnLagging = own !== undefined && ownPages < own.min && now - own.at < maxCounterLagMs;
    const pages = moved - ownPages;
    const color = Math.min(pages, Math.max(0, (count.color ?? 0) - (before.last.color ?? count.color ?? 0)));
    const move = { since: Math.min(now, before.at), until: now, pages, color };
    this.#records.set(device, {
      ...before,
      at: now,
      last: count,
      stretches: pages > 0 ? withMove(stretches, move) : stretches,
      moves: (pages > 0 ? [...moves, move] : moves)
        .filter(({ until }) => until > now - keptMs)
        .slice(-maxMoves),
      ...(isOwnLagging ? { own: { min: own.min - ownPages, max: own.max - ownPages, at: own.at } } : {}),
    });
    if (moved > 0) this.#write();
  }

  #write(): void {
    this.#file.write(() => JSON.stringify(Object.fromEntries(this.#records)));
  }

  close(): Promise<void> {
    return this.#file.written();
  }
}

/** Adds a move to the stretch of its hour, or begins the next. */
function withMove(stretches: readonly CountedInterval[], move: CountedInterval): CountedInterval[] {
  const open = stretches.at(-1);
  if (!open || Math.floor(open.since / hourMs) !== Math.floor(move.until / hourMs))
    return [...stretches, move];
  return stretches.with(-1, {
    since: open.since,
    until: move.until,
    pages: open.pages + move.pages,
    color: open.color + move.color,
  });
}
