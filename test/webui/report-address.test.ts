// Tests the addresses of the console's reports.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isAboutDevices, listReportsOf, reportUrl } from "../../webui/admin/reports/report-address.ts";

test("a link to a report opens the first tab that has it and keeps the filters", () => {
  assert.equal(reportUrl("costs"), "/admin/reports/departments?report=costs");
  assert.equal(
    reportUrl("statement", { user: "a&b", report: "costs" }),
    "/admin/reports/people?user=a%26b&report=statement",
  );
});

test("technicians get the printers' reports on operations, alerts and meters only", () => {
  assert.deepEqual(listReportsOf("printers").filter(isAboutDevices), ["operations", "alerts", "meters"]);
});
