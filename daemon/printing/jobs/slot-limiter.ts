// Limits how many places each client may take of a common number, so that none takes them all. Clients are told apart by `fillsFor`.
export class SlotLimiter {
  readonly #each: number;
  readonly #all: number;
  readonly #taken = new Map<string, number>();
  #count = 0;

  constructor(each: number, all: number) {
    this.#each = each;
    this.#all = all;
  }

  /** Reason for a refusal: this client has as many as it may, or all places are taken. */
  reachedLimit(filler: string): "each" | "all" | undefined {
    if ((this.#taken.get(filler) ?? 0) >= this.#each) return "each";
    return this.#count >= this.#all ? "all" : undefined;
  }

  /** Takes a place, also over the limit: all that a start finds is counted. */
  take(filler: string): void {
    this.#count += 1;
    this.#taken.set(filler, (this.#taken.get(filler) ?? 0) + 1);
  }

  release(filler: string): void {
    this.#count -= 1;
    const left = (this.#taken.get(filler) ?? 1) - 1;
    if (left > 0) this.#taken.set(filler, left);
    else this.#taken.delete(filler);
  }
}
