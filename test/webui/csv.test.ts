// Tests CSV exports: a spreadsheet can open them, and executes no formula in them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { toCsv } from "#webui/shared/tables/csv.ts";

test("CSV exports use each language's separator and decimal sign, and RFC 4180 line endings", () => {
  assert.equal(
    toCsv("fr", [
      ["Nom", "Crédit"],
      ["Zoé", 1234.5],
    ]),
    "\uFEFFNom;Crédit\r\nZoé;1234,5\r\n",
  );
  assert.equal(toCsv("en", [["Zoé, the one", -0.05]]), '\uFEFF"Zoé, the one",-0.05\r\n');
});

test("CSV exports escape formulas, but keep negative amounts as numbers", () => {
  for (const begins of ["=", "+", "-", "@", "\t"])
    assert.ok(toCsv("fr", [[`${begins}1+1`]]).startsWith(`\uFEFF'${begins}1+1`));
  assert.equal(toCsv("fr", [["\r=1"]]), '\uFEFF"\'\r=1"\r\n');
  assert.equal(toCsv("fr", [[-2]]), "\uFEFF-2\r\n");
});

test("CSV exports keep quotes, separators and line breaks inside their field", () => {
  assert.equal(toCsv("en", [['say "hi"', "a\nb", "a;b"]]), '\uFEFF"say ""hi""","a\nb","a;b"\r\n');
});
