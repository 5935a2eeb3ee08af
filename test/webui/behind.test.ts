// Tests where the figures of a report lead: to the jobs or the movements behind them, with all that the report is narrowed to.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ReportView } from "../../daemon/features/reports/routes/reports.ts";
import { addressBehind } from "../../webui/admin/reports/behind.ts";

const total = { key: "", name: "Total", values: [9] };
const report = (by: ReportView["by"]) => ({ by, from: "2026-12-01", to: "2026-12-31", total });
const row = (key: string, more: object = {}) => ({ key, name: key, values: [3], ...more });
const queryOf = (address: string | undefined): Record<string, string> | undefined =>
  address === undefined ? undefined : Object.fromEntries(new URL(address, "http://box").searchParams);
const days = { from: "2026-12-01", to: "2026-12-31" };

test("a line leads to its jobs within what the report is narrowed to, and the total to all of these", () => {
  const query = { department: "Physics", from: "2026-12-01", limit: "9" };
  assert.deepEqual(queryOf(addressBehind(report("activity"), query, row("P-1"))), {
    department: "Physics",
    activity: "P-1",
    ...days,
  });
  assert.deepEqual(queryOf(addressBehind(report("activity"), query, total)), {
    department: "Physics",
    ...days,
  });
  assert.deepEqual(queryOf(addressBehind(report("format"), {}, row("image/png"))), {
    format: "image/png",
    ...days,
  });
});

test("a saving leads to the jobs that made it, and jobs without a department are found, too", () => {
  const column = { saved: "black" } as const;
  assert.deepEqual(queryOf(addressBehind(report("department"), {}, row(""), column)), {
    department: "",
    saved: "black",
    ...days,
  });
  assert.deepEqual(queryOf(addressBehind(report("department"), {}, total, { saved: "any" })), {
    saved: "any",
    ...days,
  });
});

test("a sum of what stands in no line leads nowhere; a movement leads to the ledger", () => {
  assert.equal(addressBehind(report("department"), {}, row("", { isRest: true })), undefined);
  assert.equal(addressBehind(report("user"), {}, row("")), undefined);
  assert.match(
    addressBehind(report("transaction"), {}, row("top-up till.desk")) ?? "",
    /^\/admin\/ledger\?kind=top-up&/,
  );
});

test("a number of faults leads to these faults of this printer", () => {
  const query = { from: "2026-12-01" };
  const list = addressBehind(report("device"), query, row("printer hall"), { cause: "jam" });
  assert.match(list ?? "", /^\/admin\/reports\/alerts\?/);
  assert.deepEqual(queryOf(list), { printer: "hall", cause: "jam", ...days });
  assert.deepEqual(queryOf(addressBehind(report("device"), query, row("box lycée nord"))), {
    box: "lycée nord",
    ...days,
  });
  assert.deepEqual(queryOf(addressBehind(report("device"), query, total, { cause: "paper" })), {
    cause: "paper",
    ...days,
  });
  assert.equal(addressBehind(report("alert"), query, row("x")), undefined);
});
