// Tests where the rest of a stopped print begins, against the simulator's own way of laying out sheets.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PriceName } from "#domain/ids.ts";
import { quoteDocument, quoteFirstImpressions } from "#domain/jobs/charges/price.ts";
import { type PackedFacts, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import {
  findResumePoint,
  outputOrderOf,
  splitIntoBatches,
  toWholeSheets,
} from "#domain/jobs/options/output-order.ts";
import { chooseOfferedSides, toPrintSequence } from "#domain/limits/offered-pages.ts";
import { money } from "#domain/money/money.ts";
import { fc } from "#test/runner/properties.ts";
import { listSheets } from "#test/sim/printer.ts";

const prices = {
  name: "default" as PriceName,
  mono: money(500),
  color: money(2000),
  sheet: money(70),
  duplex: 800,
  sizes: {},
};

const tickets = fc.record(
  {
    copies: fc.integer({ min: 1, max: 4 }),
    numberUp: fc.constantFrom(1, 2, 4),
    sides: fc.constantFrom("one-sided", "two-sided-long-edge"),
    uncollated: fc.constant(true),
    pageRanges: fc.constant([
      [7, 99],
      [1, 2],
      [4, 4],
    ] as const),
  },
  { requiredKeys: ["copies", "numberUp", "sides"] },
);

test("the sheets printed before a jam plus those left to print equal the whole job and its price", async () => {
  await fc.assert(
    fc.property(
      fc.stringMatching(/^[aA]{1,23}$/, { size: "max" }),
      tickets,
      fc.nat(),
      (pages, options, jam) => {
        const facts: PackedFacts = { pages, copiesInside: 1, engine: "test" };
        const ticket: Ticket = { ...plainTicket, ...options };
        const wanted = listSheets(pages.length, ticket);
        const counted = jam % wanted.flat().length;
        const rest = { ...ticket, resumeAt: findResumePoint(facts, ticket, counted) };
        const first = quoteFirstImpressions(
          facts,
          ticket,
          prices,
          toWholeSheets(outputOrderOf(facts, ticket), counted),
        );
        const second = quoteDocument(facts, rest, prices);
        const printed = splitIntoBatches(facts, rest).flatMap((batch) => listSheets(pages.length, batch));
        assert.deepEqual(printed, wanted.slice(first.sheets));
        assert.ok(counted - first.impressions < (printed[0]?.length ?? 0), "no whole sheet is repeated");
        assert.deepEqual([second.impressions, second.sheets], [printed.flat().length, printed.length]);
        assert.equal(first.total + second.total, quoteDocument(facts, ticket, prices).total);
        const offered = chooseOfferedSides(toPrintSequence(facts, rest, prices), { pages: 3 }).use;
        assert.equal(
          offered.amount,
          quoteFirstImpressions(facts, rest, prices, Math.min(3, second.impressions)).total,
        );
      },
    ),
    { numRuns: 1_000 },
  );
});
