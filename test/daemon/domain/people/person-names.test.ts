// Tests how names from lists are split and compared.
import assert from "node:assert/strict";
import { test } from "node:test";
import { namesAnotherPerson, splitName, toComparableName } from "#domain/people/person-names.ts";

test("a comma or capitals mark the surname, whatever order the list uses", () => {
  for (const [whole, first, last] of [
    ["Le Gall , Anne", "Anne", "Le Gall"],
    ["LE GALL Anne Marie", "Anne Marie", "LE GALL"],
    ["Mme Anne Marie ROY", "Anne Marie", "ROY"],
    ["Jean de LA FONTAINE", "Jean", "de LA FONTAINE"],
    ["J. ROY", "J.", "ROY"],
    ["Anne", "Anne", ""],
    ["ROY", "", "ROY"],
  ] as const)
    for (const isSurnameFirst of [true, false])
      assert.deepEqual(splitName(whole, isSurnameFirst), { first, last });
});

test("without such a mark the list's order decides which word is the first name", () => {
  assert.deepEqual(splitName("LE GALL ANNE", true), { first: "ANNE", last: "LE GALL" });
  assert.deepEqual(splitName("Anne Le Gall", false), { first: "Anne", last: "Le Gall" });
});

test("names are compared without case, accents, punctuation or word order", () => {
  assert.equal(toComparableName(" N’DIAYE, Lætitia-Éva "), "eva laetitia ndiaye");
});

test("a name that differs by more than typing may be another person's, however alike it is", () => {
  const isAnother = (name: string, listed: string): boolean =>
    namesAnotherPerson({ login: "lm", name }, splitName(listed, false));
  for (const listed of ["Lucas Martin", "Léa Moreau", "Léane Martin", "Léa-Rose Martin", "L. Martin", "Roux"])
    assert.equal(isAnother("Léa Martin", listed), true, listed);
  for (const listed of ["MARTIN Lea", "Martin, Léa", "léa-martin", "MARTIN", "Léa", "lm", ""])
    assert.equal(isAnother("Léa Martin", listed), false, listed);
  assert.equal(isAnother("Louis Martin", "Louise Martin"), true);
  assert.equal(isAnother("lm", "Paul Roux"), false);
});
