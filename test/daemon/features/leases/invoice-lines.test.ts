// Tests which figures are taken from invoices of several layouts, and that the rest is named.
import assert from "node:assert/strict";
import { test } from "node:test";
import { draftInvoice } from "#features/leases/invoice-draft.ts";
import { scanInvoice, splitSheetRow, splitTextLine } from "#features/leases/invoice-lines.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { invoiceFigures } from "./lease-fixture.ts";

/** Lines with semicolons are a spreadsheet's rows, and others the text of a PDF. */
async function read(...texts: string[]) {
  const numbers = ["W512K700123"];
  const lines = texts.map((text) =>
    text.includes(";") ? splitSheetRow(text.split(";")) : splitTextLine(text),
  );
  const { invoice, problems } = draftInvoice(
    await finishInTurns(scanInvoice(lines, numbers)),
    { numbers, names: ["hall"], currency: "EUR" },
    "en",
  );
  return { invoice, problems: problems.join("\n") };
}

const layouts = {
  "a row for each device": [
    "N° facture;N° de série;Date début;Date fin;Ancien index NB;Nouvel index NB;Ancien index couleur;Nouvel index couleur;Total HT",
    "F-2025-0412;E174M510456;01/12/2024;28/02/2025;10;20;30;40;1,00",
    "F-2025-0412;W512K700123;01/01/2025;31/03/2025;385806;412806;34702;38912;266,04",
  ],
  "two header rows": [
    "Facture;Matricule;Période;Noir;;Couleur;",
    ";;;Ancien;Nouveau;Ancien;Nouveau",
    "F-2025-0412;W512K700123;01/01/25 - 31/03/25;385806;412806;34702;38912",
  ],
  "a row for each meter": [
    "Invoice No;Serial Number;Meter;Start;End;Previous Reading;Current Reading;Billable",
    "F-2025-0412;W512K700123;Mono;2025-01-01;2025-03-31;385,806;412,806;0",
    "F-2025-0412;;Colour;2025-01-01;2025-03-31;34,702;38,912;210",
  ],
  "a block for each device": [
    "Invoice No: F-2025-0412",
    "Contract base rate charge for the 4/1/2025 to 6/30/2025 billing period        $450.00",
    "Contract overage charge for the 1/1/2025 to 3/31/2025 overage period           $8.09",
    "Number      Serial Number      Location",
    "7731        W512K700123        Hall",
    "Meter Type    Begin Meter    End Meter     Total    Covered   Billable      Rate",
    "B\\W               385,806      412,806    27,000     30,000          0   0.00385",
    "Color              34,702       38,912     4,210      4,000        210   0.03850",
    "Number      Serial Number      Location",
    "7732        E174M510456        Office",
    "Meter Type    Begin Meter    End Meter     Total    Covered   Billable      Rate",
    "B\\W                 1,000        2,000     1,000     30,000          0   0.00385",
  ],
  "headers that wrap": [
    "Facture F-2025-0412 du 01/01/2025 au 31/03/2025",
    "                  Ancien     Nouveau",
    "Désignation                             Qté",
    "                 compteur    compteur",
    "Pages N&B A4      385 806     412 806     0",
    "Pages couleur A4   34 702      38 912   210",
  ],
  "labels in the line": [
    "FACTURE N° F-2025-0412",
    "Consommations du 1er janvier 2025 au 31 mars 2025",
    "Compteur noir   Ancien relevé : 385 806   Nouveau relevé : 412 806",
    "Compteur couleur   Ancien relevé : 34 702   Nouveau relevé : 38 912",
  ],
  "unknown headers": [
    "Facture F-2025-0412",
    "           Relevé 1                 Relevé 2                 Écart",
    "Noir       01/01/2025   385 806     31/03/2025   412 806    27 000    0,00385",
    "Couleur    01/01/2025    34 702     31/03/2025    38 912     4 210    0,0385",
  ],
};

for (const [name, lines] of Object.entries(layouts))
  test(`an invoice with ${name} is read`, async () =>
    assert.deepEqual((await read(...lines)).invoice, invoiceFigures));

