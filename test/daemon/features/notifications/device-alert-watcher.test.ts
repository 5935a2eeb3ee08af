// Tests the operations report on printers and boxes: how alerts are detected, how they are recorded in a real
// ledger, and their totals for a period.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import type { LedgerReader } from "#books/ledger-reader.ts";
import { listAlerts, sumDeviceAlerts } from "#books/searches/alerts.ts";
import { defined } from "#domain/defined.ts";
import { type BoxId, type CommandId, revenueAccount, rowId, type UserId, userAccount } from "#domain/ids.ts";
import type { AlertRow, Row } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { AlertWatch, watchAlerts } from "#features/notifications/device-alert-watcher.ts";
import { listCurrentAlerts, readPrinterHistory } from "#features/printers/printer-alerts.ts";
import { handlers } from "#features/reports/handlers.ts";
import { Fault } from "#runtime/faults.ts";
import { contraLeg } from "#state/decide/money/legs.ts";
import { discardingLog } from "#test/daemon/printing/spool-fixture.ts";
import { byBox, hall, operator } from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";
import { newDirectory, removeDirectory, until } from "#test/e2e/support/box-process.ts";
import { type FakeBox, fakeBox } from "#test/fakes/api/api-box.ts";
import type { BoxParts } from "#test/fakes/api/api-parts.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { partial } from "#test/fakes/partial.ts";

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const start = Date.UTC(2026, 2, 9, 8);

/**
 * Creates a box with one printer whose condition the test sets. `pass` advances the time while the box checks
 * the printer.
 */
function boxWithPrinter() {
  const clock = new ManualClock(start);
  const fake = fakeBox(clock);
  fake.world.must({ name: "set-printer", by: operator, printer: hall, uri: "ipp://192.0.2.5/ipp/print" });
  const watch = new AlertWatch(fake.deps);
  const pass = async (ms: number): Promise<void> => {
    for (let gone = 0; gone < ms; gone += 10_000) {
      await watch.poll();
      clock.advance(10_000);
      fake.world.now = clock.now();
    }
  };
  const stands = (state: "idle" | "stopped" | "unreachable" | "unknown", ...reasons: string[]): void =>
    void fake.conditions.set("hall", { name: "hall", state, reasons });
  return { clock, fake, pass, stands };
}

const rowsOf = ({ world }: FakeBox): AlertRow[] =>
  world.rows.filter((row): row is AlertRow => row.kind === "alert");
const summarizeAlerts = (rows: readonly AlertRow[]) =>
  rows.map(({ cause, since, until }) => [
    cause,
    (since - start) / minuteMs,
    ...(until === undefined ? [] : [(until - start) / minuteMs]),
  ]);

/** Builds an on-disk ledger from the rows that the fake box wrote. */
function ledgerOf(fake: FakeBox): BooksFile {
  const books = new BooksFile(":memory:");
  books.append(fake.world.rows, { incarnation: "i", revision: 1 });
  return books;
}

test("repeated jams within five minutes are recorded as one alert, with one start and one end", async () => {
  const { fake, pass, stands } = boxWithPrinter();
  stands("idle");
  await pass(2 * minuteMs);
  for (let again = 0; again < 3; again++) {
    stands("stopped", "media-jam-error");
    await pass(minuteMs);
    stands("idle");
    await pass(minuteMs);
  }
  await pass(6 * minuteMs);
  assert.deepEqual(summarizeAlerts(rowsOf(fake)), [
    ["jam", 2],
    ["jam", 2, 7],
  ]);
});

test("alerts seen by an offline box reach the ledger with their original times on reconnection", async () => {
  const { fake, pass, stands } = boxWithPrinter();
  const { execute: propose } = fake.deps.accounting;
  fake.deps.accounting.execute = () =>
    Promise.reject(new Fault("store-unavailable", "cut off", { retry: "later" }));
  stands("stopped", "media-empty");
  await pass(10 * minuteMs);
  stands("idle");
  await pass(20 * minuteMs);
  assert.deepEqual(rowsOf(fake), []);
  fake.deps.accounting.execute = propose;
  await pass(minuteMs);
  assert.deepEqual(summarizeAlerts(rowsOf(fake)), [
    ["paper", 0],
    ["paper", 0, 10],
  ]);
});

