// Tests the order of rows that wait for the ledger while their store is copied: no payment may come before the one it follows.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { openBooks } from "../../../daemon/books/index.ts";
import { inAccountOrder } from "../../../daemon/books/waiting-rows.ts";
import { Ledger } from "./ledger.ts";

test("rows whose ids, times and places say nothing of their order reach the ledger in that of each account", () => {
  const shuffled = fc.array(fc.nat(), { minLength: 60, maxLength: 60 });
  fc.assert(
    fc.property(shuffled, fc.boolean(), (places, isJournal) => {
      const { rows } = new Ledger().fill(50);
      // Each is the first row of its own transaction. A journal's rows bear the time of the outage.
      const waiting = rows.map((row, i) => ({ ...row, index: 0, at: isJournal ? (places[i] ?? 0) : row.at }));
      const mixed = waiting.toSorted(
        (a, b) => (places[waiting.indexOf(a)] ?? 0) - (places[waiting.indexOf(b)] ?? 0),
      );
      const books = openBooks(":memory:");
      books.file.append(inAccountOrder(mixed), { incarnation: "one", revision: 1 });
      const verdict = books.verify();
      books.close();
      assert.deepEqual(verdict, { ok: true, rows: rows.length });
    }),
    { numRuns: 50 },
  );
});
