// Tests that every kind of list names what it does not use, and refuses what a spreadsheet has damaged.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import writeWorkbook from "write-excel-file/node";
import { findDamage } from "#runtime/sheets/damage.ts";
import { toOpenDocument } from "#test/fixtures/open-document.ts";
import { listKinds, startListBox } from "./every-list-fixture.ts";

/** Writes a workbook with the list, a second sheet and a hidden one. */
async function toWorkbook(lines: readonly string[]): Promise<Buffer> {
  const data = lines.map((line) => line.split(";").map((value) => ({ value })));
  const parts = unzipSync(
    await writeWorkbook(["List", "More", "Old"].map((sheet) => ({ sheet, data }))).toBuffer(),
  );
  const index = strFromU8(parts["xl/workbook.xml"] ?? assert.fail());
  return Buffer.from(
    zipSync({ ...parts, "xl/workbook.xml": strToU8(index.replace('name="Old"', '$& state="hidden"')) }),
  );
}

test("every kind of list names its unused sheets, columns and rows, and refuses damaged identifiers", async (t) => {
  const { it, send, quoin } = await startListBox(t);
  const damaged = ["1,23E+15", "1234567890123450", "03-Mar", "#REF!"];
  for (const [kind, { route, command, lines }] of Object.entries(listKinds)) {
    const [head, row] = lines;
    const rows = damaged.map((cell) => row.replace(/^[^;]*/, cell));
    const workbook = await toWorkbook(["Our export", `${head};Shelf`, `${row};upper;stray`, ...rows]);
    const file = `${it.data}/list.xlsx`;
    await writeFile(file, workbook);
    const answer = command
      ? JSON.stringify(await quoin(`${command} ${file}`))
      : (await send(route, workbook)).text;
    for (const part of [
      "Left out: More, Old.",
      `Columns ignored: Shelf, ${head.split(";").length + 2}.`,
      "1 row not used: row 1.",
      "shortened this number (1,23E+15)",
      "rounded 1234567890123450",
      "“03-Mar” looks like a date",
      "“#REF!” is a spreadsheet's error",
    ])
      assert.ok(answer.includes(part), `${kind} lacks ${part}: ${answer}`);
  }
});

