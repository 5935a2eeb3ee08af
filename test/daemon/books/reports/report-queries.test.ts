// Tests report totals against independently calculated values, and the exported files as spreadsheets read
// them.

import assert from "node:assert/strict";
import { test } from "node:test";
import readXlsxFile from "read-excel-file/node";
import { BooksFile } from "#books/ledger-database.ts";
import { type EndedJobsQuery, findEndedJobs } from "#books/queries.ts";
import { computeReport } from "#books/reports/report-queries.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { type JobReportName, noSums, type SumsQuery } from "#domain/reports/report.ts";
import type { Savings } from "#domain/reports/saving.ts";
import { generateReportFile } from "#features/reports/files.ts";
import { jobReportDefinitions } from "#features/reports/job-report-definitions.ts";
import { buildJobReportTable } from "#features/reports/table.ts";
import { reportToCsv, reportToXlsx } from "#test/daemon/features/reports/whole-files.ts";
import { setPlaceUsage } from "#words/place-usage.ts";

interface PrintedJob {
  readonly department?: string;
  readonly groups?: readonly string[];
  readonly mono: number;
  readonly color?: number;
  readonly a4?: number;
  readonly letter?: number;
  readonly twoSided?: number;
  readonly at?: number;
  readonly known?: boolean;
  readonly service?: "copy" | "scan";
  readonly saved?: Savings;
}

const row = (
  n: number,
  {
    department,
    groups = [],
    mono,
    color = 0,
    a4 = mono + color,
    letter = 0,
    twoSided = 0,
    at = 10,
    known = true,
    service,
    saved,
  }: PrintedJob,
): JobRow =>
  ({
    kind: "job",
    id: `job.${n}/0`,
    at,
    by: { kind: "box", name: "b" },
    box: "b",
    job: `j${n}`,
    number: n,
    spoolBox: "b",
    queue: "q",

    named: "a",
    strength: "named",
    title: "",
    ended: "completed",
    impressions: mono + color,
    impressionsColor: color,
    sheets: mono + color - twoSided,
    charged: money(100 * (mono + color)),
    user: `u${n}`,
    reservation: `r${n}`,
    ...(service ? { service } : {}),
    ...(known
      ? {
          report: {
            ...defined({ department }),
            ...(saved ? { saved } : {}),
            groups,
            twoSided,
            sides: { a4: [a4 - color, color], letter: [letter, 0], a3: [mono + color - a4 - letter, 0] },
          },
        }
      : {}),
  }) as unknown as JobRow;

function ledgerOf(...jobs: readonly PrintedJob[]): BooksFile {
  const books = new BooksFile(":memory:");
  books.append(
    jobs.map((job, i) => row(i + 1, job)),
    { incarnation: "i", revision: 1 },
  );
  return books;
}

const tableFrom = (
  books: BooksFile,
  name: JobReportName = "departments",
  more: Partial<Parameters<typeof buildJobReportTable>[0]> = {},
) =>
  finishAtOnce(
    buildJobReportTable({
      name,
      definition: jobReportDefinitions[name],
      by: jobReportDefinitions[name].by,
      dayOf: (at) => at,
      nameOf: (key) => key,
      result: computeReport(books, { by: jobReportDefinitions[name].by, from: 0, to: 100 }),
      language: "fr",
      currency: "EUR",
      period: { from: "2014-09-01", to: "2014-12-31" },
      paper: { sheetsPerTree: 8_333, source: "Conservatree" },
      ...more,
    }),
  );

/**
 * A sample report by department: black and colour pages, scans, and how many of the pages were duplex, A4 or
 * copies.
 */
const sampleDepartments = [
  ["Marketing", 4_015, 6_697, 53, 6_792, 10_670, 1_637],
  ["Comptabilité", 3_632, 3_033, 68, 1_826, 6_662, 2_824],
  ["Direction", 4_349, 333, 2, 0, 4_652, 4_664],
  ["Fabrication", 2_790, 357, 92, 832, 3_135, 873],
  ["R&D", 1_011, 76, 0, 137, 1_086, 118],
  ["Secrétariat", 385, 59, 7, 0, 439, 73],
  ["Production", 19_216, 2_404, 115, 5_645, 21_620, 2_205],
] as const;

