// Tests that each figure of a report links to the jobs or ledger entries behind it, and that the link keeps
// all of the report's filters.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ReportView } from "#features/reports/routes/reports.ts";
import { buildDrillDownUrl } from "#webui/admin/reports/drill-down.ts";

const total = { key: "", name: "Total", values: [9] };
const report = (by: ReportView["by"]) => ({ by, from: "2026-12-01", to: "2026-12-31", total });
const row = (key: string, more: object = {}) => ({ key, name: key, values: [3], ...more });
const queryOf = (address: string | undefined): Record<string, string> | undefined =>
  address === undefined ? undefined : Object.fromEntries(new URL(address, "http://box").searchParams);
const days = { from: "2026-12-01", to: "2026-12-31" };

test("a report's lines and total link to their jobs, keeping the report's filters", () => {
  const query = { department: "Physics", from: "2026-12-01", limit: "9" };
  assert.deepEqual(queryOf(buildDrillDownUrl(report("activity"), query, row("P-1"))), {
    department: "Physics",
    activity: "P-1",
    ...days,
  });
  assert.deepEqual(queryOf(buildDrillDownUrl(report("activity"), query, total)), {
    department: "Physics",
    ...days,
  });
  assert.deepEqual(queryOf(buildDrillDownUrl(report("format"), {}, row("image/png"))), {
    format: "image/png",
    ...days,
  });
});

test("in a report, savings figures and the row for users without a department link to the jobs behind them", () => {
  const column = { saved: "black" } as const;
  assert.deepEqual(queryOf(buildDrillDownUrl(report("department"), {}, row(""), column)), {
    department: "",
    saved: "black",
    ...days,
  });
  assert.deepEqual(queryOf(buildDrillDownUrl(report("department"), {}, total, { saved: "any" })), {
    saved: "any",
    ...days,
  });
});

test("a report's catch-all `others` row has no link, and a row of money transactions links to the ledger", () => {
  assert.equal(buildDrillDownUrl(report("department"), {}, row("", { isRest: true })), undefined);
  assert.equal(buildDrillDownUrl(report("user"), {}, row("")), undefined);
  assert.match(
    buildDrillDownUrl(report("transaction"), {}, row("top-up till.desk")) ?? "",
    /^\/admin\/ledger\?kind=top-up&/,
  );
});

test("a fault count in a report links to that printer's faults", () => {
  const query = { from: "2026-12-01" };
  const list = buildDrillDownUrl(report("device"), query, row("printer hall"), { cause: "jam" });
  assert.match(list ?? "", /^\/admin\/reports\/show\/alerts\?/);
  assert.deepEqual(queryOf(list), { printer: "hall", cause: "jam", ...days });
  assert.deepEqual(queryOf(buildDrillDownUrl(report("device"), query, row("box lycée nord"))), {
    box: "lycée nord",
    ...days,
  });
  assert.deepEqual(queryOf(buildDrillDownUrl(report("device"), query, total, { cause: "paper" })), {
    cause: "paper",
    ...days,
  });
  assert.equal(buildDrillDownUrl(report("alert"), query, row("x")), undefined);
});