test("every kind of list is read from ODS, and names the row that a filter hides", async (t) => {
  const { send } = await startListBox(t);
  const toRow = (line: string, shown = "visible"): string =>
    `<table:table-row table:visibility="${shown}">${line
      .split(";")
      .map((cell) => `<table:table-cell><text:p>${cell.replace("&", "&amp;")}</text:p></table:table-cell>`)
      .join("")}</table:table-row>`;
  for (const [kind, { route, lines }] of Object.entries(listKinds)) {
    const [head, row] = lines;
    const { text } = await send(
      route,
      toOpenDocument({ List: toRow(head) + toRow(row, "filter") + toRow(row) }),
    );
    assert.match(text, /(2,"why":"|Row 2 · )This row is hidden/, kind);
    assert.doesNotMatch(text, /already on row/, kind);
  }
});

test("in XLSX, a hidden row and a formula without its result are neither booked nor taken for gone", async (t) => {
  const { send } = await startListBox(t);
  const parts = unzipSync(await toWorkbook(["login;amount", "ann;2", "zoe;3"]));
  const path = "xl/worksheets/sheet1.xml";
  const hide = async (row: number) => {
    const sheet = strFromU8(parts[path] ?? assert.fail()).replace(`<row r="${row}"`, '$& hidden="1"');
    const file = Buffer.from(zipSync({ ...parts, [path]: strToU8(sheet) }));
    return (await send("imports?creditAs=taken&name=March&same=3=", file)).json;
  };
  const first = await hide(3);
  assert.deepEqual([first.added, first.credit.booked, first.credit.refused], [0, 20_000, 30_000]);
  const second = await hide(2);
  assert.deepEqual([second.added, second.credit.booked, second.corrected], [1, 30_000, undefined]);
  const unsolved = strFromU8(parts[path] ?? assert.fail()).replace(
    /<c r="B2".*?<\/c>/,
    '<c r="B2"><f>1+1</f><v/></c>',
  );
  const file = Buffer.from(zipSync({ ...parts, [path]: strToU8(unsolved) }));
  assert.equal((await send("imports?creditAs=taken&name=March", file)).json.credit.booked, 0);
});

test("plain headings are understood, and an empty cell is not quoted", async (t) => {
  const { send } = await startListBox(t);
  for (const head of ["black", "A4 black", "Black A4", "Price per page (black)", "Noir", "Prix A4 N&B (€)"]) {
    const { json } = await send("prices/preview", `Price list;${head};Colour A3\nHall;0.05;0.40`);
    assert.partialDeepStrictEqual(
      json.columns,
      [{ field: "name" }, { field: "mono" }, { field: "a3Color" }],
      head,
    );
  }
  for (const head of ["amount", "Amount paid", "Montant (€)", "Somme"])
    assert.equal((await send("imports/preview", `login;${head}\nann;2`)).json.credit.booked, 20_000, head);
  const { json } = await send("prices/preview", "name;sepia\nHall;0.05");
  assert.deepEqual([json.ignored, json.refused[0].why.slice(0, 24)], [["sepia"], "No price for A4 in black"]);
  const statement = await send("payment-contracts/cards/statement", `Reference;Amount\nQN${"1".repeat(26)};`);
  assert.match(statement.json.refused[0].why, /^A cell is empty/);
});

test("cards alone are no logins, and a statement's units and total are no payments", async (t) => {
  const { send } = await startListBox(t);
  const cards = (await send("imports/preview", "card\n04A1B2C3\n04A1B2C4")).json;
  assert.deepEqual([cards.needsColumns, cards.added], [true, 0]);
  const lines = ["Reference;Amount", ";EUR", `QN${"1".repeat(26)};5.00`, "other;1.00", "Total;6.00"];
  const { json } = await send("payment-contracts/cards/statement", lines.join("\n"));
  assert.deepEqual([json.lines, json.others], [1, 1]);
  assert.match(json.unused.join(), /2.*5/);
});

test("doubled columns, repeated headers, split counters and rows without a key are named", async (t) => {
  const { send } = await startListBox(t);
  const read = async (route: string, ...lines: readonly string[]) =>
    (await send(route, lines.join("\n"))).json;
  const rowsOf = ({ refused }: { refused: { row: number }[] }): number[] => refused.map(({ row }) => row);
  const head = "login;email;email;card;groups";
  const people = await read(
    "imports/preview",
    head,
    "zoe;z@a.example;y@a.example;1234567890123450;CN=x",
    head,
    "max;;;1234567890123451;",
  );
  assert.deepEqual([people.added, rowsOf(people), people.ignored], [2, [3], ["email"]]);
  assert.match(people.unused.join(), /Column 3 \(“email”\) is ignored.*Column 5 \(“groups”\)/);
  const counters = await read(
    "copiers/library/codes",
    "Account Name,Copy Black,Copy Black",
    "ann,5,9",
    "ann,50,9",
    ",7,7",
    "bob,1,012,3",
  );
  assert.deepEqual([counters.pages, rowsOf(counters), counters.ignored], [5, [3, 4, 5], ["Copy Black", "4"]]);
  const boxes = await read("cluster/invitations", "Lieu;Nom", "Quai;port", "Gare;");
  assert.deepEqual([boxes.boxes[0].name, rowsOf(boxes)], ["port", [3]]);
  const printers = [
    { Name: "a", PortName: "p", Shared: true },
    { Name: "b", PortName: "" },
    { Name: "p", PortNumber: "9.101" },
  ];
  const queues = await read("print-servers/windows/preview", JSON.stringify(printers));
  assert.deepEqual([queues.ignored, rowsOf(queues)], [["Shared"], [2, 3]]);
});

test("damage is recognised in the forms that spreadsheets write, and similar codes pass", () => {
  for (const cell of [
    "4E+15",
    "4.0E15",
    "3,00E+02",
    "06-janv.",
    "Jan-45",
    "3/4/26",
    "2026-03-04",
    "123456.0",
    "1,234,567",
    "#NOM?",
    "#N/A",
    "#####",
  ])
    assert.ok(findDamage(cell, "code"), cell);
  for (const cell of [
    "4E123456",
    "3E2",
    "123,45678",
    "12-03-45",
    "marc-12",
    "jan-12",
    "123456789012340",
    "0123456789012340",
    "10.0.0.5",
    "#12",
  ])
    assert.equal(findDamage(cell, "code"), undefined, cell);
});
