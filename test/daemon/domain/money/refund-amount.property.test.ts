// Compares the refund of some pages with the price of those pages alone, under any price list.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PriceName } from "#domain/ids.ts";
import { type Quote, quoteDocument, type UserPrices } from "#domain/jobs/charges/price.ts";
import { type Impression, packFacts, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { chooseOfferedSides, deductOffered, toPrintSequence } from "#domain/limits/offered-pages.ts";
import { money } from "#domain/money/money.ts";
import { priceOfPages } from "#domain/money/refund-amount.ts";
import { fc } from "#test/runner/properties.ts";

interface Print {
  readonly pages: readonly Impression[];
  readonly ticket: Ticket;
  readonly prices: UserPrices;
}

const factsOf = (pages: readonly Impression[]) => packFacts({ pages, copiesInside: 1, engine: "test" });
const quote = ({ pages, ticket, prices }: Print): Quote => quoteDocument(factsOf(pages), ticket, prices);

/** Charges a print of which a quota offers the first `free` sides, and returns the price of a refund from it. */
function charge(print: Print, free = 0) {
  const sequence = toPrintSequence(factsOf(print.pages), print.ticket, print.prices);
  const sides = chooseOfferedSides(sequence, { pages: free });
  const { lines, total, impressions, impressionsColor } = deductOffered(quote(print), sides);
  const offered = free > 0 ? { offered: { pages: sides.use.pages, colorPages: sides.use.color } } : {};
  const whole = { paid: total, pages: impressions, colorPages: impressionsColor, ...offered };
  const refund = (pages: number, colorPages?: number) =>
    priceOfPages({ charge: { lines } }, whole, pages, colorPages);
  return { whole, refund };
}

// Whole cents and round factors, so that no price line is rounded.
const cents = fc.nat(60).map((count) => money(100 * count));
const anyPrices: fc.Arbitrary<UserPrices> = fc.record({
  name: fc.constant("p" as PriceName),
  mono: cents,
  color: cents,
  sheet: cents,
  finishing: cents,
  paperTypes: fc.record({ cardstock: cents }),
  sizes: fc.record({ a3: fc.constantFrom(1000, 2000) }),
  duplex: fc.constantFrom(1000, 800),
  group: fc.record({ name: fc.constant("staff"), permille: fc.constantFrom(1000, 500, 2000) }),
});
const anySize = fc.constantFrom("a4" as const, "a3" as const);
const anyTicket: fc.Arbitrary<Ticket> = fc
  .record({
    sides: fc.constantFrom("one-sided" as const, "two-sided-long-edge" as const),
    copies: fc.integer({ min: 1, max: 4 }),
    isStapled: fc.boolean(),
  })
  .map(({ isStapled, ...options }) => ({
    ...plainTicket,
    ...options,
    paperType: "cardstock",
    ...(isStapled ? { finishing: "staple" as const } : {}),
  }));
const anyPages = fc.array(fc.record({ color: fc.boolean(), size: anySize }), { minLength: 2, maxLength: 9 });
const anyPrint = fc.record({ pages: anyPages, ticket: anyTicket, prices: anyPrices });
/** A refund names colours but no sizes, so here the colour of a page tells its size. */
const sizedByColor = fc.tuple(anyPrint, anySize, anySize).map(([print, ofColor, ofBlack]) => ({
  ...print,
  pages: print.pages.map(({ color }) => ({ color, size: color ? ofColor : ofBlack })),
}));
const sidesPerSheet = ({ ticket }: Print): number => (ticket.sides === "one-sided" ? 1 : 2);
const runs = { numRuns: 500 };

test("nine black pages of ten are refunded with their nine sheets, and one two-sided sheet with its own", () => {
  const prices = {
    name: "p" as PriceName,
    mono: money(300),
    color: money(1_800),
    sheet: money(200),
    sizes: {},
  };
  const pagesOf = (length: number) =>
    Array.from({ length }, (_, n) => ({ color: n === 0, size: "a4" as const }));
  assert.equal(charge({ pages: pagesOf(10), ticket: plainTicket, prices }).refund(9, 0), 4_500);
  const ticket: Ticket = { ...plainTicket, sides: "two-sided-long-edge" };
  assert.equal(charge({ pages: pagesOf(6), ticket, prices }).refund(2, 1), 2_300);
});

test("some paid sheets of a copy are refunded at the price of printing them alone, without finishing", async () => {
  const picks = fc.array(fc.boolean(), { minLength: 9, maxLength: 9 });
  await fc.assert(
    fc.property(sizedByColor, picks, fc.nat(2), (print, isPicked, freeSheets) => {
      const step = sidesPerSheet(print);
      const fullSheets = Math.floor(print.pages.length / step);
      const pages = print.pages.filter((_, n) => {
        const sheet = Math.floor(n / step);
        return sheet >= freeSheets && sheet < fullSheets && isPicked[sheet];
      });
      // The last paid pages would take the finishing with them.
      fc.pre(pages.length > 0 && pages.length + freeSheets * step < print.pages.length);
      const alone = quote({
        pages,
        ticket: { ...print.ticket, copies: 1 },
        prices: { ...print.prices, finishing: money(0) },
      });
      const { refund } = charge(print, freeSheets * step);
      assert.equal(refund(alone.impressions, alone.impressionsColor), alone.total);
    }),
    runs,
  );
});

test("whole copies are refunded at the price of printing them alone, with their finishing", async () => {
  await fc.assert(
    fc.property(anyPrint, fc.integer({ min: 1, max: 4 }), (print, copies) => {
      fc.pre(copies <= print.ticket.copies && print.pages.length % sidesPerSheet(print) === 0);
      const alone = quote({ ...print, ticket: { ...print.ticket, copies } });
      assert.equal(charge(print).refund(alone.impressions, alone.impressionsColor), alone.total);
    }),
    runs,
  );
});

test("the parts of a print never add up to more than was paid, and all its pages to exactly that", async () => {
  await fc.assert(
    fc.property(anyPrint, fc.nat(5), fc.nat(), fc.nat(), (print, free, someBlack, someColor) => {
      const { whole, refund } = charge(print, free);
      const color = whole.colorPages - (whole.offered?.colorPages ?? 0);
      const black = whole.pages - (whole.offered?.pages ?? 0) - color;
      fc.pre(black + color > 0);
      const [k, c] = [someBlack % (black + 1), someColor % (color + 1)];
      assert.ok(refund(k + c, c) + refund(black - k + color - c, color - c) <= whole.paid);
      assert.equal(refund(whole.pages, whole.colorPages), whole.paid);
    }),
    runs,
  );
});

test("the pages of a print in one colour have the same price whether or not their colour is given", async () => {
  await fc.assert(
    fc.property(anyPrint, fc.boolean(), fc.nat(), (print, color, some) => {
      const { whole, refund } = charge({ ...print, pages: print.pages.map((page) => ({ ...page, color })) });
      const pages = some % whole.pages;
      assert.equal(refund(pages), refund(pages, color ? pages : 0));
    }),
  );
});
