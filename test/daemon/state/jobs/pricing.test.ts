// Tests pricing. An option that the printer lacks is refused at the quote, because silently dropping it would
// print something that was not paid for.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, PriceName, PrinterName, ReservationId } from "#domain/ids.ts";
import { type PriceProfile, pricesAt } from "#domain/jobs/charges/price.ts";
import type { PriceChange } from "#domain/jobs/charges/price-change.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { priceRelease } from "#state/decide/jobs/payer-and-print-checks.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import {
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  operator,
  pages,
  printedEvidence,
} from "../school.ts";
import { box } from "../world.ts";

for (const [feature, wanted] of [
  ["print-color-mode", { color: "monochrome" }],
  ["number-up", { numberUp: 16 }],
  ["page-ranges", { pageRanges: [[1, 1]] }],
  ["media", { media: "iso_a3_297x420mm" }],
] as const) {
  test(`a job with ${feature} that the printer would ignore is refused, naming a capable printer`, () => {
    const world = createSchool();
    const lobby = "lobby" as typeof hall;
    world.must({ name: "set-printer", by: operator, printer: lobby, uri: "folder:/paper/lobby" });
    const queue = {
      name: pages,
      mode: "pull",
      printers: [hall, lobby],
      leastStrength: "named",
      tell: "auto",
    } as const;
    world.must({ name: "set-queue", by: operator, makeDefault: false, queue });
    const little = {
      makeModel: "x",
      formats: ["application/pdf"],
      color: true,
      duplex: true,
      copies: 999,
      media: [],
      askedAt: 0,
    };
    const able = {
      ...little,
      colorModes: ["monochrome"],
      numberUp: [1, 16],
      pageRanges: true,
      media: ["iso_a4_210x297mm", "iso_a3_297x420mm"],
    };
    world.must({ name: "report-printer", by: byBox, printer: hall, capabilities: little });
    world.must({ name: "report-printer", by: byBox, printer: lobby, capabilities: able });
    world.must({ name: "accept-job", by: byBox, job: jobOf("j1", buildDocumentFacts(5, 5)) });
    const reserveAt = (printer: typeof hall) =>
      world.execute({
        name: "reserve",
        by: asAmelie,
        job: "j1" as JobId,
        printer,
        ticket: { ...plainTicket, ...wanted },
        settler: box,
      });
    assert.deepEqual(reserveAt(hall), {
      refused: "printer-not-compatible",
      with: { name: "hall", feature, other: "lobby" },
    });
    assert.ok(!isRefusal(reserveAt(lobby)));
  });
}

test("a printer without colour prints a colour page in black, and that is what it costs", () => {
  const world = createSchool();
  world.must({ name: "accept-job", by: byBox, job: jobOf("j1", buildDocumentFacts(2, 1)) });
  const capabilities = {
    makeModel: "x",
    formats: ["application/pdf"],
    color: false,
    duplex: true,
    copies: 999,
    media: [],
    askedAt: 0,
  };
  world.must({ name: "report-printer", by: byBox, printer: hall, capabilities });
  const { id } = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    ticket: plainTicket,
    settler: box,
  });
  const reservation = world.get(keys.reservation(id)) as Reservation;
  assert.deepEqual([reservation.quote.total, reservation.ticket.color], [1500, "monochrome"]);
});

test("a 50 % staff rate applies to the reservation, charge and breakdown, also for a partial print", () => {
  const world = createSchool();
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "default" as PriceName, groups: { staff: 500, visitor: 2000 } },
  });
  world.must({ name: "change-user", by: operator, user: amelie, change: { groups: ["visitor", "staff"] } });
  world.must({ name: "accept-job", by: byBox, job: jobOf("j1", buildDocumentFacts(3)) });
  const reserve = {
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    ticket: plainTicket,
    settler: box,
  } as const;
  assert.deepEqual(world.execute({ ...reserve, shown: money(1500) }), {
    refused: "price-changed",
    with: { total: 750 },
  });
  const { id } = world.must({ ...reserve, shown: money(750) });
  // Change the groups and prices; the settlement must still use the price at release.
  world.must({ name: "change-user", by: operator, user: amelie, change: { groups: [] } });
  world.must({ name: "set-price", by: operator, profile: { name: "default" as PriceName, groups: {} } });
  const settled = world.must({
    name: "settle",
    by: byBox,
    reservation: id,
    evidence: printedEvidence(1, "aborted"),
  });
  assert.deepEqual([settled.charged, settled.refunded], [250, 500]);
  const [charge] = world.rows.flatMap((row) => (row.kind === "charge" ? [row] : []));
  assert.deepEqual(
    charge?.lines?.map(({ group, permille, amount }) => [group, permille, amount]),
    [
      [undefined, 1000, 500],
      ["staff", 500, -250],
    ],
  );
  assert.deepEqual(world.breaches(), []);
});