test("a printer unreachable from two boxes has one offline alert, until both reach it again", () => {
  const { fake, clock } = boxWithPrinter();
  const other = "box-2" as BoxId;
  const reportAlert = (by: BoxId, id: string, until?: number): void =>
    void fake.world.must({
      name: "report-alert",
      by: byBox,
      box: by,
      id: id as CommandId,
      device: { kind: "printer", name: "hall" },
      cause: "offline",
      since: clock.now(),
      ...defined({ until }),
    });
  reportAlert(box, "a1");
  reportAlert(other, "a2");
  reportAlert(box, "a3", clock.now());
  assert.equal(rowsOf(fake).length, 1);
  reportAlert(other, "a4", clock.now());
  assert.equal(rowsOf(fake).length, 2);
});

test("the report of alerts per printer gives as many jams, supply alerts and outages as that printer's alert list has", async () => {
  const { fake, clock, pass, stands } = boxWithPrinter();
  fake.conditions.set("hall", {
    name: "hall",
    state: "idle",
    reasons: [],
    supplies: [{ name: "Black Toner", level: 4, low: true, colors: [] }],
  });
  await pass(hourMs);
  stands("stopped", "media-jam-error");
  await pass(hourMs);
  stands("unreachable");
  await pass(2 * hourMs);
  const books = ledgerOf(fake);
  const deps: BoxParts = {
    ...fake.deps,
    books: {
      ...fake.deps.books,
      alerts: async (query, limit) => listAlerts(books, query, limit),
      deviceAlerts: async (query, now) => sumDeviceAlerts(books, query, now),
    },
  };
  const ask = async (report: "operations" | "alerts", query: object) => {
    const call = {
      params: { report },
      query: { from: "2026-03-09", to: "2026-03-09", ...query },
      language: "en",
    } as const;
    const table = await handlers["GET /api/v1/reports/{report}"](deps, partial(call));
    assert.ok(!isRefusal(table));
    return table;
  };
  const { columns, rows, total } = await ask("operations", {});
  const printer = rows.find(({ key }) => key === "printer hall");
  const figures = Object.fromEntries(columns.slice(1).map(({ head }, i) => [head, printer?.values[i]]));
  assert.deepEqual(
    [
      figures["Paper jams"],
      figures["Supplies to replace"],
      figures["Offline"],
      figures["Hours out of order"],
      figures["% in order"],
    ],
    [1, 1, 1, 3, 0.25],
  );
  assert.equal(total.values[0], 1);
  for (const [i, { cause }] of columns.slice(1).entries())
    if (cause)
      assert.equal((await ask("alerts", { printer: "hall", cause })).rows.length, printer?.values[i], cause);
  // On the next day only the ongoing alerts count, starting at midnight.
  clock.advance(20 * hourMs);
  const next = (await ask("operations", { from: "2026-03-10", to: "2026-03-10" })).rows.find(
    ({ key }) => key === "printer hall",
  );
  assert.deepEqual([next?.values[0], next?.values[4]], [0, 1]);
  assert.ok((next?.values[5] ?? 0) > 0);
  books.close();
});

test("the alert report shows what a box charged while offline beside its hours offline", () => {
  const { fake } = boxWithPrinter();
  const device = { kind: "box", name: "box-2" } as const;
  const alert = {
    name: "report-alert",
    by: byBox,
    box,
    device,
    cause: "offline",
    since: start - 2 * hourMs,
  } as const;
  fake.world.must({ ...alert, id: "b1" as CommandId, until: start - hourMs });
  const user = "u1" as UserId;
  const charge = (n: number, at: number, of: string): Row => ({
    kind: "charge",
    id: rowId(`settle.${n}`, 0),
    at,
    box: of as BoxId,
    by: byBox,
    user,
    login: "ann",
    legs: [contraLeg(userAccount(user), money(100 * n)), contraLeg(revenueAccount, money(-100 * n))],
  });
  const books = ledgerOf(fake);
  const inside = start - 1.5 * hourMs;
  books.append([charge(1, inside, "box-2"), charge(2, inside, box), charge(4, start, "box-2")], {
    incarnation: "i",
    revision: 2,
  });
  const { devices } = sumDeviceAlerts(books, { from: start - 24 * hourMs, to: start + hourMs }, start);
  assert.deepEqual(devices, [
    { device, counts: { jam: 0, paper: 0, stopped: 0, supply: 0, offline: 1 }, outMs: hourMs, charged: 100 },
  ]);
  books.close();
});

