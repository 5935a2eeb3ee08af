// A setting with every value that it had.

export interface Version<T> {
  /** ms since 1970. */
  readonly from: number;
  readonly value: T;
}

export class Timeline<T> {
  readonly #versions: Version<T>[];

  constructor(first: T) {
    this.#versions = [{ from: Number.NEGATIVE_INFINITY, value: first }];
  }

  /** Oldest first. */
  get versions(): readonly Version<T>[] {
    return this.#versions;
  }

  get current(): T {
    return (this.#versions.at(-1) as Version<T>).value;
  }

  set(from: number, value: T): void {
    this.#versions.push({ from, value });
  }

  /** Values that held at some moment between two times, both included. */
  during(start: number, end: number): readonly T[] {
    const all = this.#versions;
    return all
      .filter(({ from }, i) => from <= end && (all[i + 1]?.from ?? Number.POSITIVE_INFINITY) >= start)
      .map(({ value }) => value);
  }
}

/** Timelines by name, each made when it is first asked for. */
export class Timelines<T> {
  readonly #timelines = new Map<string, Timeline<T>>();
  readonly #first: T;

  constructor(first: T) {
    this.#first = first;
  }

  get names(): readonly string[] {
    return [...this.#timelines.keys()];
  }

  of(name: string): Timeline<T> {
    const timeline = this.#timelines.get(name) ?? new Timeline(this.#first);
    this.#timelines.set(name, timeline);
    return timeline;
  }
}
