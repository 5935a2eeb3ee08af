// Records each printer's own counter by the hour, to find pages that no job explains: copies, prints from a USB stick, prints to the
// printer's own address. Kept in one file; losing it costs a week of comparison, and no money.
import { readFile } from "node:fs/promises";
import { z } from "zod";
import type { LifeCount } from "../../domain/printing.ts";
import type { Clock } from "../../runtime/clock.ts";
import { writeBehind, type BackgroundFile } from "../../runtime/files.ts";
import type { Log } from "../../runtime/log.ts";

const hourMs = 60 * 60_000;
/** The console shows a week. */
const keptMs = 8 * 24 * hourMs;

const whole = z.int().nonnegative();
const stretch = z.object({ since: whole, until: whole, pages: whole, color: whole });
const record = z.object({
  at: whole,
  last: z.object({ unit: z.enum(["impressions", "sheets"]), count: whole, color: whole.exactOptional() }),
  stretches: z.array(stretch),
});
const file = z.record(z.string(), record);

/** One leaves off where the next begins, but for times without a page. ms since 1970. */
export type CountedInterval = z.output<typeof stretch>;

export interface CountedPages {
  readonly unit: LifeCount["unit"];
  readonly stretches: readonly CountedInterval[];
}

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
  /** Pages that the box itself prints at a device, without a job. */
  readonly #own = new Map<string, number>();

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
    const known = this.#records.get(device);
    return known && { unit: known.last.unit, stretches: known.stretches };
  }

  /** A test page, or a calibration: all that is counted next, unless it is known how many. */
  printedOwn(device: string, pages = Number.POSITIVE_INFINITY): void {
    this.#own.set(device, (this.#own.get(device) ?? 0) + pages);
  }

  note(device: string, count: LifeCount): void {
    if (this.#deps.isBusy(device)) return;
    const now = this.#deps.clock.now();
    const before = this.#records.get(device);
    const own = this.#own.get(device) ?? 0;
    this.#own.delete(device);
    // Another unit, or a count that went back: another machine, or another life of it.
    const goesOn = before !== undefined && before.last.unit === count.unit && count.count >= before.last.count;
    const pages = goesOn ? Math.max(0, count.count - before.last.count - own) : 0;
    const color = Math.min(pages, Math.max(0, goesOn ? (count.color ?? 0) - (before.last.color ?? count.color ?? 0) : 0));
    const stretches = (before?.stretches ?? []).filter(({ until }) => until > now - keptMs);
    const open = stretches.at(-1);
    if (pages > 0 && open && Math.floor(open.since / hourMs) === Math.floor(now / hourMs))
      stretches.splice(-1, 1, { since: open.since, until: now, pages: open.pages + pages, color: open.color + color });
    else if (pages > 0) stretches.push({ since: Math.min(now, before?.at ?? now), until: now, pages, color });
    this.#records.set(device, { at: now, last: count, stretches });
    if (before?.last.count !== count.count) this.#file.write(() => JSON.stringify(Object.fromEntries(this.#records)));
  }

  close(): Promise<void> {
    return this.#file.written();
  }
}
