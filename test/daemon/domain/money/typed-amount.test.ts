// Tests amounts as people type them, paste them from a spreadsheet or copy them from a page.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { readTypedAmount } from "#domain/money/typed-amount.ts";
import { fc } from "#test/runner/properties.ts";
import { disambiguateAmount, formatAmount, formatMoney, readAmount } from "#words/format.ts";

test("a typed amount is accepted with a decimal point or comma, thousands separators and a currency sign on either side", () => {
  const ways: readonly (readonly [number, readonly string[]])[] = [
    [
      50_000,
      ["5", "5.00", "5,00", " 5 ", "5 €", "€5", "5,00\u00a0€", "5 EUR", "EUR 5.00", "€ 5", "5,0", "\uff15"],
    ],
    [-5_000, ["-0.50", "-0,5", "\u22120,50 €", "-€0.50", "€-0.50", "\u2013 0,50"]],
    [
      12_345_000,
      [
        "1234.5",
        "1234,50",
        "1 234,50",
        "1\u00a0234,50 €",
        "1\u202f234,50",
        "1,234.50",
        "1.234,50",
        "1'234.50",
        "1\u2019234.50",
      ],
    ],
    [10_000_000_000, ["1000000", "1,000,000", "1.000.000", "1 000 000", "1,000,000.00"]],
    [1_250, ["0.125", "0,125", ".125"]],
    [12_345_670, ["1234.567", "1 234,567"]],
  ];
  for (const [amount, texts] of ways)
    for (const text of texts) assert.deepEqual(readTypedAmount(text), { amount }, text);
});

test("an amount that could mean 1 or 1000 is refused, with both spellings suggested", () => {
  for (const text of ["1,000", "1.000", "1,000 €"]) {
    assert.deepEqual(readTypedAmount(text), { either: [10_000, 10_000_000] }, text);
    assert.deepEqual(disambiguateAmount("en", text), { one: "1.00", other: "1000" });
    assert.deepEqual(disambiguateAmount("fr", text), { one: "1,00", other: "1000" });
  }
  assert.deepEqual(readTypedAmount("-12,345"), { either: [-123_450, -123_450_000] });
  assert.deepEqual(disambiguateAmount("en", "12,345"), { one: "12.3450", other: "12345" });
  assert.equal(disambiguateAmount("en", "5"), undefined);
});

test("text that is not an amount is rejected", () => {
  for (const text of [
    "",
    "-",
    "€",
    "five",
    "5,",
    "1e3",
    "1,00000",
    "12 34",
    "1,00,000",
    "1.000,000.00",
    "5 ABC",
    "5-",
    "--5",
    "1,234 567",
    "½",
  ])
    assert.equal(readTypedAmount(text), undefined, text);
});

test("a formatted amount parses back to the same value", async () => {
  const amounts = fc.integer({ min: -9_999_999_999_999, max: 9_999_999_999_999 }).map(money);
  await fc.assert(
    fc.property(amounts, fc.constantFrom("en", "fr"), (amount, language) => {
      assert.equal(readAmount(formatAmount(language, amount)), amount);
      const written = formatMoney(language, amount, "EUR");
      const either = disambiguateAmount(language, written);
      assert.equal(either === undefined ? readAmount(written) : amount, amount, written);
    }),
  );
});
