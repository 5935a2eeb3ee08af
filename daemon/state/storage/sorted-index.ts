// A sorted in-memory index. Records are stored in blocks, so that an insertion shifts only a few others.
import { findFirstFalse } from "#domain/bisection.ts";

/** Sort key of a record: equal values are ordered by id. */
export interface SortPosition {
  readonly at: string | number;
  readonly id: string;
}

/** A block that grows beyond this size is split. */
const maxBlockSize = 512;

export class SortedIndex<T extends { readonly id: string }> {
  readonly #sortKeyOf: (item: T) => string | number;
  /** No block is empty, unless it is the only one. */
  readonly #blocks: T[][] = [];

  constructor(sortKeyOf: (item: T) => string | number, items: Iterable<T>) {
    this.#sortKeyOf = sortKeyOf;
    const sorted = [...items].sort((a, b) => compare(sortKeyOf(a), a.id, sortKeyOf(b), b.id));
    do this.#blocks.push(sorted.splice(-maxBlockSize / 2));
    while (sorted.length > 0);
    this.#blocks.reverse();
  }

  add(item: T): void {
    const { part, i } = this.#find(this.#sortKeyOf(item), item.id);
    const block = this.#blockAt(part);
    block.splice(i, 0, item);
    if (block.length > maxBlockSize) this.#blocks.splice(part + 1, 0, block.splice(maxBlockSize / 2));
  }

  /** Removes an item, which must still have the value that it is sorted by. */
  delete(item: T): void {
    const { part, i } = this.#find(this.#sortKeyOf(item), item.id);
    const block = this.#blockAt(part);
    if (block[i] === item) block.splice(i, 1);
    if (block.length === 0 && this.#blocks.length > 1) this.#blocks.splice(part, 1);
  }

  /**
   * Yields the records after `position` (all records if it is undefined), in descending order if `down`.
   * Finish iterating before the index changes.
   */
  *iterateAfter(position: SortPosition | undefined, down: boolean): Generator<T, void> {
    const end = this.#blocks.length - 1;
    let { part, i } = position
      ? this.#find(position.at, position.id)
      : down
        ? { part: end, i: this.#blockAt(end).length }
        : { part: 0, i: 0 };
    if (down)
      for (; part >= 0; i = this.#blocks[--part]?.length ?? 0)
        while (i > 0) yield this.#blockAt(part)[--i] as T;
    else {
      if (this.#blockAt(part)[i]?.id === position?.id) i++;
      for (; part <= end; part++, i = 0)
        for (const block = this.#blockAt(part); i < block.length; i++) yield block[i] as T;
    }
  }

  /** Finds the first record that does not sort before this position. */
  #find(at: string | number, id: string): { readonly part: number; readonly i: number } {
    const isBefore = (item: T | undefined): boolean =>
      item !== undefined && compare(this.#sortKeyOf(item), item.id, at, id) < 0;
    const part = Math.min(
      findFirstFalse(this.#blocks.length, (i) => isBefore(this.#blockAt(i).at(-1))),
      this.#blocks.length - 1,
    );
    const block = this.#blockAt(part);
    return { part, i: findFirstFalse(block.length, (i) => isBefore(block[i])) };
  }

  #blockAt(i: number): T[] {
    return this.#blocks[i] as T[];
  }
}

function compare(a: string | number, aId: string, b: string | number, bId: string): number {
  if (a !== b) return a < b ? -1 : 1;
  return aId < bId ? -1 : aId > bId ? 1 : 0;
}
