// Tests lists without logins: the exports of other products, the logins that are made, and the forms in which
// people save a list.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type ListChoices, namesPeople, parseUserList } from "#features/lists/reading/columns.ts";
import { identifyRows } from "#features/lists/row-identities.ts";
import { planImport } from "#features/lists/user-import-plan.ts";
import { tokenHash } from "#runtime/crypto/secrets.ts";
import { answerQueries } from "#test/fakes/partial.ts";
import { schoolExports, siecleXml, zipped } from "#test/fixtures/school-exports.ts";
import { readSheetRows } from "#test/fixtures/sheet-rows.ts";
import { workbook } from "#test/fixtures/workbook.ts";
import { say } from "#words/index.ts";

const nobody = { byLogin: () => undefined, byCard: () => undefined, byCode: () => undefined };
const deps = {
  accounting: {
    query: answerQueries({
      "users-after": () => [],
      "user-by-email": () => undefined,
      "user-by-login": () => undefined,
      "is-login-taken": () => false,
    }),
  },
  mac: tokenHash,
  zone: "UTC",
  now: Date.UTC(2026, 8, 1),
};

async function read(file: string | Uint8Array, choices: Partial<ListChoices> = {}) {
  const rows = await readSheetRows(Buffer.from(file));
  const list = parseUserList(typeof rows === "string" ? assert.fail(rows) : rows, {
    currency: "EUR",
    ...choices,
  });
  const { byRow, toCheck } = await identifyRows(list, deps, {});
  const { added, refused } = await planImport(list, nobody, "EUR", byRow);
  const reasons = refused.map(({ row, why }) => `${row} ${why}`);
  return { list, added, toCheck, reasons, logins: added.map(({ login }) => login) };
}

test("user exports of six products are recognised, and former pupils get no account", async () => {
  const files = [
    ...Object.entries(schoolExports).map(([layout, lines]) => [layout, lines.join("\r\n")] as const),
    ["siecle", siecleXml],
    ["siecle", zipped(siecleXml)],
    [
      "ecoledirecte",
      "Num Badge;Identifiant Elève;Nom;Prénom;Code Classe prec.;Code classe\n18810;881;ALPHA;Léa;CM2;6A",
    ],
    [
      "entra",
      "version:v1.0\nName [displayName] Required,User name [userPrincipalName] Required,Block sign in (Yes/No) [accountEnabled] Required,Department [department]\nLéa Alpha,lea.alpha@school.example,No,6A",
    ],
  ] as const;
  for (const [layout, file] of files) {
    const { list, added, reasons } = await read(file);
    assert.deepEqual(
      [
        list.layout,
        added.map(({ login, name, department, groups }) => [login, name?.toLowerCase(), department, groups]),
      ],
      [layout, [["lea.alpha", "léa alpha", "6A", undefined]]],
    );
    assert.deepEqual(reasons, list.rows.length === 1 ? [] : ["3 has-left"], layout);
  }
  assert.equal(await readSheetRows(zipped(Buffer.from("<BEE_RESPONSABLES/>"))), "no-pupils");
  assert.equal(await readSheetRows(siecleXml.subarray(0, 400)), "damaged");
});

test("generated logins can be typed on any keyboard, whatever the name", async () => {
  const names = {
    "DE LA FONTAINE;Jean-Éloi": "jean-eloi.de-la-fontaine",
    "N’DIAYE;Maëlle, Awa": "maelle.ndiaye",
    "Œuvré-Straße;Łukasz": "lukasz.oeuvre-strasse",
    "NGUYỄN;Đức": "duc.nguyen",
    "Петрова;Наталья": "natalya.petrova",
    "王;小明": "xiaoming.wang",
    "ANDRIANTSITOHAINA RAKOTOMALALA;Marie Charlotte": "marie.andriantsitohaina",
    [`${"A".repeat(80)};${"B".repeat(80)}`]: `${"b".repeat(10)}.${"a".repeat(19)}`,
    "TOTAL;Jean": "jean.total",
    "MARTIN;Léa": "lea.martin",
    "Martin;Lea": "lea.martin2",
  };
  const { logins, toCheck } = await read(["Nom;Prénom", ...Object.keys(names)].join("\n"));
  assert.deepEqual(logins, Object.values(names));
  assert.deepEqual(
    toCheck.map(({ kind, login }) => `${kind} ${login}`),
    ["namesake lea.martin", "namesake lea.martin2"],
  );
  const whole = await read('Nom complet\nLE GALL Anne Sophie\nJean de LA TOUR\n"Roux, Paul"\nZoé Petit');
  assert.deepEqual(whole.logins, ["anne-sophie.le-gall", "jean.de-la-tour", "paul.roux", "zoe.petit"]);
});

