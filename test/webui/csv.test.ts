// Tests CSV exports: a spreadsheet can open them, and executes no formula in them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { toCsv } from "../../webui/shared/csv.ts";

test("each language has its separator and its decimal sign, and lines end as RFC 4180 says", () => {
  assert.equal(
    toCsv("fr", [
      ["Nom", "Crédit"],
      ["Zoé", 1234.5],
    ]),
    "\uFEFFNom;Crédit\r\nZoé;1234,5\r\n",
  );
  assert.equal(toCsv("en", [["Zoé, the one", -0.05]]), '\uFEFF"Zoé, the one",-0.05\r\n');
});

test("what would be a formula is text, however it begins; an amount below nothing stays a number", () => {
  for (const begins of ["=", "+", "-", "@", "\t"])
    assert.ok(toCsv("fr", [[`${begins}1+1`]]).startsWith(`\uFEFF'${begins}1+1`));
  assert.equal(toCsv("fr", [["\r=1"]]), '\uFEFF"\'\r=1"\r\n');
  assert.equal(toCsv("fr", [[-2]]), "\uFEFF-2\r\n");
});

test("quotes, separators and line ends stay inside their field", () => {
  assert.equal(toCsv("en", [['say "hi"', "a\nb", "a;b"]]), '\uFEFF"say ""hi""","a\nb","a;b"\r\n');
});
