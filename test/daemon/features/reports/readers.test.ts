// Tests every job report as a file: LibreOffice must be able to sum its columns, and poppler to read its
// text.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { promisify } from "node:util";
import { finishAtOnce } from "#domain/long-work.ts";
import { jobReports, noSums, type ReportLine } from "#domain/reports/report.ts";
import { generateReportFile } from "#features/reports/files.ts";
import { jobReportDefinitions } from "#features/reports/job-report-definitions.ts";
import { renderReportPdf } from "#features/reports/pdf.ts";
import { buildJobReportTable, type ReportTable } from "#features/reports/table.ts";
import { needs } from "#test/setup/tools.ts";
import { reportToXlsx } from "./whole-files.ts";

const run = promisify(execFile);
const paper = { sheetsPerTree: 8_333, source: "Conservatree" };
const dayMs = 24 * 60 * 60_000;

const line = (key: string, n: number): ReportLine => ({
  ...noSums,
  key,
  jobs: n,
  mono: 11 * n,
  color: 3 * n,
  a4: 12 * n,
  twoSided: 4 * n,
  sheets: 12 * n,
  charged: 12_345 * n,
  unprinted: n,
  savedBlack: 700 * n,
  savedSheets: 2 * n,
  last: 20_000 * dayMs,
});
const lines = [line("one", 1), line("=SUM(A1)", 2), line("trois", 4)];

const tables: readonly ReportTable[] = jobReports.map((name) => {
  const definition = jobReportDefinitions[name];
  const { key: _key, last: _last, ...total } = line("", 7);
  const result = { lines, total, unknown: noSums, upTo: 9 };
  return finishAtOnce(
    buildJobReportTable({
      name,
      definition,
      by: definition.by,
      result,
      before: result,
      complete: lines,
      paper,
      dayOf: (at) => at,
      nameOf: (key) => key,
      language: "en",
      currency: "EUR",
      period: { from: "2026-01-01", to: "2026-12-31" },
    }),
  );
});

/**
 * Renders a report table as a file. The first table is rendered in a worker thread, as on a real box. The
 * others are rendered in this thread to save time, because each new worker loads its modules again.
 */
async function fileOf(table: ReportTable, as: "xlsx" | "pdf"): Promise<Uint8Array> {
  if (table === tables[0]) return generateReportFile({ table, as, language: "en", site: "School" });
  return as === "pdf" ? buffer(renderReportPdf(table, "en", { name: "School" })) : reportToXlsx(table);
}

const isAdded = (kind: string): boolean => kind === "count" || kind === "money" || kind === "decimal";

test("in LibreOffice, each report column sums to its total row", {
  skip: needs("soffice", "localc"),
}, async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-xlsx-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  const files = await Promise.all(
    tables.map(async (table, i) => {
      const file = join(directory, `${i}.xlsx`);
      await writeFile(file, await fileOf(table, "xlsx"));
      return file;
    }),
  );
  const profile = `-env:UserInstallation=file://${directory}/profile`;
  await run("soffice", [
    profile,
    "--headless",
    "--convert-to",
    "csv:Text - txt - csv (StarCalc):59,34,76,1,,0,false,false",
    "--outdir",
    directory,
    ...files,
  ]);
  for (const [i, { columns, rows, title }] of tables.entries()) {
    const read = (await readFile(join(directory, `${i}.csv`), "utf8"))
      .split("\n")
      .map((text) => text.split(";"));
    for (const [at, { kind, head }] of columns.entries()) {
      if (!isAdded(kind)) continue;
      const numbers = read.slice(1, rows.length + 2).map((cells) => Number(cells[at]));
      const sum = numbers.slice(0, -1).reduce((a, b) => a + b, 0);
      assert.ok(
        Math.abs(sum - (numbers.at(-1) ?? Number.NaN)) < 0.02,
        `${title}, ${head}: ${numbers.join(" ")}`,
      );
    }
    assert.ok(
      read.some(([name]) => name === "=SUM(A1)"),
      `${title}: a name stays text`,
    );
  }
});

test("poppler reads the title, the columns and the names of each PDF report", {
  skip: needs("pdftoppm"),
}, async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-pdf-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  for (const [i, table] of tables.entries()) {
    const file = join(directory, `${i}.pdf`);
    await writeFile(file, await fileOf(table, "pdf"));
    const { stdout } = await run("pdftotext", ["-layout", file, "-"]);
    for (const text of ["School", table.title, "trois", ...table.notes.map((note) => note.slice(0, 20))])
      assert.ok(stdout.includes(text), `${table.title}: ${text} in ${stdout.slice(0, 400)}`);
  }
});

test("the chart of savings ranks the lines by what they saved, and leaves out those that saved nothing", {
  skip: needs("pdftoppm"),
}, async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-pdf-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  const table = tables[jobReports.indexOf("savings")] ?? assert.fail();
  const rows = Object.entries({ busy: 0, modest: 10_000, thrifty: 90_000 }).map(([name, saved]) => ({
    key: name,
    name,
    values: table.total.values.map((_, at) => (table.bars.includes(at) ? saved : 0)),
  }));
  const file = join(directory, "savings.pdf");
  await writeFile(file, await fileOf({ ...table, rows }, "pdf"));
  const { stdout } = await run("pdftotext", ["-layout", file, "-"]);
  const [chart, sheet] = [
    ["thrifty", "modest"],
    ["busy", "modest", "thrifty"],
  ];
  assert.deepEqual(stdout.match(/busy|modest|thrifty/g), [...chart, ...sheet]);
});
