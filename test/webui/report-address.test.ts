// Tests the list of the console's reports, and their addresses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { reportNames } from "#domain/reports/report.ts";
import { findNewAddress } from "#webui/admin/moved-pages.ts";
import { allReports, mayReadReport, reportUrl } from "#webui/admin/reports/report-address.ts";

const listReadable = (...held: string[]) =>
  allReports.filter((name) => mayReadReport(name, (permission) => held.includes(permission)));

test("the list has every report once", () => {
  assert.deepEqual(allReports.toSorted(), reportNames.toSorted());
});

test("technicians get the reports on operations, alerts and meters only", () => {
  assert.deepEqual(listReadable("reports.devices", "money.shown"), ["operations", "alerts", "meters"]);
});

test("a place that shows no money keeps costs and savings, and has no report on money", () => {
  const readable = listReadable("reports.see", "reports.devices");
  assert.deepEqual(
    allReports.filter((name) => !readable.includes(name)),
    ["takings", "transactions", "statement"],
  );
});

test("the address of a former tab leads to the report that it showed, with its filters", () => {
  const moves = {
    departments: reportUrl("costs", { by: "department" }),
    "people?from=2026-09-01": reportUrl("costs", { from: "2026-09-01", by: "user" }),
    "printers?report=costs": reportUrl("costs", { by: "printer" }),
    "departments?report=departments": "/admin/reports/show/departments",
    "people?user=a%26b&report=statement": "/admin/reports/show/statement?user=a%26b",
    "savings?unit=savedSheets": reportUrl("savings", { unit: "savedSheets" }),
    "savings?report=environment": reportUrl("environment"),
    takings: reportUrl("takings"),
    meters: reportUrl("meters"),
  };
  for (const [old, expected] of Object.entries(moves)) {
    const { pathname, searchParams } = new URL(old, "http://box/admin/reports/");
    assert.equal(findNewAddress(pathname, searchParams), expected, old);
  }
});
