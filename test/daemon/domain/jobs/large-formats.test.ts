// Tests the paper and the price of posters, banners and other odd sizes.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PriceName } from "#domain/ids.ts";
import {
  quoteCheapestImpressions,
  quoteDocument,
  quoteFirstImpressions,
  type UserPrices,
} from "#domain/jobs/charges/price.ts";
import { rebaseScheduledPrices } from "#domain/jobs/charges/price-change.ts";
import { pricedSizes } from "#domain/jobs/charges/size-price.ts";
import { type PrintPlan, planPrint } from "#domain/jobs/conversion-plan.ts";
import { type PackedFacts, packFacts, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { nameCustomSize } from "#domain/jobs/paper/custom-sizes.ts";
import { OddSizes } from "#domain/jobs/paper/odd-sizes.ts";
import { type Millimetres, toPoints } from "#domain/jobs/paper/paper-size.ts";
import { chooseOfferedSides, toPrintSequence } from "#domain/limits/offered-pages.ts";
import { money } from "#domain/money/money.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { collection, group, integer, keyword, range } from "#ipp-protocol/build.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { ticketAttributes } from "#printing/printers/drivers/ipp/ipp-job-attributes.ts";
import { readAnnouncedCapabilities } from "#printing/printers/drivers/ipp/ipp-messages.ts";
import { fc } from "#test/runner/properties.ts";
import { paperNames } from "#words/money/size-prices.ts";

function documentOf(...all: readonly Millimetres[]): PackedFacts {
  const sizes = new OddSizes();
  const pages = all.map((size) => ({ color: false, size: sizes.classOf(...toPoints(size)) }));
  return packFacts({ pages, ...sizes.facts, copiesInside: 1, engine: "" });
}

const banner = [850, 2000] as const;
const base: UserPrices = {
  name: "wide" as PriceName,
  mono: money(1000),
  color: money(5000),
  sizes: { a3: 2000 },
};
const largeFormat = { by: "area", mono: money(100_000), color: money(200_000) } as const;
const byArea = { ...base, largeFormat };
const costOf = (prices: UserPrices, ...sizes: readonly Millimetres[]): number =>
  quoteDocument(documentOf(...sizes), plainTicket, prices).total;

test("a page above A3 costs its own factor, or else its area or its length", () => {
  assert.equal(costOf(byArea, banner), 170_000);
  assert.equal(costOf(byArea, [850, 1200]), 102_000, "a size near A0 is not taken for A0");
  assert.equal(costOf(byArea, [210, 297], [297, 420]), 3000);
  assert.equal(costOf({ ...base, largeFormat: { ...largeFormat, by: "length" } }, [2000, 850]), 200_000);
  assert.equal(
    costOf({ ...byArea, sizes: { a0: 16_000, "arch-e": 20_000 } }, [841, 1189], [914, 1219]),
    36_000,
  );
  assert.equal(costOf(base, banner), 3400, "without a price, it costs 1.7 times A0, which costs as A3");
});

test("a colour poster costs the colour rate, by area or by length", () => {
  const sizes = new OddSizes();
  const pages = [{ color: true, size: sizes.classOf(...toPoints(banner)) }];
  const facts = packFacts({ pages, ...sizes.facts, copiesInside: 1, engine: "" });
  const costBy = (by: "area" | "length"): number =>
    quoteDocument(facts, plainTicket, { ...base, largeFormat: { ...largeFormat, by } }).total;
  assert.deepEqual([costBy("area"), costBy("length")], [340_000, 400_000]);
});

test("every size that can have a price has a name", () => {
  assert.deepEqual(pricedSizes.toSorted(), [...Object.keys(paperNames), "large", "other"].toSorted());
});

test("a page that holds another never costs less", async () => {
  const side = fc.integer({ min: 100, max: 1500 });
  const lists = fc.constantFrom({}, { a3: 2000 }, { a3: 2000, a0: 16_000 }, { a3: 2000, a2: 4000, a1: 8000 });
  await fc.assert(
    fc.property(
      side,
      side,
      fc.integer({ min: 30, max: 500 }),
      lists,
      (width, length, more, sizes) =>
        costOf({ ...base, sizes }, [width + more, length + more]) >=
        costOf({ ...base, sizes }, [width, length]),
    ),
  );
});

test("each of several odd sizes costs its own area, in a range of pages, a stopped print and an offer too", () => {
  const facts = documentOf(banner, [210, 297], [500, 1000], [600, 3000]);
  assert.deepEqual(
    quoteDocument(facts, plainTicket, byArea).lines.map(({ amount }) => amount),
    [170_000, 1000, 50_000, 180_000],
  );
  assert.equal(quoteDocument(facts, { ...plainTicket, pageRanges: [[3, 3]] }, byArea).total, 50_000);
  assert.equal(quoteFirstImpressions(facts, plainTicket, byArea, 3).total, 221_000);
  assert.equal(quoteCheapestImpressions(facts, plainTicket, byArea, 2).total, 51_000);
  assert.equal(
    chooseOfferedSides(toPrintSequence(facts, plainTicket, byArea), { pages: 3, amount: 999_000 }).use.amount,
    221_000,
  );
});

test("offered pages cover no poster that costs more than A3", () => {
  const facts = documentOf(banner, [841, 1189], [297, 420], [210, 297]);
  const offeredAt = (prices: UserPrices): readonly number[] => {
    const { use } = chooseOfferedSides(toPrintSequence(facts, plainTicket, prices), { pages: 50 });
    return [use.pages, use.amount];
  };
  assert.deepEqual(offeredAt(byArea), [2, 3000]);
  assert.deepEqual(offeredAt(base), [3, 5000], "without a price of its own, A0 costs as A3");
});

test("a banner behind a card and its blank back is not charged as a second card", () => {
  const card = [100, 120] as const;
  const twoSided = { ...plainTicket, sides: "two-sided-long-edge" } as const;
  const costWith = (blankBackEvery: number, ...pages: readonly Millimetres[]): number =>
    quoteDocument({ ...documentOf(...pages), driver: { blankBackEvery } }, twoSided, byArea).total;
  assert.equal(costWith(2, card, card, banner, card), 173_000);
  assert.equal(costWith(4, card, card, banner, card, card, card, banner, card), 2 * 172_000);
});

test("a hundred different sizes are grouped, at little more than their area", () => {
  const sizes = Array.from({ length: 100 }, (_, n): Millimetres => [800, 2000 + 10 * n]);
  const excess = costOf(byArea, ...sizes) / (100 * costOf(byArea, [800, 2495]));
  assert.ok(excess >= 1 && excess < 1.01, String(excess));
});

test("a change made in the meantime reaches the scheduled prices that were not to change", () => {
  const scheduled = {
    ...base,
    from: 1,
    sizes: { a0: 1000 },
    largeFormat: { ...largeFormat, mono: money(7) },
  };
  const rebased = rebaseScheduledPrices(
    byArea,
    { ...base, largeFormat: { ...largeFormat, color: money(9) } },
    scheduled,
  );
  assert.deepEqual([rebased.sizes, rebased.largeFormat], [{ a0: 1000 }, { by: "area", mono: 7, color: 9 }]);
  assert.equal(rebaseScheduledPrices(byArea, base, { ...byArea, from: 1 }).largeFormat, undefined);
});

function printerWith(...papers: readonly Attribute[]): Capabilities {
  const groups = [group(tags.printer, [...papers, keyword("document-format-supported", "application/pdf")])];
  return readAnnouncedCapabilities({ version: [2, 0], code: 0, requestId: 1, groups }, 1);
}

function planAt(printer: Capabilities, facts: PackedFacts, ticket = plainTicket): PrintPlan {
  const format = facts.raster ? "image/pwg-raster" : "application/pdf";
  const plan = planPrint(ticket, facts, format, printer, ["ghostscript", "rasters"]);
  assert.ok(!("lacks" in plan), JSON.stringify(plan));
  return plan;
}

/** Returns the attributes that a printer with these papers gets for one page. */
function send(
  papers: Attribute | Attribute[],
  size: Millimetres,
  ticket = plainTicket,
): readonly Attribute[] {
  const printer = printerWith(...[papers].flat());
  return ticketAttributes(planAt(printer, documentOf(size), ticket).printerTicket, printer);
}
const cutTo = (width: number, length: number): readonly Attribute[] => [
  collection("media-col", [
    collection("media-size", [integer("x-dimension", width * 100), integer("y-dimension", length * 100)]),
  ]),
];
const a4 = "iso_a4_210x297mm";

test("a roll is cut to the page, which shrinks only if it is too wide", () => {
  const roll = keyword("media-supported", a4, "roll_min_210x279mm", "roll_max_914x18000mm");
  assert.deepEqual(send(roll, banner), cutTo(850, 2000));
  assert.deepEqual(send(roll, [1189, 841]), cutTo(841, 1189));
  assert.deepEqual(send(roll, [1828, 4000]), cutTo(914, 2000));
  const fixedWidth = collection("media-size-supported", [
    integer("x-dimension", 91_400),
    range("y-dimension", 20_000, 2 ** 31 - 1),
  ]);
  assert.deepEqual(send(fixedWidth, banner), cutTo(914, 2000));
});

test("an office printer gets a custom size only when it is asked for", () => {
  const office = keyword("media-supported", a4, "custom_min_3x5in", "custom_max_8.5x14in");
  assert.deepEqual(send(office, [190, 339]), [keyword("media", a4)]);
  assert.deepEqual(
    send(office, [190, 339], { ...plainTicket, media: nameCustomSize([190, 339]) }),
    cutTo(190, 339),
  );
});

test("a press that names hundreds of papers with their types gets its own name for plain A3", () => {
  const media = "iso_a3_297x420mm";
  const typed = Array.from({ length: 600 }, (_, n) => `${a4}-type-${n}`);
  const press = keyword("media-supported", `${media}-envelope`, ...typed, `${media}-auto`);
  assert.deepEqual(send(press, [297, 420], { ...plainTicket, media }), [keyword("media", `${media}-auto`)]);
});

test("an office printer for which CUPS states a width of 35 metres is no plotter", () => {
  const office = keyword("media-supported", a4, "custom_min_0.5x0.5in", "custom_max_35277.78x35277.78mm");
  for (const size of [banner, [297, 420], [190, 339]] as const)
    assert.deepEqual(send(office, size), [keyword("media", a4)]);
});

const plotter = keyword(
  "media-supported",
  a4,
  "na_arch-d_24x36in",
  "iso_a0_841x1189mm",
  "roll_min_210x279mm",
  "roll_max_914x18000mm",
);

test("a plotter gets nothing wider than the widest roll that is loaded", () => {
  const loaded = [plotter, keyword("media-ready", "roll_current_420x0mm", "roll_current_609x0mm")];
  assert.deepEqual(send(loaded, banner), cutTo(609, 1433));
  assert.deepEqual(send(loaded, [841, 1189]), cutTo(609, 861));
  assert.deepEqual(send(loaded, [610, 914]), [keyword("media", "na_arch-d_24x36in")]);
  const named = { ...plainTicket, media: nameCustomSize(banner) };
  assert.deepEqual(planPrint(named, documentOf(banner), "application/pdf", printerWith(...loaded)), {
    lacks: ["media"],
  });
});

test("a plotter that accepts a size for each page gets the paper of each page", () => {
  const printer = printerWith(plotter, keyword("overrides-supported", "pages", "media-col"));
  const facts = documentOf([210, 297], banner, banner);
  const sentFor = (ticket: Ticket): readonly Attribute[] =>
    ticketAttributes(planAt(printer, facts, ticket).printerTicket, printer);
  const papersUpTo = (last: number): readonly Attribute[] => [
    collection(
      "overrides",
      [range("pages", 1, 1), ...cutTo(210, 297)],
      [range("pages", 2, last), ...cutTo(850, 2000)],
    ),
  ];
  assert.deepEqual(sentFor(plainTicket), papersUpTo(3));
  assert.deepEqual(
    sentFor({
      ...plainTicket,
      pageRanges: [
        [1, 1],
        [3, 3],
      ],
    }),
    papersUpTo(2),
  );
});

test("a page that is too wide for the roll is drawn sideways, also from a client's raster", () => {
  const printer = { ...printerWith(plotter), formats: ["image/pwg-raster"] };
  const wide = [1000, 500] as const;
  const raster = {
    dpi: 300,
    types: ["sgray_8"],
    sides: "one-sided",
    copies: 1,
    landscapeWidth: 2835,
  } as const;
  for (const source of [{}, { raster }]) {
    assert.equal(planAt(printer, { ...documentOf(banner, wide), ...source }).making?.maxWidth, 2600);
    const named = { ...plainTicket, media: nameCustomSize(wide) };
    assert.deepEqual(
      planAt(printer, { ...documentOf(wide), ...source }, named).making?.sheet,
      toPoints([500, 1000]),
    );
  }
});
