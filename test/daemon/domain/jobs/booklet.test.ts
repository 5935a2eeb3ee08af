// Tests booklet imposition: the folded sheets read in page order, and the side count matches the print.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  asBooklet,
  bookletOrder,
  impressionsInCopy,
  impressionsOfCopy,
  isBooklet,
  type PackedFacts,
  plainTicket,
  withPagesOnSide,
} from "#domain/jobs/document.ts";

const facts = (pages: string): PackedFacts => ({ pages, copiesInside: 1, engine: "any" });

/**
 * Returns the pages in the order in which one reads the folded booklet. First, going from the outermost sheet
 * inwards, come the right half of each sheet's front and the left half of its back. Then, going outwards
 * again, come the other two halves of each sheet.
 */
function readFolded(order: readonly number[]): number[] {
  const inwards: number[] = [];
  const outwards: number[] = [];
  for (let at = 0; at < order.length; at += 4) {
    const [frontLeft = 0, frontRight = 0, backLeft = 0, backRight = 0] = order.slice(at, at + 4);
    inwards.push(frontRight, backLeft);
    outwards.unshift(backRight, frontLeft);
  }
  return [...inwards, ...outwards].filter((page) => page > 0);
}

test("a booklet's pages are arranged to read in order once folded, and it is charged by its printed sides", () => {
  assert.deepEqual(bookletOrder(8), [8, 1, 2, 7, 6, 3, 4, 5]);
  for (let pages = 1; pages <= 70; pages++) {
    const order = bookletOrder(pages);
    assert.deepEqual(
      readFolded(order),
      Array.from({ length: pages }, (_, i) => i + 1),
    );
    const document = facts("a".repeat(pages));
    assert.equal(impressionsInCopy(document, asBooklet(plainTicket)), order.length / 2);
    assert.equal(impressionsOfCopy(document, asBooklet(plainTicket)).length, order.length / 2);
  }
});

test("a booklet side counts as colour if either of its two pages has colour", () => {
  const sides = impressionsOfCopy(facts("aaaaAaaa"), asBooklet({ ...plainTicket, pageRanges: [[2, 6]] }));
  assert.deepEqual(
    sides.map(({ color }) => color),
    [false, false, false, true],
    "of pages 2 to 6 the fourth is beside the fifth",
  );
});

test("choosing another layout turns booklet printing off", () => {
  const booklet = asBooklet({ ...plainTicket, copies: 3 });
  assert.ok(isBooklet(booklet));
  assert.ok(!isBooklet({ ...booklet, sides: "one-sided" }));
  assert.deepEqual(withPagesOnSide(booklet, 4), {
    ...plainTicket,
    copies: 3,
    numberUp: 4,
    sides: "two-sided-long-edge",
  });
  assert.deepEqual(withPagesOnSide(plainTicket, 2), { ...plainTicket, numberUp: 2 });
});
