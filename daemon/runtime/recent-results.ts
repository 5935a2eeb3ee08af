// Caches the results of expensive work for a while, so that it runs only once for many callers.
import type { Clock } from "./clock.ts";

const maxResults = 5_000;

export class RecentResults<Result> {
  readonly #results = new Map<string, { readonly at: number; readonly result: Promise<Result> }>();

  /**
   * Returns the cached result for `key` if it is younger than `maxAgeMs`, and otherwise computes it. Failures
   * are not cached.
   */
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
