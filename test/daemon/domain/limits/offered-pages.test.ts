// Compares the choice of offered sides with a plain walk over the sides, on random documents and quotas.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PriceName } from "#domain/ids.ts";
import { packFacts, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import type { OfferRoom } from "#domain/limits/offer.ts";
import { chooseOfferedSides, reservedRoomOf, toPrintSequence } from "#domain/limits/offered-pages.ts";
import { mapUse, measures, noUse, type QuotaUse } from "#domain/limits/quota-usage.ts";
import { money } from "#domain/money/money.ts";
import { fc } from "#test/runner/properties.ts";

const prices = { name: "p" as PriceName, mono: money(500), color: money(2000), sheet: money(100), sizes: {} };

/** Offers one side after the other. A kind of side that has found no room is not tried again. */
function walk(colors: readonly boolean[], isDuplex: boolean, count: number, room: OfferRoom): QuotaUse {
  const countsBlack = (room.pages ?? room.sheets ?? room.amount) !== undefined;
  const isOpen = { false: countsBlack, true: countsBlack || room.color !== undefined };
  let use = noUse;
  let wasOffered = false;
  for (let n = 0; n < count; n++) {
    const place = n % colors.length;
    const color = colors[place] === true;
    const sheets: number = isDuplex && place % 2 === 1 && wasOffered ? 0 : 1;
    const side: QuotaUse = {
      pages: 1,
      sheets,
      color: Number(color),
      amount: (color ? 2000 : 500) + 100 * sheets,
    };
    const before = use;
    const next: QuotaUse = mapUse((measure) => before[measure] + side[measure]);
    isOpen[`${color}`] &&= measures.every((measure) => next[measure] <= (room[measure] ?? next[measure]));
    wasOffered = isOpen[`${color}`];
    if (wasOffered) use = next;
  }
  return use;
}

test("a free-page quota makes a job's sides free in printing order, until its page, sheet, colour or money limit is reached", async () => {
  const rooms = fc.record(
    { pages: fc.nat(20), sheets: fc.nat(12), color: fc.nat(8), amount: fc.nat(20_000) },
    { requiredKeys: [] },
  );
  const documents = fc.array(fc.boolean(), { minLength: 1, maxLength: 7 });
  await fc.assert(
    fc.property(
      documents,
      fc.boolean(),
      fc.integer({ min: 1, max: 4 }),
      rooms,
      fc.nat(28),
      (colors, isDuplex, copies, left, jam) => {
        const facts = packFacts({
          pages: colors.map((color) => ({ color, size: "a4" })),
          copiesInside: 1,
          engine: "test",
        });
        const ticket: Ticket = {
          ...plainTicket,
          copies,
          sides: isDuplex ? "two-sided-long-edge" : "one-sided",
        };
        const whole = toPrintSequence(facts, ticket, prices);
        const { use } = chooseOfferedSides(whole, left);
        assert.deepEqual(use, walk(colors, isDuplex, whole.count, left));
        const count = Math.min(jam, whole.count);
        const first = chooseOfferedSides({ ...whole, count }, reservedRoomOf({ use, left }));
        assert.deepEqual(first.use, walk(colors, isDuplex, count, left));
      },
    ),
    { numRuns: 500 },
  );
});
