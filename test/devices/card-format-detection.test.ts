// Tests learning a reader's card number format from one card whose number the site already knows.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type CardForm, findCardForms } from "#devices/card-format-detection.ts";
import { parseCardNumber } from "#devices/card-number.ts";

const rules = {
  prefix: "",
  suffix: "",
  cutStart: 0,
  cutEnd: 0,
  least: 4,
  most: 64,
  magnetic: true,
  reverse: false,
  dropParity: false,
};
const learnForm = (text: string, known: string): CardForm | undefined =>
  findCardForms(text, (number) => number === known)[0];

/** The card 04A1B2C3 as different readers send it, and as sites store it. */
const cases: readonly [what: string, text: string, known: string][] = [
  ["an unchanged number", "04A1B2C3", "04A1B2C3"],
  ["last byte first", "C3B2A104", "04A1B2C3"],
  ["decimal", "0077705923", "04A1B2C3"],
  ["decimal, last byte first", "3283263748", "04A1B2C3"],
  ["a card registered in decimal", "04A1B2C3", "77705923"],
  ["a card registered as ten decimal digits", "04A1B2C3", "0077705923"],
  ["a prefix of the reader", "ID04A1B2C3", "04A1B2C3"],
  ["a check digit at the end", "04A1B2C37", "04A1B2C3"],
  ["sentinels of a track", ";0077705923?", "0077705923"],
  ["facility and number", "161,45763", "10597059"],
  ["a card registered by facility code and number", "04A1B2C3", "16145763"],
  ["26 bits with parity", "1436587", "A1B2C3"],
];

for (const [what, text, known] of cases)
  test(`the reader's format is detected for ${what}: ${text} is card ${known}`, () => {
    const form = learnForm(text, known);
    assert.ok(form, "no usual form fits");
    assert.deepEqual(parseCardNumber(text, { ...rules, written: "hex", ...form }), { number: known });
  });

test("a reader's number format, deduced from one card's printed number, decodes another card correctly", () => {
  const form = learnForm("C3B2A104", "77705923");
  assert.deepEqual(parseCardNumber("78563412", { ...rules, written: "hex", ...form }), {
    number: "305419896",
  });
});

test("a card reader's number format is not detected if the number typed for comparison belongs to a different card", () => {
  assert.deepEqual(
    findCardForms("04A1B2C3", (number) => number === "99887766"),
    [],
  );
});

test("a facility code or card number too large for its bits is rejected", () => {
  assert.deepEqual(parseCardNumber("300,00001", { ...rules, written: "facility" }), {
    dropped: "unreadable",
  });
  assert.deepEqual(parseCardNumber("001,70000", { ...rules, written: "facility", write: "hex" }), {
    dropped: "unreadable",
  });
});
