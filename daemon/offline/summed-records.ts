// Records that are added up rather than replaced: accounts and allowances. Others change them, too, while changes of this box wait to be
// booked, so those are kept as differences.

/** Whole numbers; what is absent is 0. */
type Numbers = Readonly<Record<string, unknown>>;

interface Addition {
  readonly sequence: number;
  readonly by: ReadonlyMap<string, number>;
}

/** Says whether a key is that of an account or an allowance. */
export const isSum = (key: string): boolean =>
  key.startsWith("/q/account/") || key.startsWith("/q/allowance/");

/** Difference that a journal makes to one record. */
export class Sum {
  /** Numbers of the first change, where there was no record before. */
  readonly #made: Numbers;
  #added: Addition[] = [];
  #total = new Map<string, number>();

  constructor(made: Numbers) {
    this.#made = made;
  }

  add(sequence: number, before: Numbers | undefined, after: Numbers): void {
    const by = new Map<string, number>();
    for (const name of new Set([...Object.keys(before ?? {}), ...Object.keys(after)])) {
      if (!counts(before?.[name]) || !counts(after[name]) || name === "at" || name === "epoch") continue;
      const more = numberOf(after[name]) - (before ? numberOf(before[name]) : 0);
      if (more !== 0) by.set(name, more);
    }
    this.#added.push({ sequence, by });
    this.#count(by, 1);
  }

  /** The record with the additions of entries after `drained`; those before are in it. */
  applyTo(record: Numbers | undefined, drained: number): Numbers {
    let done = 0;
    for (const { sequence, by } of this.#added) {
      if (sequence > drained) break;
      this.#count(by, -1);
      done++;
    }
    if (done > 0) this.#added = this.#added.slice(done);
    const base =
      record ??
      Object.fromEntries(
        Object.entries(this.#made).map(([name, value]) => [
          name,
          typeof value === "number" && name !== "at" && name !== "epoch" ? 0 : value,
        ]),
      );
    const sum: Record<string, unknown> = { ...base };
    for (const [name, more] of this.#total) {
      const value = numberOf(sum[name]) + more;
      if (value === 0 && sum[name] === undefined) continue;
      if (value === 0 && name === "owed") delete sum[name];
      else sum[name] = value;
    }
    return sum;
  }

  get isEmpty(): boolean {
    return this.#added.length === 0;
  }

  #count(by: ReadonlyMap<string, number>, sign: 1 | -1): void {
    for (const [name, more] of by) this.#total.set(name, (this.#total.get(name) ?? 0) + sign * more);
  }
}

const counts = (value: unknown): boolean => value === undefined || typeof value === "number";
const numberOf = (value: unknown): number => (typeof value === "number" ? value : 0);