test("a report filtered by people and departments includes only their prints", () => {
  const books = ledgerOf(
    { department: "Maths", mono: 1 },
    { department: "Lettres", mono: 2 },
    { department: "Maths", mono: 4 },
    { mono: 8 },
  );
  const pagesOf = (ownerFilter: Pick<SumsQuery, "users" | "departments">) =>
    computeReport(books, { by: "department", from: 0, to: 100, ...ownerFilter }).lines.map(
      ({ key, mono }) => [key, mono],
    );
  assert.deepEqual(pagesOf({ users: [], departments: ["Maths"] }), [["Maths", 5]]);
  assert.deepEqual(pagesOf({ users: ["u2" as UserId], departments: ["Maths"] }), [
    ["Lettres", 2],
    ["Maths", 5],
  ]);
  assert.deepEqual(pagesOf({ users: [] }), []);
});

test("the CSV export of the department report gives each department's pages, scans and percentages, then a total line", () => {
  const lines = sampleDepartments.map(([key, mono, color, scans, twoSided, a4, copies]) => ({
    ...noSums,
    key,
    jobs: 1,
    mono,
    color,
    scans,
    twoSided,
    a4,
    copies,
  }));
  const total = Object.fromEntries(
    Object.keys(noSums).map((field) => [field, lines.reduce((sum, line) => sum + line[field as "mono"], 0)]),
  ) as unknown as typeof noSums;
  const table = tableFrom(ledgerOf(), "departments", { result: { lines, total, unknown: noSums, upTo: 9 } });
  const written = reportToCsv(
    { ...table, rows: table.rows.filter(({ name }) => name !== "Production") },
    "fr",
  ).split("\r\n");
  assert.deepEqual(written, [
    "\uFEFFDépartement;Pages NB;Pages couleur;Total de pages;Total de scan;% pages couleur;% pages R/V;% pages A4;% copie;% scan;% du total",
    "Marketing;4015;6697;10712;53;0,6252;0,6341;0,9961;0,1528;0,0049;0,2215",
    "Comptabilité;3632;3033;6665;68;0,4551;0,2740;0,9995;0,4237;0,0101;0,1378",
    "Direction;4349;333;4682;2;0,0711;0,0000;0,9936;0,9962;0,0004;0,0968",
    "Fabrication;2790;357;3147;92;0,1134;0,2644;0,9962;0,2774;0,0284;0,0651",
    "R&D;1011;76;1087;0;0,0699;0,1260;0,9991;0,1086;0,0000;0,0225",
    "Secrétariat;385;59;444;7;0,1329;0,0000;0,9887;0,1644;0,0155;0,0092",
    "Total;35398;12959;48357;337;0,2680;0,3150;0,9981;0,2563;0,0069;1,0000",
    "",
  ]);
});

test("the department report includes photocopies in its page total, and shows scans separately", () => {
  const books = ledgerOf(
    { department: "Physics", mono: 6 },
    { department: "Physics", mono: 2, service: "copy" },
    { department: "Physics", mono: 2, service: "scan" },
  );
  const [physics] = tableFrom(books).rows;
  // Total pages and scans; then the share of copies, and the share of scans in all output.
  assert.deepEqual(
    [physics?.values[2], physics?.values[3], physics?.values[7], physics?.values[8]],
    [8, 2, 0.25, 0.2],
  );
});

test("where the paper is Letter, the department report gives its share, photocopies included", (t) => {
  t.after(() => setPlaceUsage());
  setPlaceUsage({ paper: "letter" });
  const { columns, total } = tableFrom(ledgerOf({ mono: 8, a4: 0, letter: 6 }, { mono: 2, service: "copy" }));
  assert.deepEqual([columns[7]?.head, total?.values[6]], ["% pages Lettre", 0.8]);
});

test("a print by a member of two groups is listed under both in the group report, but only once in its total", () => {
  const books = ledgerOf(
    { department: "Physics", groups: ["staff", "choir"], mono: 4, a4: 2, twoSided: 1 },
    { mono: 2 },
    { mono: 9, known: false },
    { department: "Physics", mono: 100, at: 200 },
  );
  const byDepartment = tableFrom(books);
  assert.deepEqual(
    byDepartment.rows.map(({ name, values }) => [name, values[2]]),
    [
      ["Physics", 4],
      ["Aucun", 2],
      ["Non connu", 9],
    ],
  );
  assert.deepEqual(
    [byDepartment.rows[0]?.values[5], byDepartment.rows[0]?.values[6], byDepartment.total.values[2]],
    [0.5, 0.5, 15],
  );
  const byGroup = tableFrom(books, "groups");
  assert.deepEqual(byGroup.rows.map(({ name }) => name).toSorted(), ["Aucun", "Non connu", "choir", "staff"]);
  assert.equal(byGroup.total.values[3], 15);
});

