// The same pages, made as a print, as copies and as an order, leave the same rows and the same accounts, under
// every payer, quota and VAT rule.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId, OrderId } from "#domain/ids.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { defaultPrice } from "#state/decide/jobs/price-profiles.ts";
import { createBudgetSchool, lastJobRow, letters, setBudget, setPayer } from "../limits/budget-fixtures.ts";
import {
  changeAmelie,
  formatQuotaUsage,
  person,
  print,
  project,
  sendJob,
  setQuota,
  settle,
} from "../limits/counted-jobs.ts";
import { addCopier, makeCopies } from "../printers/copier-fixtures.ts";
import { amelie, asAmelie, hall, operator } from "../school.ts";
import { box, type World } from "../world.ts";

type Choices = Readonly<Record<string, (world: World) => unknown>>;

const herself = { kind: "user", name: amelie } as const;
const payIn = { by: operator, user: amelie, amount: money(3_000), reason: "term" } as const;

const payers: Choices = {
  "own money": (world) => setPayer(world, herself, { pays: "credit" }),
  "a grant and own money": (world) => {
    setPayer(world, herself, { pays: "credit" });
    world.must({ ...payIn, name: "grant-credit", id: "gift" as CommandId, next: "2026-09-01", zone: "UTC" });
  },
  "an account without a limit": (world) => {
    setPayer(world, herself, { pays: "credit" });
    changeAmelie(world, { limited: false });
  },
  "a budget": () => undefined,
  "a budget without a limit": (world) => setBudget(world, letters, { unlimited: true }),
  "the establishment": (world) => setPayer(world, herself, { pays: "establishment" }),
};

const quotas: Choices = {
  none: () => undefined,
  caps: (world) => {
    setQuota(world, person, { pages: 50, color: 5 });
    setQuota(world, letters, { amount: 90_000 });
    setQuota(world, project, { pages: 50 }, { sheets: true });
  },
  "all offered": (world) => setQuota(world, person, { pages: 50 }, { offered: { beyond: "refuse" } }),
  "some offered": (world) =>
    setQuota(world, person, { pages: 50, color: 1 }, { offered: { beyond: "credit" } }),
  "money offered": (world) => setQuota(world, letters, { amount: 90_000 }, { offered: { beyond: "credit" } }),
};

const taxPrints = (world: World) =>
  world.must({ name: "set-price", by: operator, profile: { name: defaultPrice, vat: 200 } });

const vatRules: Choices = {
  none: () => undefined,
  "with prints": taxPrints,
  "with payments": (world) => {
    taxPrints(world);
    world.must({ name: "set-vat", by: operator, vat: { due: "payment", permille: 100 } });
    world.must({ ...payIn, name: "top-up", id: "taxed" as CommandId });
  },
};

/** Eight black sides and four in colour cost 1.20. */
const price = money(12_000);

function printAsOrder(world: World): void {
  const job = sendJob(world, 8, 4);
  const ofOrder = { user: amelie, order: "o1" as OrderId };
  world.must({ name: "set-print-room", by: operator, room: { open: true, papers: [], bindings: [] } });
  world.must({ name: "place-order", by: asAmelie, ...ofOrder, job, wish: { copies: 1 } });
  world.must({ name: "quote-order", by: operator, ...ofOrder, price });
  world.must({ name: "answer-order", by: asAmelie, ...ofOrder, price });
  settle(world, world.must({ name: "reserve", by: operator, job, printer: hall, settler: box }).id, 12);
}

const pick = <T extends object>(row: T | undefined, ...names: (keyof T)[]): unknown[] =>
  names.map((name) => row?.[name]);

function describeOutcome(steps: readonly ((world: World) => unknown)[]) {
  const world = createBudgetSchool();
  world.must({ ...payIn, name: "top-up", id: "more" as CommandId, amount: money(2_000) });
  changeAmelie(world, { activities: [project.name] });
  world.must(addCopier());
  for (const step of steps) step(world);
  const job = lastJobRow(world);
  assert.equal((job?.charged ?? 0) + (job?.offered?.amount ?? 0) + (job?.price ?? 0), price);
  assert.deepEqual(world.breaches(), []);
  return {
    charges: world.rows
      .filter(isMoneyRow)
      .map((row) =>
        pick(
          row,
          "kind",
          "legs",
          "user",
          "purse",
          "department",
          "activity",
          "grants",
          "quotas",
          "vat",
          "prepaid",
        ),
      ),
    job: pick(
      job,
      "impressions",
      "impressionsColor",
      "sheets",
      "charged",
      "price",
      "offered",
      "purse",
      "activity",
      "printer",
    ),
    report: pick(job?.report, "department", "groups", "sides", "twoSided"),
    quotas: [person, letters, project].map((owner) => formatQuotaUsage(world, owner)),
    accounts: [...world.scan("/q/account/")],
  };
}

for (const [payer, setUpPayer] of Object.entries(payers))
  test(`a print, copies and an order that are paid by ${payer} leave the same rows`, () => {
    for (const [quota, setUpQuota] of Object.entries(quotas))
      for (const [vat, setUpVat] of Object.entries(vatRules)) {
        const after = (make: (world: World) => unknown) => ({
          quota,
          vat,
          ...describeOutcome([setUpPayer, setUpQuota, setUpVat, make]),
        });
        const printed = after((world) => print(world, 8, 4));
        assert.deepEqual(
          after((world) => world.must(makeCopies("c1", 8, 4))),
          printed,
        );
        assert.deepEqual(after(printAsOrder), printed);
      }
  });