test("a user import without logins takes them from school mail addresses, but from names if the addresses are Gmail's", async () => {
  const withMail = (a: string, b: string) => read(`Nom;Prénom;Mail\nALPHA;Léa;${a}\nBRAVO;Hugo;${b}`);
  assert.deepEqual((await withMail("LA@school.example", "hb@school.example")).logins, ["la", "hb"]);
  assert.deepEqual((await withMail("mum@gmail.com", "dad@gmail.com")).logins, ["lea.alpha", "hugo.bravo"]);
  assert.deepEqual((await read("Mail\nla@one.example\nla@two.example")).logins, ["la", "la@two.example"]);
});

test("the user import never mistakes a first name for a login", async () => {
  for (const file of [
    "Léa;ALPHA;6A\nHugo;BRAVO;6B",
    "ALPHA;Léa\nBRAVO;Hugo",
    "ALPHA Léa\nBRAVO Hugo",
    "Identifiant;Nom;Prénom\n;ALPHA;Léa\n;BRAVO;Hugo",
  ])
    assert.deepEqual((await read(file)).logins, ["lea.alpha", "hugo.bravo"], file);
  for (const file of [
    "Léa;Alpha\nHugo;Bravo",
    "lea;alpha\nhugo;bravo",
    "LEA;ALPHA\nHUGO;BRAVO",
    "Léa\nHugo",
    "LEA;6A",
    "LEA;6A\nHUGO;6B\nCHLOE;6B",
    "lea;6A\nhugo;6B",
    "LEA;6A;04A1B2C3\nHUGO;6B;04A1B2C4",
    "LEA\nHUGO",
    "Prénom;Classe\nLéa;6A",
    "Vorname;Nachname\nLéa;Alpha",
  ])
    assert.equal(namesPeople((await read(file)).list), false, file);
  assert.deepEqual((await read("Nom;Prénom;Classe\n;Léa;6A")).reasons, ["2 no-name"]);
  const chosen = await read("Vorname;Nachname\nLéa;Alpha", {
    fields: ["firstName", "lastName"],
    headerRow: 1,
  });
  assert.deepEqual(chosen.logins, ["lea.alpha"]);
});

test("a user list with logins is imported as usual, and its end-date column is reported but not applied", async () => {
  assert.deepEqual((await read("JDUPONT;Jean Dupont;eleve\nPROUX;Paul Roux;eleve")).logins, [
    "jdupont",
    "proux",
  ]);
  const { logins, list } = await read("Identifiant;Nom;Actif\nann;Ann Lee;non");
  assert.deepEqual([logins, list.unreadEnds], [["ann"], ["Actif"]]);
  const chosen = await read("Identifiant;Nom;Actif\nann;Ann Lee;non", {
    fields: ["login", "name", "active"],
  });
  assert.deepEqual(chosen.reasons, ["2 has-left"]);
});

test("the import reports rows that are not a person or have unclear cells", async () => {
  const head = "Nom;Prénom;Né(e) le;Actif";
  const lines = [
    head,
    "ALPHA;Léa;24/03/2015;oui",
    "Classe 6B",
    head,
    "BRAVO;Hugo;31/02/2015;",
    "ECHO;Zoé;;peut-être",
    "Alpha;Lea;24/3/15;",
    "Total;4 élèves",
    "Effectif : 4",
  ];
  const { logins, reasons } = await read(lines.join("\n"));
  assert.deepEqual(logins, ["lea.alpha"]);
  assert.deepEqual(reasons, [
    "3 no-person",
    "4 no-person",
    "5 bad-date",
    "6 bad-answer",
    "7 same-person",
    "8 total",
    "9 total",
  ]);
  const copied = await read("Nom;Prénom;INE\n<b>ALPHA</b>;Léa;\nBRAVO;Hugo;**150000002BB**");
  assert.deepEqual(copied.reasons, ["2 bad-name", "3 bad-number"]);
  assert.deepEqual((await read("Last name,First name,Date of birth\nAlpha,Lea,03/04/2015")).reasons, [
    "2 either-date",
  ]);
});