test("removing a printer ends its open alerts", async () => {
  const { fake, pass, stands } = boxWithPrinter();
  stands("unreachable");
  await pass(minuteMs);
  fake.world.must({ name: "remove-printer", by: operator, printer: hall });
  assert.deepEqual(summarizeAlerts(rowsOf(fake)), [
    ["offline", 0],
    ["offline", 0, 1],
  ]);
});

test("a printer's alert history is the same on a box that cannot reach the printer", async () => {
  const { fake, pass, stands } = boxWithPrinter();
  stands("stopped", "media-empty-error");
  await pass(3 * minuteMs);
  stands("idle");
  await pass(7 * minuteMs);
  stands("stopped", "media-jam-error");
  await pass(2 * minuteMs);
  const jam = { cause: "jam", reasons: ["media-jam-error"], since: start + 10 * minuteMs };
  assert.deepEqual(listCurrentAlerts(fake.deps, hall), [jam]);
  // A box that has just restarted does not know the printer's condition either.
  stands("unknown");
  assert.deepEqual(listCurrentAlerts(fake.deps, hall), [jam]);
  const ledger = ledgerOf(fake);
  const alerts: BoxParts["books"]["alerts"] = async (query, limit) => listAlerts(ledger, query, limit);
  const context = { ...fake.deps, books: { ...fake.deps.books, alerts } };
  const printer = fake.deps.accounting.query({ name: "printer", printer: hall });
  assert.ok(printer);
  const paper = { cause: "paper", reasons: ["media-empty-error"], since: start, until: start + 3 * minuteMs };
  assert.deepEqual(await readPrinterHistory(context, printer, 50), {
    alerts: [jam, paper],
    total: 2,
    recentJams: 1,
    waiting: 0,
  });
  assert.deepEqual((await readPrinterHistory(context, printer, 1)).alerts, [jam]);
});

test("a jam that is gone after a restart ends when the box stopped, not when it came back", async () => {
  const { clock, fake, pass, stands } = boxWithPrinter();
  stands("stopped", "media-jam-error");
  await pass(minuteMs);
  stands("idle");
  await pass(minuteMs);
  const restarted = new AlertWatch(fake.deps);
  restarted.lastAliveAt = clock.now();
  clock.advance(100 * hourMs);
  fake.world.now = clock.now();
  await restarted.poll();
  assert.deepEqual(summarizeAlerts(rowsOf(fake)).at(-1), ["jam", 0, 2]);
});

test("a box still records a printer jam after a ledger read fails while it records its own downtime", async (t) => {
  const { clock, fake, stands } = boxWithPrinter();
  const data = await newDirectory();
  await writeFile(join(data, "alive"), String(start - hourMs));
  let looks = 0;
  const deviceAlerts = async () => {
    if (++looks === 1) throw new Error("the ledger is busy");
    return { devices: [], upTo: 0, at: 0 };
  };
  const books = partial<LedgerReader>({ deviceAlerts });
  const watching = watchAlerts({ ...fake.deps, data, books, log: discardingLog });
  t.after(() => watching.stop().then(() => removeDirectory(data)));
  stands("stopped", "media-jam-error");
  await until("both alerts", async () => {
    clock.advance(10_000);
    return rowsOf(fake).some(({ cause }) => cause === "jam") || undefined;
  });
  assert.ok(rowsOf(fake).some(({ cause, since }) => cause === "offline" && since === start - hourMs));
});
