// Tests the running account of leases against the simulated dealers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { completeInvoice } from "#features/leases/invoices.ts";
import { routes } from "#features/leases/routes.ts";
import type { InvoiceCheck } from "#features/leases/rules/lease-account.ts";
import { checkInvoices, computeCost, typeInvoice, typeLeases } from "./customer.ts";
import { honestHistory } from "./dealer.ts";
import { OVERBILLINGS, overbill } from "./overbillings.ts";
import { sum } from "./papers.ts";
import { isProvable } from "./uncertainty.ts";

const sites = Array.from({ length: 48 }, (_, seed) => {
  const history = honestHistory(seed);
  return { seed, history, leases: typeLeases(history) };
});
const plantsOfEachKind = 3;

const listAccused = (checks: readonly InvoiceCheck[]): InvoiceCheck[] =>
  checks.filter(({ verdict, amount }) => verdict === "over" || verdict === "above" || amount > 0);

test("the API takes every figure that the customer types", () => {
  const { body } = routes["POST /api/v1/leases/{printer}/invoices"];
  for (const { history, leases } of sites)
    for (const entry of leases.flatMap((lease) =>
      history.invoices.flatMap((each) => typeInvoice(lease, each)),
    ))
      assert.deepEqual(completeInvoice(body.parse(entry)), entry);
});

test("none of a thousand honest invoices is accused, during its contract or after it", () => {
  assert.ok(sum(sites, ({ history }) => history.invoices.length) >= 1_000);
  for (const {
    seed,
    history: { invoices },
    leases,
  } of sites)
    for (const today of [invoices[seed % invoices.length]?.issued, undefined])
      assert.deepEqual(listAccused(checkInvoices(leases, invoices, today)), [], `seed ${seed}`);
});

test("each kind of overbilling is found where it exceeds the uncertainty of the readings", () => {
  for (const kind of OVERBILLINGS) {
    let found = 0;
    for (const { seed, history, leases } of sites) {
      const planted = found < plantsOfEachKind && overbill(history, kind, seed);
      if (!planted || !isProvable(history, planted)) continue;
      assert.notEqual(
        listAccused(checkInvoices(leases, planted.invoices)).length,
        0,
        `${kind}, seed ${seed}`,
      );
      found++;
    }
    assert.ok(found > 0, kind);
  }
});

test("an overbilling is found when a machine leaves its pool, or ends its lease early", () => {
  for (const [seed, kind] of [
    [7075, "indexes-overlap"],
    [7073, "pages-added"],
  ] as const) {
    const history = honestHistory(seed);
    const { invoices, invoice } = overbill(history, kind, seed) ?? assert.fail();
    const accused = listAccused(checkInvoices(typeLeases(history), invoices));
    assert.deepEqual(
      accused.map((check) => check.invoice.number),
      [invoice],
      kind,
    );
  }
});

test("the true cost of each year is within 0.5 % of what the contract makes due", () => {
  // The dealer counts a prepaid block when it is bought, and Quoin counts its pages when they are made.
  const read = sites.filter(
    ({ history }) => history.coverage === "daily" && history.contract.formula !== "blocks",
  );
  assert.ok(read.length >= 10);
  for (const { seed, history, leases } of read)
    for (const year of history.yearlyCosts)
      assert.ok(Math.abs(computeCost(leases, year) / year.cost - 1) < 0.005, `seed ${seed}`);
});
