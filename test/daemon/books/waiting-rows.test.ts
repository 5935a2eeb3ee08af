// Tests ledger rows that were still waiting in the store's outbox when the store was copied. Each account's
// rows must still reach the ledger in order.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openBooks } from "#books/index.ts";
import { sortInAccountOrder } from "#books/waiting-rows.ts";
import { fc } from "#test/runner/properties.ts";
import { Ledger } from "./ledger.ts";

test("pending rows reach the ledger in each account's order, whatever their ids and times", async () => {
  const shuffled = fc.array(fc.nat(), { minLength: 60, maxLength: 60 });
  await fc.assert(
    fc.property(shuffled, fc.boolean(), (places, isJournal) => {
      const { rows } = new Ledger().fill(50);
      // Give each ledger row index 0, as if it were the first row of a separate transaction. With
      // `isJournal`, also change the timestamps: the rows then stand for ones that a disconnected box noted
      // in its local journal, which carry times from during the outage.
      const waiting = rows.map((row, i) => ({ ...row, index: 0, at: isJournal ? (places[i] ?? 0) : row.at }));
      const mixed = waiting.toSorted(
        (a, b) => (places[waiting.indexOf(a)] ?? 0) - (places[waiting.indexOf(b)] ?? 0),
      );
      const books = openBooks(":memory:");
      books.file.append(sortInAccountOrder(mixed), { incarnation: "one", revision: 1 });
      const verdict = books.verify();
      books.close();
      assert.deepEqual(verdict, { ok: true, rows: rows.length });
    }),
    { numRuns: 50 },
  );
});
