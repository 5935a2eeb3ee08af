// Conformance suite for every engine of the StateStore contract. Each engine's test calls this with a way to
// open a fresh, empty store.
import { describe } from "node:test";
import type { OpenedStore, WithStore } from "./conformance/engine.ts";
import { testCompaction, testRanges, testWatches } from "./conformance/reading.ts";
import { testTransactions } from "./conformance/transactions.ts";
import { testWholeEngine } from "./conformance/whole.ts";

/**
 * Defines the tests. `histories` is the number of random operation sequences compared with the model, each on
 * its own store.
 */
export function testStoreConformance(name: string, open: () => Promise<OpenedStore>, histories = 25): void {
  const using: WithStore = (act) => async () => {
    const opened = await open();
    try {
      await act(opened.store, opened);
    } finally {
      await opened.destroy();
    }
  };
  describe(`${name}: transactions`, () => testTransactions(using));
  describe(`${name}: ranges`, () => testRanges(using));
  describe(`${name}: watching`, () => testWatches(using));
  describe(`${name}: compaction`, () => testCompaction(using));
  describe(`${name}: reopening and comparison with a model`, () => testWholeEngine(using, histories));
}
