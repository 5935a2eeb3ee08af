// Tests that reports label each money movement by where the credit came from, never by the name of an
// internal ledger account.

import assert from "node:assert/strict";
import { test } from "node:test";
import { movements } from "#domain/money/movement.ts";
import { noSums } from "#domain/reports/report.ts";
import { transactionsTable } from "#features/reports/money-tables.ts";
import { reportToCsv } from "./whole-files.ts";

test("each source of credit has its own label in reports, in both languages", () => {
  const ways = Object.values(movements).map(
    ({ kind, account }) => `${kind} ${account === "till" ? "till.hall" : account}`,
  );
  const lines = ways.map((key) => ({ ...noSums, key, jobs: 1, charged: 100 }));
  for (const language of ["fr", "en"] as const) {
    const parts = {
      name: "transactions",
      language,
      currency: "EUR",
      period: { from: "2026-01-01", to: "2026-01-31" },
    } as const;
    const table = transactionsTable(parts, {
      lines,
      total: { ...noSums, jobs: 8, charged: 800 },
      unknown: noSums,
      upTo: 1,
    });
    const names = table.rows.map(({ name }) => name);
    assert.equal(new Set(names).size, ways.length, names.join(", "));
    for (const name of names) assert.doesNotMatch(name, /till\.|payouts|adjustment/);
    assert.deepEqual(
      names.filter((name) => name.includes("correction")),
      ["correction"],
    );
    // Programs find a line of the CSV file by the name that it was released with.
    assert.match(reportToCsv(table, language), /correction \((crédits offerts|free credit)\)/);
  }
});
