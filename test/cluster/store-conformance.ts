// Conformance suite for every engine of the StateStore contract. Each engine's test calls this with a way to open a fresh, empty store.
import { describe } from "node:test";
import type { OpenedStore, WithStore } from "./conformance/engine.ts";
import { compaction, ranges, watching } from "./conformance/reading.ts";
import { transactions } from "./conformance/transactions.ts";
import { whole } from "./conformance/whole.ts";

/** `histories` is the number of random ones that are compared with the model, each on a store of its own. */
export function conformance(name: string, open: () => Promise<OpenedStore>, histories = 25): void {
  const using: WithStore = (act) => async () => {
    const opened = await open();
    try {
      await act(opened.store, opened);
    } finally {
      await opened.destroy();
    }
  };
  describe(`${name}: transactions`, () => transactions(using));
  describe(`${name}: ranges`, () => ranges(using));
  describe(`${name}: watching`, () => watching(using));
  describe(`${name}: compaction`, () => compaction(using));
  describe(`${name}: as a whole`, () => whole(using, histories));
}