test("a price scheduled for 1 January starts exactly then, and can be canceled beforehand", () => {
  const world = createSchool();
  world.must({ name: "accept-job", by: byBox, job: jobOf("j1", buildDocumentFacts(2)) });
  const price = (): number | undefined => {
    const priced = priceRelease(
      { get: (key: string) => world.get(key), at: world.now, today: world.now } as View,
      world.get(keys.job("j1" as JobId)) as Job,
      hall,
      plainTicket,
    );
    return isRefusal(priced) ? undefined : priced.quote.total;
  };
  const now = world.now;
  const from = world.now + 12 * 24 * 3_600_000;
  const profile = world.get(keys.price("default" as PriceName)) as PriceProfile;
  world.must({ name: "set-price", by: operator, profile: { name: profile.name, mono: money(9_000), from } });
  assert.equal(price(), 2 * profile.mono);
  world.now = from - 1;
  assert.equal(price(), 2 * profile.mono);
  world.now = from;
  assert.equal(price(), 18_000);
  const changed = world.must({
    name: "set-price",
    by: operator,
    profile: { name: profile.name, sheet: money(10) },
  });
  assert.deepEqual(
    [changed.mono, changed.sheet, changed.next],
    [9_000, 10, undefined],
    "what came later is what there is now",
  );

  world.now = now;
  world.must({ name: "set-price", by: operator, profile: { name: profile.name, mono: money(700), from } });
  world.must({ name: "set-price", by: operator, profile: { name: profile.name, from: "never" } });
  world.now = from;
  assert.equal(price(), 2 * 9_000 + 20, "it was called off");
});

test("a price changed today also applies to scheduled future price lists that do not override it", () => {
  const world = createSchool();
  const name = "default" as PriceName;
  const set = (change: Omit<PriceChange, "name">): PriceProfile =>
    world.must({ name: "set-price", by: operator, profile: { name, ...change } });
  const from = world.now + 12 * 24 * 3_600_000;
  // The admin console's price form sends every field, even those that were not edited. These are the unedited
  // ones.
  const asTheyAre = {
    color: money(2_000),
    sizes: { a3: 2_000, a5: 1_000 },
    duplex: 1_000,
    sheet: money(0),
    finishing: money(0),
    vat: 0,
  };
  set({ ...asTheyAre, mono: money(600), groups: { visitor: 2_000 }, from });
  set({ groups: { staff: 500 }, finishing: money(200), vat: 200 });
  set({ mono: money(550), sizes: { a3: 1_800 } });
  assert.deepEqual([pricesAt(set({}), world.now).mono, pricesAt(set({}), from).mono], [550, 600]);
  const { groups, finishing, vat, sizes, color } = pricesAt(set({}), from);
  assert.deepEqual(
    { groups, sizes, color },
    { groups: { staff: 500, visitor: 2_000 }, sizes: { a3: 1_800 }, color: 2_000 },
  );
  assert.deepEqual([finishing, vat], [200, 200]);
});

test("scheduling a black price and then a colour price for one future date stores both, and leaves today's prices unchanged", () => {
  const world = createSchool();
  const name = "default" as PriceName;
  const from = world.now + 12 * 24 * 3_600_000;
  world.must({ name: "set-price", by: operator, profile: { name, mono: money(600), from } });
  const { mono, color, next } = world.must({
    name: "set-price",
    by: operator,
    profile: { name, color: money(2_500), from },
  });
  assert.deepEqual([mono, color, next?.mono, next?.color], [500, 2_000, 600, 2_500]);
});

test("a form opened before scheduled prices took effect does not restore the old ones", () => {
  const world = createSchool();
  const name = "default" as PriceName;
  const from = world.now + 12 * 24 * 3_600_000;
  const seen = world.must({ name: "set-price", by: operator, profile: { name, mono: money(600), from } });
  const asSeen = {
    name: "set-price",
    by: operator,
    profile: { name, mono: seen.mono, vat: 200 },
    version: seen.version ?? 0,
  } as const;
  world.now = from;
  assert.deepEqual(world.execute(asSeen), { refused: "changed-meanwhile", with: { kind: "price", name } });
  const { version = 0 } = pricesAt(seen, world.now);
  assert.deepEqual(
    [world.must({ ...asSeen, version }).mono, isRefusal(world.execute({ ...asSeen, version }))],
    [500, true],
  );
});

test("changing a shared price profile affects all three printers, but not earlier jobs", () => {
  const world = createSchool();
  const name = "standard" as PriceName;
  const printers = ["north", "south", "west"] as PrinterName[];
  world.must({
    name: "set-price",
    by: operator,
    profile: { name, mono: money(500), color: money(2000), sizes: { a3: 2000 } },
  });
  for (const printer of printers)
    world.must({ name: "set-printer", by: operator, printer, uri: `folder:/paper/${printer}`, price: name });
  world.must({
    name: "set-queue",
    by: operator,
    makeDefault: true,
    queue: { name: pages, mode: "pull", printers },
  });
  const release = (printer: PrinterName, id: string): ReservationId => {
    world.must({ name: "accept-job", by: byBox, job: jobOf(id, buildDocumentFacts(2)) });
    return world.must({ name: "reserve", by: asAmelie, job: id as JobId, printer, settler: box }).id;
  };
  const settle = (reservation: ReservationId): number =>
    world.must({ name: "settle", by: byBox, reservation, evidence: printedEvidence(2) }).charged;
  for (const [i, printer] of printers.entries()) settle(release(printer, `j1${i}`));
  const underWay = printers.map((printer, i) => release(printer, `j2${i}`));
  world.must({ name: "set-price", by: operator, profile: { name, mono: money(800) } });
  for (const reservation of [...underWay, ...printers.map((printer, i) => release(printer, `j3${i}`))])
    settle(reservation);
  assert.deepEqual(
    world.rows.flatMap((row) => (row.kind === "job" ? [[row.printer, row.charged]] : [])),
    [1000, 1000, 1600].flatMap((charged) => printers.map((printer) => [printer, charged])),
  );
});
