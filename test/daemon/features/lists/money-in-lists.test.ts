// Tests that balances, budgets and prices in an imported spreadsheet are either read exactly or refused with
// a message that names the spreadsheet row.
import assert from "node:assert/strict";
import { test } from "node:test";
import writeXlsxFile from "write-excel-file/node";
import { finishAtOnce } from "#domain/long-work.ts";
import { parseAccountList } from "#features/lists/accounts/shared-accounts.ts";
import { parseUserList } from "#features/lists/reading/columns.ts";
import type { ImportField } from "#features/lists/reading/import-fields.ts";
import { planImport } from "#features/lists/user-import-plan.ts";
import { parsePriceList } from "#features/printers/price-list-import.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import type { RefusedCell } from "#runtime/sheets/table.ts";
import { findUnusedColumns } from "#runtime/sheets/unused.ts";
import { readSheetRows } from "#test/fixtures/sheet-rows.ts";

async function rowsOf(file: string | Uint8Array): Promise<readonly SheetRow[]> {
  const rows = await readSheetRows(Buffer.from(file));
  return typeof rows === "string" ? assert.fail(rows) : rows;
}

const nobody = { byLogin: () => undefined, byCard: () => undefined, byCode: () => undefined };
const reasons = (refused: readonly RefusedCell<string>[]): string[] =>
  refused.map(({ row, why }) => `${row} ${why}`);

async function people(
  file: string | Uint8Array,
  choices: { from?: string; fields?: (ImportField | undefined)[] } = {},
) {
  const list = parseUserList(await rowsOf(file), { currency: "EUR", ...choices });
  const { added, refused } = await planImport(list, nobody, "EUR");
  const credits = Object.fromEntries(added.map(({ login, credit = 0 }) => [login, credit / 10_000]));
  return {
    added,
    credits,
    refused: reasons(refused),
    ignored: findUnusedColumns(list).map(({ name }) => name),
  };
}

test("PaperCut's user export is read by column order, whatever its cells look like", async () => {
  const first = [
    "ann",
    "10",
    "Y",
    "Ann Lee",
    "ann@school.example",
    "Service",
    "B12",
    "51234",
    "123456",
    "User",
    "77001",
    "",
    "alee",
    "/home/ann",
  ];
  const file = `${first.join("\t")}\r\nbob\t-2.5\tN\r\ncy\tlots\tY\r\n`;
  for (const from of ["papercut", "list"]) {
    const { added, credits, refused } = await people(file, { from });
    assert.deepEqual([credits, refused], [{ ann: 10, bob: -2.5 }, ["3 bad-credit"]]);
    const { department, cards, pin, logins, homeFolder } = added[0] ?? assert.fail();
    assert.deepEqual(
      [department, cards, pin, logins, homeFolder],
      ["Service", ["51234", "77001"], "123456", ["alee"], "/home/ann"],
    );
  }
  const internal = await people("ann\t7890\t4\tY\tAnn Lee\n", { from: "papercut" });
  assert.deepEqual(
    [internal.credits, internal.ignored],
    [{ ann: 4 }, ["2"]],
    "the password of an internal user is no balance",
  );
});

test("an unidentified numeric column is neither imported as money nor silently dropped", async () => {
  assert.deepEqual((await people("ann\t51234\nbob\t51235")).refused, [
    "1 unclear-column",
    "2 unclear-column",
  ]);
  assert.deepEqual((await people("ann;Ann Lee;4,50\nbob;Bob Lee;")).refused, ["1 unclear-column"]);
  assert.deepEqual((await people("ann;Ann Lee;4,50", { fields: ["login", "name", "credit"] })).credits, {
    ann: 4.5,
  });
  assert.deepEqual((await people("ann;Ann Lee;4,50", { fields: ["login", "name"] })).ignored, ["3"]);
  for (const head of ["Solde (centimes)", "Balance (USD)", "Balance ($)", "Solde au 30/06"])
    assert.deepEqual((await people(`login;${head}\nann;450`)).refused, ["2 unclear-column"], head);
  for (const head of ["Solde (€)", "Solde en euros", "Balance EUR", "Credit Balance"])
    assert.deepEqual((await people(`login;${head}\nann;500.00`)).credits, { ann: 500 }, head);
});

