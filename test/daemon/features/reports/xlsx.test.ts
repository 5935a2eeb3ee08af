// Tests that other programs read Excel files as they were meant, whatever the cells hold.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { strFromU8, unzipSync } from "fflate";
import type { Sheet, SheetRow } from "#features/reports/table.ts";
import { XlsxFile } from "#features/reports/xlsx.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("dist-packages/openpyxl");
const kinds = ["text", "count", "percent", "money", "decimal", "date", "time"] as const;
const sheet: Sheet = { columns: kinds.map((kind) => ({ head: kind, kind })), notes: [] };
const named = (name: string): SheetRow => ({ name, values: [] });

function write(rows: readonly SheetRow[], table = sheet, maxRows?: number): Buffer {
  const file = new XlsxFile(table, maxRows);
  return Buffer.concat([file.add(rows), file.end()]);
}

/** Warnings count as errors, and so does a cell that is read as a formula. */
const reader = `
import io, json, sys, openpyxl
book = openpyxl.load_workbook(io.BytesIO(sys.stdin.buffer.read()))
assert not any(cell.data_type == "f" for sheet in book for row in sheet for cell in row)
print(json.dumps({sheet.title: list(sheet.values) for sheet in book}, default=str))`;

const read = (input: Buffer): Record<string, unknown[][]> =>
  JSON.parse(execFileSync("/usr/bin/python3", ["-W", "error", "-c", reader], { input, encoding: "utf8" }));

test("openpyxl reads numbers, amounts and dates as such, and a table without rows", { skip }, () => {
  const at = Date.UTC(2026, 8, 1, 14, 30);
  const rows = [
    { name: "Chimie", values: [1_234, 0.25, -12_345, 1e-7, Date.UTC(2026, 8, 1), at] },
    { name: "Vide", values: [null, Number.NaN, Number.POSITIVE_INFINITY] },
  ];
  assert.deepEqual(read(write(rows)), {
    Quoin: [
      kinds,
      ["Chimie", 1_234, 0.25, -1.2345, 1e-7, "2026-09-01 00:00:00", "2026-09-01 14:30:00"],
      ["Vide", null, null, null, null, null, null],
    ],
  });
  assert.deepEqual(read(write([])), { Quoin: [kinds] });
});

test("openpyxl reads any name as text, less the characters that XML or Excel cannot hold", { skip }, () => {
  const kept = [
    "=cmd|' /C calc'!A0",
    "+1",
    "007",
    "<b>&amp;]]>",
    "a _x0041__x000D_ b",
    "two\nlines",
    "李 😀",
  ];
  const names = [...kept, "a\u0000\u001b\uffffb", "half \ud83d", "😀".repeat(20_000)];
  const [, ...rows] = read(write(names.map(named)))["Quoin"] ?? [];
  assert.deepEqual(
    rows.map(([name]) => name),
    [...kept, "ab", "half \ufffd", `${"😀".repeat(16_383)}…`],
  );
});

test("rows beyond a sheet's limit continue on the next sheet, below the same headings", { skip }, () => {
  const table = { columns: sheet.columns.slice(0, 1), total: named("Total"), notes: ["Note"] };
  assert.deepEqual(read(write(["a", "b", "c"].map(named), table, 3)), {
    Quoin: [["text"], ["a"], ["b"]],
    "Quoin 2": [["text"], ["c"], ["Total"]],
    "Quoin 3": [["text"], ["Note"]],
  });
});

test("a text has no attribute, which ECMA-376 forbids, and nothing that Excel takes for an escape", () => {
  const parts = unzipSync(write([named(" _x0041_ ")]));
  const xml = strFromU8(parts["xl/worksheets/sheet1.xml"] ?? new Uint8Array());
  assert.match(xml, /<is><r><t> _<\/t><\/r><r><t>x0041_ <\/t><\/r><\/is>/);
  assert.doesNotMatch(xml, /<t /);
});

test("a box west of Greenwich writes the same bytes", () => {
  const module = new URL("../../../../daemon/features/reports/xlsx.ts", import.meta.url);
  const script = `import { XlsxFile } from "${module}";
    process.stdout.write(new XlsxFile(${JSON.stringify(sheet)}).end());`;
  const options = { env: { TZ: "America/Chicago" } };
  assert.deepEqual(execFileSync(process.execPath, ["--input-type=module", "-e", script], options), write([]));
});
