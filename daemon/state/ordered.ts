// Sorted records in blocks, so that an insertion moves few others.

/** Sort key of a record: equal values are ordered by id. */
export interface SortPosition {
  readonly at: string | number;
  readonly id: string;
}

/** Largest block; a full one is split. */
const mostTogether = 512;

export class SortedIndex<T extends { readonly id: string }> {
  readonly #by: (item: T) => string | number;
  /** None is empty, but for the only one. */
  readonly #parts: T[][] = [];

  constructor(by: (item: T) => string | number, items: Iterable<T>) {
    this.#by = by;
    const sorted = [...items].sort((a, b) => compare(by(a), a.id, by(b), b.id));
    do this.#parts.push(sorted.splice(-mostTogether / 2));
    while (sorted.length > 0);
    this.#parts.reverse();
  }

  add(item: T): void {
    const { part, i } = this.#find(this.#by(item), item.id);
    const together = this.#part(part);
    together.splice(i, 0, item);
    if (together.length > mostTogether) this.#parts.splice(part + 1, 0, together.splice(mostTogether / 2));
  }

  /** Removes an item, which must still have the value that it is sorted by. */
  delete(item: T): void {
    const { part, i } = this.#find(this.#by(item), item.id);
    const together = this.#part(part);
    if (together[i] === item) together.splice(i, 1);
    if (together.length === 0 && this.#parts.length > 1) this.#parts.splice(part, 1);
  }

  /** Records after a place, near ones first; absent: all. To be iterated at once. */
  *iterateAfter(place: SortPosition | undefined, down: boolean): Generator<T, void> {
    const end = this.#parts.length - 1;
    let { part, i } = place
      ? this.#find(place.at, place.id)
      : down
        ? { part: end, i: this.#part(end).length }
        : { part: 0, i: 0 };
    if (down)
      for (; part >= 0; i = this.#parts[--part]?.length ?? 0) while (i > 0) yield this.#part(part)[--i] as T;
    else {
      if (this.#part(part)[i]?.id === place?.id) i++;
      for (; part <= end; part++, i = 0)
        for (const together = this.#part(part); i < together.length; i++) yield together[i] as T;
    }
  }

  /** Finds the first record that is not before this place. */
  #find(at: string | number, id: string): { readonly part: number; readonly i: number } {
    const isBefore = (item: T | undefined): boolean =>
      item !== undefined && compare(this.#by(item), item.id, at, id) < 0;
    const part = Math.min(
      firstNot(this.#parts.length, (i) => isBefore(this.#part(i).at(-1))),
      this.#parts.length - 1,
    );
    const together = this.#part(part);
    return { part, i: firstNot(together.length, (i) => isBefore(together[i])) };
  }

  #part(i: number): T[] {
    return this.#parts[i] as T[];
  }
}

function compare(a: string | number, aId: string, b: string | number, bId: string): number {
  if (a !== b) return a < b ? -1 : 1;
  return aId < bId ? -1 : aId > bId ? 1 : 0;
}

/** The first number below `end` for which it is false, where it is so for all behind it. */
function firstNot(end: number, is: (i: number) => boolean): number {
  let low = 0;
  for (let high = end; low < high; ) {
    const middle = (low + high) >> 1;
    if (is(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
