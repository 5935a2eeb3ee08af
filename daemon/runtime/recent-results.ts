// Keeps the results of costly work for a while, so that many readers cause the work only once.
import type { Clock } from "./clock.ts";

const maxResults = 5_000;

export class RecentResults<Result> {
  readonly #results = new Map<string, { readonly at: number; readonly result: Promise<Result> }>();

  /** Returns the result for `key` if it is younger than `maxAgeMs`, and else does the work. A failure is not kept. */
  get(
    clock: Pick<Clock, "monotonic">,
    key: string,
    maxAgeMs: number,
    work: () => Promise<Result>,
  ): Promise<Result> {
    const now = clock.monotonic();
    const known = this.#results.get(key);
    if (known && now - known.at < maxAgeMs) return known.result;
    const result = work();
    this.#results.delete(key);
    this.#results.set(key, { at: now, result });
    result.catch(() => this.#results.delete(key));
    const [oldest] = this.#results.keys();
    if (oldest !== undefined && this.#results.size > maxResults) this.#results.delete(oldest);
    return result;
  }
}
