// A test client that keeps committing consecutive numbers to the store and counts the acknowledgements. Each
// number is stored once, and a "head" key holds how many numbers there are.
import assert from "node:assert/strict";
import { AmbiguousOutcome, type StateStore, StoreUnavailable } from "#cluster/index.ts";
import { systemClock as clock } from "#runtime/clock.ts";

const pauseMs = 5;

export class Writer {
  /** How many of the numbers written so far the store has acknowledged. */
  acknowledged = 0;
  /** The longest time without an acknowledgement, in ms. */
  outageMs = 0;
  readonly #stores: () => StateStore;
  readonly #betweenMs: number;
  #stopping = false;
  readonly #done: Promise<void>;

  constructor(store: StateStore | (() => StateStore), betweenMs = 1) {
    this.#betweenMs = betweenMs;
    this.#stores = typeof store === "function" ? store : () => store;
    this.#done = this.#run();
  }

  async stop(): Promise<void> {
    this.#stopping = true;
    await this.#done;
  }

  /** Asserts that every acknowledged number is stored exactly once, plus at most the one in flight. */
  async check(store: StateStore): Promise<void> {
    const { items } = await store.range("written/");
    assert.deepEqual(
      items.map(({ value }) => Number(value)),
      items.map((_, i) => i + 1),
    );
    assert.ok(
      items.length >= this.acknowledged,
      `${this.acknowledged} were acknowledged, ${items.length} are there`,
    );
    assert.equal(Number((await store.get("head"))?.value ?? 0), items.length);
  }

  async #run(): Promise<void> {
    let lastAt = clock.monotonic();
    while (!this.#stopping) {
      try {
        await this.#next();
        const now = clock.monotonic();
        this.outageMs = Math.max(this.outageMs, now - lastAt);
        lastAt = now;
      } catch (error) {
        if (!(error instanceof StoreUnavailable || error instanceof AmbiguousOutcome)) throw error;
        await clock.sleep(pauseMs);
      }
    }
  }

  /**
   * Reads the count from the head key, and commits the next number on condition that this key is unchanged.
   * If the commit's outcome is unknown, the next call finds out by reading the key again.
   */
  async #next(): Promise<void> {
    const store = this.#stores();
    const head = await store.get("head");
    const count = Number(head?.value ?? 0);
    const next = `written/${String(count + 1).padStart(9, "0")}`;
    const { committed } = await store.commit({
      compares: [
        { key: "head", revision: head?.revision ?? 0 },
        { key: next, revision: 0 },
      ],
      writes: [
        { key: "head", value: `${count + 1}` },
        { key: next, value: `${count + 1}` },
      ],
    });
    // The transaction's condition can fail: an earlier commit with an unknown outcome may have been applied
    // after the count was read.
    if (committed) this.acknowledged = count + 1;
    await clock.sleep(this.#betweenMs);
  }
}
