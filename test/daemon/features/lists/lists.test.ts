// Tests user lists as spreadsheets save them: parsing, recognising the column headings, and validating each
// row.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { parseUserList } from "#features/lists/reading/columns.ts";
import { type KnownPeople, planImport } from "#features/lists/user-import-plan.ts";
import { readSheetRows } from "#test/fixtures/sheet-rows.ts";
import { workbook } from "#test/fixtures/workbook.ts";

const amelie: User = {
  id: "1" as UserId,
  realm: "local",
  login: "amelie",
  name: "Amélie Brunel",
  release: "default",
  cards: ["C0FFEE"],
  closed: false,
  limited: true,
  department: "3eB",
};
const people: KnownPeople = {
  byLogin: (login) => (login === "amelie" ? amelie : undefined),
  byCard: (number) => (number === "C0FFEE" ? amelie.id : undefined),
  byCode: () => undefined,
};

const planFromFile = async (file: Uint8Array) => {
  const rows = await readSheetRows(file);
  assert.ok(typeof rows !== "string", String(rows));
  return planImport(parseUserList(rows, { currency: "EUR" }), people, "EUR");
};

const lines = [
  "Identifiant;Nom;Prénom;Classe;N° carte;Adresse e-mail",
  "amelie;Brunel;Amélie;3eB;C0FFEE;",
  "zoe petit;Petit;Zoé;3eB;;",
  "3e/B;;;;;",
  "karim;Benali;Karim;3eA;04A1B2;karim@school.example",
  "noe;Öztürk;Noé;3eA;4,56E+15;",
  "karim;Benali;Karim;3eA;;",
  "lea;Martin;Léa;3eA;C0FFEE;",
  "paul;Martin;Paul;3eA;04A1B2;",
];
const text = lines.join("\r\n");
const latin = Buffer.from(text, "latin1");

test("a user list parses the same in every file format", async () => {
  const forms: Readonly<Record<string, Uint8Array>> = {
    "UTF-8": Buffer.from(text),
    "UTF-8 with its mark": Buffer.from(`\ufeff${text}`),
    "UTF-16, as Excel saves text": Buffer.from(`\ufeff${text.replaceAll(";", "\t")}`, "utf16le"),
    "Windows-1252": latin,
    "with commas": Buffer.from(text.replace("4,56E+15", '"4,56E+15"').replaceAll(";", ",")),
    "with sep=": Buffer.from(`sep=;\r\n${text}`),
    "a title above, empty rows between": Buffer.from(
      `Élèves 2026\r\n\r\n${text.replaceAll("\r\n", "\r\n;;;;;\r\n")}\r\n\r\n`,
    ),
    XLSX: await workbook(lines.map((line) => line.split(";"))),
  };
  for (const [form, file] of Object.entries(forms)) {
    const { added, changed, unchanged, refused } = await planFromFile(file);
    const [karim, ...others] = added;
    assert.deepEqual([others.length, changed.length, unchanged], [0, 0, 1], form);
    assert.deepEqual(
      { ...karim, row: 0 },
      {
        row: 0,
        login: "karim",
        name: "Karim Benali",
        email: "karim@school.example",
        department: "3eA",
        cards: ["04A1B2"],
      },
      form,
    );
    assert.deepEqual(
      refused.map(({ why }) => why),
      ["bad-login", "bad-login", "shortened", "twice", "card-twice", "card-twice"],
      form,
    );
  }
});

test("import errors use the row numbers that a spreadsheet shows", async () => {
  const { refused } = await planFromFile(Buffer.from(text));
  assert.deepEqual(
    refused.map(({ row }) => row),
    [3, 4, 6, 7, 8, 9],
  );
});

test("a 16-digit number that Excel rounded is reported as damaged", async () => {
  const { refused } = await planFromFile(
    await workbook([
      ["login", "card"],
      ["karim", 4563218765432198],
    ]),
  );
  assert.equal(refused[0]?.why, "shortened");
});

test("an import changes only fields that differ, and an empty cell clears nothing", async () => {
  const { changed, unchanged } = await planFromFile(Buffer.from("login,department,email\namelie,2nde4,\n"));
  assert.deepEqual([changed.length, unchanged], [1, 0]);
  assert.deepEqual(changed[0]?.to, { row: 2, login: "amelie", cards: [], department: "2nde4" });
});

test("in a user list without headers, the first column is the login and the others are guessed from their content", async () => {
  const { added } = await planFromFile(
    Buffer.from("karim\tKarim Benali\t04A1B2C3\nzoe\tZoé Petit\t04A1B2C4"),
  );
  assert.deepEqual(
    added.map(({ login, name, cards }) => [login, name, cards]),
    [
      ["karim", "Karim Benali", ["04A1B2C3"]],
      ["zoe", "Zoé Petit", ["04A1B2C4"]],
    ],
  );
});

test("a file that is not a user list is refused, naming its type", async () => {
  assert.equal(await readSheetRows(Buffer.from([0xd0, 0xcf, 0x11, 0xe0])), "old-excel");
  assert.equal(await readSheetRows(Buffer.from("PK\x03\x04 and no more")), "damaged");
  assert.equal(await readSheetRows(Buffer.from("%PDF-1.4\0\0")), "no-list");
  assert.equal(await readSheetRows(Buffer.from(" \n;;\n")), "empty");
});