test("reading a lease invoice's table skips and reports lines that are not clearly a full page count, such as A3 copies", async () => {
  for (const line of [
    "Copieur couleur C450;2",
    "Toner couleur 5000 pages;3",
    "Copies couleur supplémentaires;210",
    "Copies couleur A3;340",
    "Copies couleur;-340",
    "Copies couleur;42l0",
    "Copies couleur;néant",
    "Copies couleur;210,000",
    "Copies noir et couleur;900",
    "Compteur 122;4210",
  ]) {
    const { invoice, problems } = await read("Désignation;Qté", line, "Copies N&B;27 000");
    assert.deepEqual(invoice, { black: { clicks: 27_000 } }, line);
    assert.ok(problems.includes(line.replace(";", " · ")), problems);
  }
});

test("the lease invoice reader leaves a figure empty if it is ambiguous", async () => {
  const head = "Désignation;Qté";
  for (const [lines, expected] of [
    [[head, "Copies couleur;100", "Impressions couleur;200"], /several lines/],
    [["Matricule E174M510456", head, "Couleur;100"], /is for E174M510456/],
    [
      [head, "Couleur;100", "Matricule W512K700123", "Couleur;200", "Matricule E174M510456"],
      /which figures belong/,
    ],
    [[";Noir;Couleur", "Nouvel index;412806;38912"], /not taken/],
    [["From 01/02/2025 to 01/05/2025"], /period isn't clear/],
    [["Compteur;Ancien index;Nouvel index", "Couleur;38912;120"], /not taken/],
  ] as const) {
    const { invoice, problems } = await read(...lines);
    assert.deepEqual(invoice, {});
    assert.match(problems, expected);
  }
});

test("the lease invoice reader skips lines for scans, supplies or partial counts, also when colour has its own column", async () => {
  for (const lines of [
    ["Désignation;Type;Qté", "Forfait;Couleur;9000"],
    ["Désignation;Type;Qté", "Pages supplémentaires;Couleur;210"],
    ["Désignation;Type;Qté", "Toner;Noir;2"],
    ["Désignation;Type;Ancien index;Nouvel index", "Scans;Couleur;100;9100"],
    [";Noir;Couleur", "Numérisations;800;9000"],
  ]) {
    const { invoice, problems } = await read(...lines);
    assert.deepEqual(invoice, {}, lines[1]);
    assert.match(problems, /Line not taken/);
  }
  const { invoice } = await read("Désignation;Type;Qté", "Copies;Couleur;4210");
  assert.deepEqual(invoice, { color: { clicks: 4_210 } });
});

test("an invoice price is used only if it excludes VAT, is in the lease's currency and fits the line total", async () => {
  for (const [heads, cells, price, problem] of [
    ["P.U. H.T.;Montant HT", "0,0385 €;162,09 €", 385_000, /^No period/],
    ["Prix / 1000", "38,50", 385_000, /^No period/],
    ["Prix;Montant", "38,50;162,09", 385_000, /^No period/],
    ["Prix", "38,50", undefined, /doesn't confirm/],
    ["Prix;Montant", "0,04;162,09", undefined, /doesn't confirm/],
    ["Prix TTC", "0,0462", undefined, /Prix TTC/],
    ["Prix CHF", "0,0385", undefined, /uses CHF/],
  ] as const) {
    const { invoice, problems } = await read(`Désignation;Qté;${heads}`, `Copies couleur;4210;${cells}`);
    assert.deepEqual([heads, invoice.color, invoice.colorPerThousand], [heads, { clicks: 4_210 }, price]);
    assert.match(problems, problem);
  }
});

test("the invoice reader finds the rent, flags fees and takes nothing from a credit note", async () => {
  const lines = [
    "Désignation;Montant HT",
    "Loyer trimestriel;1 450,00",
    "Assurance location;12,00",
    "Total HT;1 462,00",
  ];
  const { invoice, problems } = await read(...lines);
  assert.deepEqual(invoice, { rent: 14_500_000 });
  assert.match(problems, /not taken: “Assurance location · 12,00”$/);
  assert.deepEqual((await read("AVOIR N° A-17", ...lines)).invoice, {});
  const fleet = await read(
    "Matricule;Copies couleur;Prix couleur;Loyer HT",
    "E174M510456;9;0,05;90",
    "W512K700123;4210;0,0385;450",
  );
  assert.deepEqual(fleet.invoice, { color: { clicks: 4_210 }, colorPerThousand: 385_000, rent: 4_500_000 });
});

test("an invoice's discount or fee is flagged however its amount is written", async () => {
  for (const amount of ["-5,00", "5,00-", "(5.00)", "1,250"])
    assert.match(
      (await read("Désignation;Montant HT", `Divers;${amount}`)).problems,
      /not taken: “Divers/,
      amount,
    );
});
