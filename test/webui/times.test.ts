// Tests how the console reads and shows price factors.
import assert from "node:assert/strict";
import { test } from "node:test";
import { formatFactor, parsePriceFactor } from "#webui/admin/printers/prices/price-factors.ts";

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
