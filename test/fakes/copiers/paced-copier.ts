// A copier that makes its sides one after the other on a clock that the test moves, and stops late when it is locked.
import type { CopierFunction } from "#domain/printers/copier.ts";
import type { CopierMeter } from "#features/copiers/meters/meter-interface.ts";

export interface Run {
  readonly sides: number;
  readonly paceMs: number;
  readonly function?: "copy" | "copy-color";
  /** Sheets that are already on their way when the lock comes. */
  readonly runsOn?: number;
  /** Called after each side, with the number made so far. */
  readonly after?: (made: number) => unknown;
}

export class PacedCopier {
  readonly meter: CopierMeter;
  readonly #counts = { copy: 0, "copy-color": 0 };
  readonly #pass: (ms: number) => Promise<void>;
  #unlocked: ReadonlySet<CopierFunction> = new Set();

  /** With a lock it is read as a coin-box interface is, and otherwise as by SNMP. */
  constructor(hasLock: boolean, pass: (ms: number) => Promise<void>) {
    const read = async () => ({ ...this.#counts });
    const open: CopierMeter["open"] = async (functions) => {
      this.#unlocked = functions;
    };
    this.meter = hasLock
      ? { lateMs: 3_000, lookMs: 250, read, open }
      : { lateMs: 5_000, lookMs: 1_000, read };
    this.#pass = pass;
  }

  /** Somebody presses Start. Resolves to the number of sides that came out. */
  async start({ sides, paceMs, function: counter = "copy", runsOn = 0, after }: Run): Promise<number> {
    let made = 0;
    for (let late = 0; made < sides; await this.#pass(paceMs)) {
      const isLocked = this.meter.open !== undefined && !this.#unlocked.has(counter);
      if (isLocked && (made === 0 || late++ >= runsOn)) break;
      this.#counts[counter] += 1;
      made += 1;
      await after?.(made);
    }
    return made;
  }
}
