// Tests reports on unusual data: thousands of departments with malicious names, an empty month, an overlong
// PDF and an erased user. Names stay plain text, and totals stay right.
import assert from "node:assert/strict";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { finishAtOnce } from "#domain/long-work.ts";
import { noSums, type ReportLine, type ReportResult, type SumsQuery } from "#domain/reports/report.ts";
import { generateReportFile, streamReportFile } from "#features/reports/files.ts";
import { jobReportDefinitions } from "#features/reports/job-report-definitions.ts";
import { buildReportMail } from "#features/reports/mail-texts.ts";
import { buildJobReportTable } from "#features/reports/table.ts";
import { systemClock } from "#runtime/clock.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { isSweep } from "#test/runner/sweeps.ts";

const maliciousNames = [
  "=cmd|' /C calc'!A0",
  "<script>alert(1)</script>",
  "a\r\nBcc: x@y.example",
  '"; DROP',
  "\u202eevil",
  "+33 1",
  "@SUM(A1)",
];
/** More lines than a PDF accepts, and more than one page of an export. */
const count = isSweep ? 10_000 : 2_500;
const lines: readonly ReportLine[] = Array.from({ length: count }, (_, n) => ({
  ...noSums,
  key: n < maliciousNames.length ? (maliciousNames[n] ?? "") : `d${n}`,
  jobs: 1,
  mono: n + 1,
  charged: 100 * n,
}));
const sum = (count * (count + 1)) / 2;

const tableWith = (some: readonly ReportLine[]) =>
  finishAtOnce(
    buildJobReportTable({
      name: "departments",
      definition: jobReportDefinitions.departments,
      by: "department",
      dayOf: (at) => at,
      nameOf: (key) => key,
      result: {
        lines: some,
        total: { ...noSums, mono: some.reduce((all, { mono }) => all + mono, 0) },
        unknown: noSums,
        upTo: 1,
      },
      language: "fr",
      currency: "EUR",
      period: { from: "2026-02-01", to: "2026-02-28" },
      paper: { sheetsPerTree: 8_333, source: "Conservatree" },
    }),
  );

test("reports escape the odd names of thousands of departments in every format, with correct totals", async () => {
  const table = tableWith(lines);
  assert.equal(table.total.values[2], sum);
  const csv = Buffer.from(
    await generateReportFile({ table, as: "csv", language: "fr", site: "" }),
  ).toString();
  assert.match(csv, /\r\n'=cmd\|/);
  assert.match(csv, /\r\n"a\r\nBcc: x@y\.example";/);
  assert.match(csv, /\r\n'@SUM\(A1\);/);
  const streamed = await buffer(await streamReportFile({ table, as: "xlsx", language: "fr", site: "" }));
  assert.deepEqual(
    streamed,
    Buffer.from(await generateReportFile({ table, as: "xlsx", language: "fr", site: "" })),
    "in pieces or whole",
  );
  const { subject, html } = buildReportMail(
    tableWith(lines.slice(0, maliciousNames.length)),
    "fr",
    "Lycée\r\nBcc: x@y.example",
  );
  assert.doesNotMatch(html, /<script>/);
  assert.match(html, /&lt;script&gt;/);
  assert.match(subject, /Volume par département/);
});

test("the report for an empty month shows a zero total in each format", async () => {
  const table = tableWith([]);
  assert.deepEqual([table.rows, table.total.values[2]], [[], 0]);
  for (const as of ["csv", "xlsx", "pdf"] as const)
    assert.ok((await generateReportFile({ table, as, language: "en", site: "" })).length > 100, as);
});

test("an overlong PDF report is refused with an alternative, and long exports run in the background", async () => {
  await using it = await startTestApi();
  const sorted = lines.toReversed();
  const report = async ({ maxLines = count, skip = 0 }: SumsQuery): Promise<ReportResult> => {
    const n = Math.max(0, count - skip - maxLines);
    const others = n > 0 ? { others: { n, sums: noSums } } : {};
    return {
      lines: sorted.slice(skip, skip + maxLines),
      ...others,
      total: { ...noSums, mono: sum },
      unknown: noSums,
      upTo: 1,
    };
  };
  Object.assign(it.box.deps.books, { report });
  const pdf = await requestApi(it.socket, "GET", "/api/v1/reports/departments/file?as=pdf");
  assert.equal(pdf.status, 400);
  assert.match(pdf.text, /Excel/);
  const begun = await requestApi(it.socket, "POST", "/api/v1/report-files", {
    body: { report: "departments", as: "csv" },
  });
  assert.equal(begun.json.isReady, false);
  const file = async () => (await requestApi(it.socket, "GET", "/api/v1/report-files")).json.files[0];
  while (!(await file()).isReady) await systemClock.sleep(50);
  const taken = await requestApi(it.socket, "GET", `/api/v1/report-files/${begun.json.id}`);
  assert.match(taken.text, /\r\nd200,201,0,201,/);
  assert.equal(taken.text.split("\r\n").length, count + 4, "a name with a line end, the head and the total");
});
