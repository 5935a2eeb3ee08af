// Tests prints that bypass the box and are only reported: each is recorded once with its price, and charged
// to nobody.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type JobId, type PrinterName, userAccount } from "#domain/ids.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { isRefusal } from "#domain/refusal.ts";
import { type CountedPrint, maxCountedPerCommand } from "#features/print-servers/rules/counted-print.ts";
import { keys } from "#state/storage/keys.ts";
import { amelie, createSchool, hall, operator } from "#test/daemon/state/school.ts";

const day = 86_400_000;

test("a print imported from a log is recorded once on its own date, priced but not charged", () => {
  const world = createSchool();
  const before = JSON.stringify(world.get(keys.account(userAccount(amelie))));
  const print: CountedPrint = {
    job: "log-1" as JobId,
    number: 12,
    at: world.now - 7 * day,
    named: "amelie",
    user: amelie,
    title: "Cours",
    impressions: 3,
  };
  const command = {
    name: "count-prints",
    by: operator,
    printer: hall,
    prints: [print, { ...print, job: "log-2" as JobId, twoSided: true }],
  } as const;
  assert.deepEqual(world.must(command), { counted: 2, impressions: 6 });
  assert.deepEqual(world.must(command), { counted: 0, impressions: 0 });
  const rows = world.rows.filter((row): row is JobRow => row.kind === "job");
  assert.deepEqual(
    rows.map(({ at, user, title, impressions, sheets, charged, verified }) => [
      world.now - at,
      user,
      title,
      impressions,
      sheets,
      charged,
      verified,
    ]),
    [
      [7 * day, amelie, "Cours", 3, 3, 0, false],
      [7 * day, amelie, "Cours", 3, 2, 0, false],
    ],
  );
  assert.ok(rows.every(({ price = 0 }) => price > 0));
  assert.equal(JSON.stringify(world.get(keys.account(userAccount(amelie)))), before);
  assert.deepEqual(world.get(keys.messages(amelie)) ?? [], []);
});

test("importing too many logged prints at once, or for an unknown printer, is refused", () => {
  const world = createSchool();
  const print: CountedPrint = {
    job: "log-1" as JobId,
    number: 1,
    at: world.now,
    named: "",
    title: "",
    impressions: 1,
  };
  const prints = Array.from({ length: maxCountedPerCommand + 1 }, () => print);
  assert.ok(isRefusal(world.execute({ name: "count-prints", by: operator, printer: hall, prints })));
  assert.ok(
    isRefusal(
      world.execute({
        name: "count-prints",
        by: operator,
        printer: "nowhere" as PrinterName,
        prints: [print],
      }),
    ),
  );
});
