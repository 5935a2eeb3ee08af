// Tests lists of prices as other products and spreadsheets save them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { parsePriceList, withStaleRemoved } from "#features/printers/price-list-import.ts";
import { readSheetRows } from "#test/fixtures/sheet-rows.ts";

const read = async (text: string) => {
  const rows = await readSheetRows(Buffer.from(text));
  assert.ok(typeof rows !== "string", String(rows));
  return parsePriceList(rows, "EUR");
};

test("each row of a price list becomes a price profile, with the A3 factor derived from its price", async () => {
  const { prices, refused } = await read(
    [
      "Tarifs 2026",
      "Imprimante;A4 N&B;A4 couleur;A3 N&B;A3 couleur;TVA",
      "Copieur du hall;0,05;0,25 €;0,10;0,50;20 %",
      "Salle;0,05;0,25;0,10;0,30;",
      "copieur du HALL;1;1;;;",
      ";1;1;;;",
      "CDI;gratuit;;;;",
    ].join("\n"),
  );
  assert.deepEqual(prices, [
    { row: 3, name: "copieur-du-hall", mono: 500, color: 2500, a3: 2000, vat: 200 },
    { row: 4, name: "salle", mono: 500, color: 2500, a3: 2000, tariff: { "a3.color": 3000 } },
  ]);
  assert.deepEqual(
    refused.map(({ row, why }) => [row, why]),
    [
      [5, "name-twice"],
      [6, "unnamed"],
      [7, "no-price"],
    ],
  );
});

test("PaperCut's printer list is imported with a single page price", async () => {
  const { prices } = await read("Printer Name\tCost per page\nlibrary\t0.08");
  assert.deepEqual(prices, [{ row: 2, name: "library", mono: 800, color: 800 }]);
});

test("a list prices posters by size, area or length, and a row that cannot be used is refused", () => {
  const lines = [
    "Name;Mono;A0;m²;m² colour;Per metre",
    "wide;0.10;1.60;4;12;",
    "both;0.10;;4;;3",
    "dear;0.10;20;;;",
    "unoffered;0.10;0;;;",
  ];
  const { prices, refused } = parsePriceList(
    lines.map((line, n) => ({ row: n + 1, cells: line.split(";") })),
    "EUR",
  );
  assert.deepEqual(
    prices.map(({ sizes, largeFormat, tariff }) => [sizes, largeFormat, tariff]),
    [
      [{ a0: 16_000 }, { by: "area", mono: 40_000, color: 120_000 }, undefined],
      [undefined, undefined, { "a0.mono": 200_000, "a0.color": 200_000 }],
    ],
  );
  assert.deepEqual(
    refused.map(({ why }) => why),
    ["two-measures", "no-price"],
  );
});

test("two-sided prices are taken for a side or for a sheet, and a row that mixes the two is refused", async () => {
  const { prices, refused } = await read(
    [
      "Tarif;A4 N&B recto;A4 couleur recto;A4 N&B recto-verso;A4 couleur R/V;A3 noir;A3 colour duplex",
      "face;0,05;0,30;0,04;0,28;0,10;0,55",
      "feuille;0,05;0,30;0,08;0,56;0,10;1,10",
      "mêlé;0,05;0,30;0,04;0,56;0,10;",
      "tiers;0,03;0,30;;;0,07;",
    ].join("\n"),
  );
  const twoSided = { "a4.mono.duplex": 400, "a4.color.duplex": 2800, "a3.color.duplex": 5500 };
  assert.deepEqual(
    prices.map(({ tariff }) => tariff),
    [twoSided, twoSided, { "a3.mono": 700 }],
  );
  assert.deepEqual(refused, [{ row: 4, why: "unclear-duplex", what: "mêlé" }]);
});

test("a new A4 price removes the stored two-sided one, and the same price keeps it", () => {
  const listed = { name: "hall", mono: money(500), color: money(2500) };
  const stored = { ...listed, sizes: {}, tariff: { "a4.mono.duplex": money(400) } };
  assert.deepEqual(withStaleRemoved(listed, stored), {});
  assert.deepEqual(withStaleRemoved({ ...listed, mono: money(900) }, stored), {
    tariff: { "a4.mono.duplex": null },
  });
});