test("the import refuses total rows, shifted cells, foreign currencies and ambiguous values", async () => {
  const { credits, refused } = await people(
    [
      "login,name,balance,credit,restricted",
      'ann,,"1 234,50 €",,Unrestricted',
      "bob,,12,,Y,50",
      "cy,,5,7,Y",
      "dan,,5.00 USD,,Y",
      "eve,,$5,,Y",
      "flo,,1,,maybe",
      "sum,Wing Sum,2,2,oui",
      "Total,,1261.50,,",
      "TOTAL GÉNÉRAL :,7 people,1261.50,,",
    ].join("\n"),
  );
  assert.deepEqual(credits, { ann: 1234.5, sum: 2 });
  assert.deepEqual(refused, [
    "3 extra-cells",
    "4 two-values",
    "5 bad-credit",
    "6 bad-credit",
    "7 bad-answer",
    "9 total",
    "10 total",
  ]);
});

test("the import accepts debts in accounting notation and mixed line endings", async () => {
  assert.deepEqual((await people("login;solde\r\nann;(2,25 €)\nbob;2.25-\rcy;-2,25\r\n")).credits, {
    ann: -2.25,
    bob: -2.25,
    cy: -2.25,
  });
});

test("an Excel import reads a balance computed as 0.1 + 0.2 as 0.30, and a VAT cell of 0.2 as 20 %", async () => {
  const sheet = (rows: (string | number)[][]) =>
    writeXlsxFile(rows.map((row) => row.map((value) => ({ value })))).toBuffer();
  const balances = await sheet([
    ["login", "solde"],
    ["ann", 0.1 + 0.2],
  ]);
  assert.deepEqual((await people(balances)).credits, { ann: 0.3 });
  const prices = await sheet([
    ["Tarif", "N&B", "TVA"],
    ["a", 0.05, 0.2],
    ["b", 0.05, 5.5],
  ]);
  assert.deepEqual(
    parsePriceList(await rowsOf(prices), "EUR").prices.map(({ vat }) => vat),
    [200, 55],
  );
});

test("if a price in an imported file is unreadable, the import never takes one from another column", async () => {
  const lines = [
    "Tarif;N&B (€);Couleur;A3;Feuille;TVA",
    "a;0,05;0,25 ct;;;",
    "b;n/a;0,25;;;",
    "c;;0,25;;;",
    "d;0;0,25;0,10;;",
    "e;0,05;;;-1;",
  ];
  const { prices, refused } = parsePriceList(
    await rowsOf([...lines, "f;0,05;;;;normal", "Total;1;2;;;", "g;0,05;;;;"].join("\n")),
    "EUR",
  );
  assert.deepEqual(prices, [
    { row: 5, name: "d", mono: 0, color: 2500, tariff: { "a3.mono": 1000 } },
    { row: 9, name: "g", mono: 500, color: 500 },
  ]);
  assert.deepEqual(reasons(refused), [
    "2 no-price",
    "3 no-price",
    "4 no-mono",
    "6 no-price",
    "7 bad-vat",
    "8 total",
  ]);
  assert.deepEqual(
    reasons(parsePriceList(await rowsOf("Tarif;N&B;Page en couleur\na;0,05;0,25"), "EUR").refused),
    ["2 unclear-column"],
  );
  assert.equal(
    parsePriceList(await rowsOf("a;0,05\nb;0,06"), "EUR", ["name", "mono"]).prices.length,
    2,
    "a first row with a price is no head",
  );
});

test("the import does not mistake a total for an account, or a balance for a sub-account", async () => {
  const headed = finishAtOnce(
    parseAccountList(
      await rowsOf("Compte;Solde;Limité\nPhysique;120;oui\nChimie;5;peut-être\nTotal;125;"),
      "EUR",
    ),
  );
  assert.deepEqual([headed.accounts.length, reasons(headed.refused)], [1, ["3 bad-answer", "4 total"]]);
  assert.deepEqual(reasons(finishAtOnce(parseAccountList(await rowsOf("Physique;120,00"), "EUR")).refused), [
    "1 unclear-column",
  ]);
});