test("an order that was marked as printed stands under other machines in the printers' report", () => {
  const total = { ...noSums, jobs: 1, charged: 30_000 };
  const result = { lines: [{ ...total, key: "" }], total, unknown: noSums, upTo: 9 };
  assert.equal(tableFrom(ledgerOf(), "printers", { result }).rows[0]?.name, "Autres machines");
});

test("each report figure can be drilled down to its jobs", () => {
  const saved = { amount: money(900), sides: 1, sheets: 0 };
  const books = ledgerOf(
    { department: "Physics", groups: ["staff"], mono: 4, saved: { black: saved } },
    { department: "Physics", mono: 2, saved: { declined: saved } },
    { mono: 1, saved: { "not-released": saved } },
    { mono: 9, known: false },
  );
  const numbers = (query: Partial<EndedJobsQuery>): number[] =>
    findEndedJobs(books, { ...query, limit: 9 }).jobs.map(({ number }) => number);
  assert.deepEqual(numbers({ facts: { department: "Physics" } }), [2, 1]);
  assert.deepEqual(numbers({ facts: { department: "Physics", group: "staff" } }), [1]);
  assert.deepEqual(
    [numbers({ facts: { department: "" } }), numbers({ facts: { group: "" } })],
    [[3], [3, 2]],
  );
  assert.deepEqual([numbers({ saved: "any" }), numbers({ saved: "declined" })], [[3, 1], [2]]);
  assert.deepEqual(numbers({ saved: "black", facts: { department: "" } }), []);
});

test("a spreadsheet reads numbers as numbers, and a name that looks like a formula as text", async () => {
  const table = tableFrom(
    ledgerOf(
      { department: "=cmd|' /C calc'!A0", mono: 1_234, color: 1 },
      { department: "<b>&\u0001", mono: 5 },
    ),
  );
  const bytes = reportToXlsx(table);
  assert.deepEqual(bytes, reportToXlsx(table), "the same report is the same file");
  const [sheet] = (await readXlsxFile(Buffer.from(bytes))) as unknown as readonly {
    readonly data: readonly (readonly unknown[])[];
  }[];
  const rows = sheet?.data ?? [];
  assert.deepEqual(rows[1]?.slice(0, 4), ["=cmd|' /C calc'!A0", 1_234, 1, 1_235]);
  assert.deepEqual(rows[2]?.slice(0, 2), ["<b>&", 5]);
  const [, first] = reportToCsv(table, "fr").split("\r\n");
  assert.ok(first?.startsWith("'=cmd|' /C calc'!A0;1234;1;1235;0;0,0008;"));
});

test("a usage report can be exported as a PDF", async () => {
  const table = tableFrom(ledgerOf({ department: "Physique", mono: 1_234 }));
  const body = await generateReportFile({ table, as: "pdf", language: "fr", site: "Lycée" });
  assert.equal(Buffer.from(body.slice(0, 5)).toString(), "%PDF-");
  assert.ok(body.length > 5_000);
});

test("the underused printer report lists those with under 100 pages, including unused ones", () => {
  const printers = Array.from({ length: 10 }, (_, i) => `printer-${i}`);
  const result = {
    lines: printers.slice(0, 9).map((key, i) => ({ ...noSums, key, mono: i === 3 ? 99 : 100 + i, jobs: 1 })),
    total: noSums,
    unknown: noSums,
    upTo: 9,
  };
  const complete = printers.map((key) => ({
    ...noSums,
    key,
    ...(key === "printer-9" ? {} : { last: 86_400_000 }),
  }));
  const table = tableFrom(ledgerOf(), "rarely-used", { result, complete });
  assert.deepEqual(
    table.rows.map(({ name, values }) => [name, values[0], values[3]]),
    [
      ["printer-9", 0, null],
      ["printer-3", 99, 86_400_000],
    ],
  );
  assert.equal(table.total.values[0], 99);
});

test("the report comparing two periods gives each department's change in pages, with 0 for a period without prints", () => {
  const now = ledgerOf({ department: "Physics", mono: 30 }, { department: "Music", mono: 5 });
  const earlier = ledgerOf({ department: "Physics", mono: 20 }, { department: "Art", mono: 8 });
  const before = computeReport(earlier, { by: "department", from: 0, to: 100 });
  const table = tableFrom(now, "comparison", { before });
  assert.deepEqual(
    [...table.rows, table.total].map(({ name, values }) => [name, ...values.slice(0, 4)]),
    [
      ["Physics", 30, 20, 10, 0.5],
      ["Music", 5, 0, 5, null],
      ["Art", 0, 8, -8, -1],
      ["Total", 35, 28, 7, 0.25],
    ],
  );
});
