// Lives the same days twice, once with a mistake that is taken back at the end, and compares what remains.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { sumPayments } from "#books/reports/payment-sums.ts";
import { type CommandId, type RowId, rowId, takeBackCommandId } from "#domain/ids.ts";
import { isQuotaAccount } from "#domain/limits/quota.ts";
import type { Account } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs } from "#domain/time-units.ts";
import { fc } from "#test/runner/properties.ts";
import { amelie, operator as by, desk } from "../school.ts";
import { Bursary, euro, pagePrice, zone } from "./pockets.ts";

const bookings = ["payment", "till payment", "gift", "longer gift", "raise", "cut"] as const;
type Booking = (typeof bookings)[number];

/** An amount is `n` pages' worth. */
interface Step<Kind = Booking | "print" | "night"> {
  readonly kind: Kind;
  readonly n: number;
}

const stepOf = <Kind>(kinds: readonly Kind[]): fc.Arbitrary<Step<Kind>> =>
  fc.record({ kind: fc.constantFrom(...kinds), n: fc.integer({ min: 1, max: 20 }) });

/** Amélie has a quota, and an overdraft so that no step is refused for money. */
function createSite(): Bursary {
  const site = new Bursary();
  site.world.must({ name: "change-user", by, user: amelie, change: { overdraft: money(100 * euro) } });
  const quota = {
    owner: { kind: "user", name: amelie },
    span: "year",
    zone,
    limits: { pages: 1_000 },
  } as const;
  site.world.must({ name: "set-quota", by, quota });
  return site;
}

/** Returns the row that a booking writes. */
function take(site: Bursary, { kind, n }: Step): RowId {
  const id = `http.desk.${site.id()}` as CommandId;
  const booking = { by, id, user: amelie, amount: money(n * pagePrice), reason: "Desk" };
  if (kind === "print") site.print(amelie, n);
  else if (kind === "night") site.wait(1, amelie);
  else if (kind === "payment") site.world.must({ name: "top-up", ...booking });
  else if (kind === "till payment")
    site.world.must({ name: "top-up", ...booking, till: { name: desk.name, form: "cash" } });
  else if (kind === "raise") site.world.must({ name: "adjust", ...booking });
  else if (kind === "cut") site.world.must({ name: "adjust", ...booking, amount: money(-booking.amount) });
  else
    site.world.must({
      name: "grant-credit",
      ...booking,
      zone,
      next: kind === "gift" ? "2098-01-01" : "2099-01-01",
    });
  return rowId(id, 0);
}

/** Returns how much of the row was said to be spent. */
function takeBack(site: Bursary, { kind, n }: Step<Booking>, row: RowId): number {
  if (kind === "till payment") return isRefusal(site.takeBack(row)) ? assert.fail() : 0;
  const undo = {
    by,
    id: takeBackCommandId(row),
    user: amelie,
    row,
    after: site.account(amelie).n,
    reason: "Typo",
  };
  const outcome = site.world.execute({ name: "take-back-top-up", ...undo });
  if (!isRefusal(outcome)) return outcome.spent ?? 0;
  assert.deepEqual(outcome, { refused: "cannot-undo", with: { spent: 1 } });
  return n * pagePrice;
}

const listQuotas = ({ world }: Bursary): Account[] =>
  [...world.records]
    .flatMap(([key, { value }]) => (key.startsWith("/q/account/") ? (value as Account) : []))
    .filter(({ id }) => isQuotaAccount(id));

/** Reads the takings of each day from `first` to today. */
function readTakings({ world }: Bursary, first: number, span = dayMs): unknown[] {
  const books = new BooksFile(":memory:");
  books.append(world.rows, { incarnation: "i", revision: 1 });
  const days = [];
  for (let from = first; from <= world.now; from += span)
    days.push(sumPayments(books, { from, to: from + span }).lines);
  books.close();
  return days;
}

test("a row that is taken back leaves pockets, quotas and takings as without it, or says what was spent", async () => {
  const story = fc.record({
    before: fc.array(stepOf([...bookings.filter((kind) => kind !== "cut"), "print", "night"] as const), {
      maxLength: 4,
    }),
    mistake: stepOf(bookings),
    after: fc.array(stepOf(["payment", "till payment", "gift", "longer gift", "print", "night"] as const), {
      maxLength: 5,
    }),
  });
  const leavesNoTrace = fc.property(story, ({ before, mistake, after }) => {
    const [right, wrong] = [createSite(), createSite()];
    const start = right.world.now;
    for (const step of [...before, ...after]) take(right, step);
    for (const step of before) take(wrong, step);
    const row = take(wrong, mistake);
    for (const step of after) take(wrong, step);
    const [ownBefore] = wrong.pockets(amelie);
    const spent = takeBack(wrong, mistake, row);

    const isGift = mistake.kind.endsWith("gift");
    const { balance, grants } = wrong.account(amelie);
    assert.equal(balance, right.account(amelie).balance + (isGift ? spent : 0));
    if (isGift) assert.equal(wrong.pockets(amelie)[0], ownBefore);
    // A print takes free credit first, so it can have taken other money than it would have without the mistake.
    const hasPrinted = after.some(({ kind }) => kind === "print");
    if (!hasPrinted || !(isGift || mistake.kind === "cut"))
      assert.deepEqual(grants, right.account(amelie).grants);
    if (hasPrinted) assert.notDeepEqual(listQuotas(wrong), []);
    assert.deepEqual(listQuotas(wrong), listQuotas(right));
    assert.deepEqual(readTakings(wrong, start), readTakings(right, start));
    assert.deepEqual(wrong.world.breaches(), []);
  });
  await fc.assert(leavesNoTrace, { numRuns: 100 });
});

test("a payment that is taken back after its month was closed lowers the takings of the day of the undo", () => {
  const site = createSite();
  const start = site.world.now;
  const payment = { kind: "payment", n: 20 } as const;
  const row = take(site, payment);
  const to = start + 40 * dayMs;
  site.wait(41);
  const month = new Date(start).toISOString().slice(0, 7);
  site.world.must({
    name: "close-month",
    by,
    closing: { month, from: start, to, zone, currency: "EUR", site: "School", budgets: [], silentBoxes: [] },
  });
  takeBack(site, payment, row);
  assert.deepEqual(readTakings(site, start, to - start), [
    [{ account: "cash", payments: 1, taken: euro, returned: 0 }],
    [{ account: "cash", payments: -1, taken: -euro, returned: 0 }],
  ]);
});
