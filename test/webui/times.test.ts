// Tests that the example next to a price shows what the box would charge.
import assert from "node:assert/strict";
import { test } from "node:test";
import { applyPermille, money } from "../../daemon/domain/money/money.ts";
import { applyFactor, formatFactor, parsePriceFactor } from "../../webui/admin/printers/price-factors.ts";
import { fc } from "../runner/properties.ts";

test("a paper size's price factor is parsed with a decimal comma or point, and shown with the language's decimal sign", () => {
  assert.deepEqual(
    ["2", "0,5", "1.414", "0", "-1", "0,0001", "many"].map((text) => parsePriceFactor(text)),
    [2000, 500, 1414, ...Array(4).fill(undefined)],
  );
  assert.equal(parsePriceFactor("0", true), 0);
  assert.deepEqual(
    [formatFactor("fr", 1414), formatFactor("en", 1414), formatFactor("fr", 2000)],
    ["1,414", "1.414", "2"],
  );
});

test("the console's price preview for a paper size rounds to the same amount as the server's pricing", () => {
  // Amounts go up to a million currency units, because multiplying that by the largest factor tested, 100,
  // reaches the box's limit.
  fc.assert(
    fc.property(
      fc.integer({ min: 0, max: 1e10 }),
      fc.integer({ min: 1, max: 100_000 }),
      (amount, permille) => {
        assert.equal(applyFactor(amount, permille), applyPermille(money(amount), permille));
      },
    ),
  );
});