test("the template file for user imports is itself imported completely, in English and French", async () => {
  for (const language of ["en", "fr"] as const) {
    const { list, added } = await read(say(language, "import.model.text@school"));
    assert.deepEqual(
      list.columns.map(({ field }) => field),
      ["lastName", "firstName", "department", "birthDate", "id", "email", "card"],
    );
    assert.equal(added.length, 1);
  }
});

type Table = readonly (readonly string[])[];
const mapCells = (table: Table, change: (cell: string) => string): Table =>
  table.map((row) => row.map(change));

const changesOfTable: readonly ((table: Table) => Table)[] = [
  (table) => table.map((row) => row.toReversed()),
  (table) => table.map((row) => ["", ...row]),
  (table) => mapCells(table, (cell) => cell.normalize("NFD")),
  (table) => mapCells(table, (cell) => cell.replace(/^(\d\d)\/(\d\d)\/(\d{4})$/, "$3-$2-$1")),
  (table) => mapCells(table, (cell) => cell.replace(/^(\d\d\/\d\d\/)20/, "$1")),
  (table) =>
    mapCells(table, (cell) => cell.replace(/^(True|False)$/, (word) => (word === "True" ? "VRAI" : "FAUX"))),
  (table) => table.flatMap((row) => [row, [""]]),
  (table) => [["Collège des Tilleuls"], ["Élèves"], ...table],
  (table) => [...table, ["Total", "2"]],
];

test("an exported user list imports as the same people, with the same identifiers, in every file format", async () => {
  let seed = 41;
  const pick = <Item>(items: readonly Item[]): Item => {
    seed = (seed * 48_271) % 2_147_483_647;
    return items[seed % items.length] as Item;
  };
  const listPeople = async (file: string | Uint8Array) =>
    (await read(file)).added.map(({ login, name, department, listKeys }) => [
      login,
      name?.normalize(),
      department,
      listKeys,
    ]);
  for (const [layout, lines] of Object.entries(schoolExports)) {
    const expected = await listPeople(lines.join("\n"));
    for (let round = 0; round < 15; round++) {
      const about = `${layout}, seed ${seed}`;
      const clean: Table = lines.map((line) => line.split(/[;,]/));
      const table = changesOfTable.reduce(
        (changed, change) => (pick([true, false]) ? change(changed) : changed),
        clean,
      );
      const [separator, quote] = [pick([";", ",", "\t"]), pick(["", '"'])];
      const text = table
        .map((row) => row.map((cell) => quote + cell + quote).join(separator) + pick(["\n", "\r\n", "\r"]))
        .join("");
      const file = await pick<() => Buffer | Promise<Buffer>>([
        () => Buffer.from(`\ufeff${text}`),
        () => Buffer.from(`\ufeff${text}`, "utf16le"),
        () => Buffer.from(text.normalize(), "latin1"),
        () => workbook(table),
      ])();
      assert.deepEqual(await listPeople(file), expected, about);
    }
  }
});

test("a plain list of logins is imported without a column mapping", async () => {
  for (const file of [
    "karim\nzoe",
    "jdupont;6A\namartin;6B",
    "JDUPONT\nPROUX",
    "lea.martin;6A\nhugo2;6B",
    "LEA;Léa Martin;6A\nHUGO;Hugo Roux;6B",
    "lea;lea@school.example;6A\nhugo;hugo@school.example;6B",
    "KARIM;04A1B2C3\nZOE;04A1B2C4",
  ])
    assert.deepEqual((await read(file)).logins, file.toLowerCase().match(/^[^;\n]+/gm), file);
});
