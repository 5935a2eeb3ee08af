// Tests that reports preserve history. If a user changes department, that month's usage is split between the
// two departments. A refund is attributed in the same way as the charge that it refunds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { computeReport } from "#books/reports/report-queries.ts";
import { type CommandId, refundCommandId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  operator,
  printedEvidence,
} from "#test/daemon/state/school.ts";
import { box, type World } from "#test/daemon/state/world.ts";

const march = (day: number): number => Date.UTC(2026, 2, day, 10);

function print(world: World, name: string, pages: number) {
  const job = jobOf(name, buildDocumentFacts(pages));
  acceptTestJob(world, job);
  const reserved = world.must({ name: "reserve", by: asAmelie, job: job.id, printer: hall, settler: box });
  assert.ok(!isRefusal(reserved));
  world.must({ name: "settle", by: byBox, reservation: reserved.id, evidence: printedEvidence(pages) });
  return reserved.id;
}

test("after a user changes department, reports show their earlier prints, and refunds of those, under the old department", () => {
  const world = createSchool();
  const join = (department: string): void =>
    void world.must({ name: "change-user", by: operator, user: amelie, change: { department } });
  world.now = march(1);
  join("Physics");
  const first = print(world, "j1", 4);
  world.now = march(15);
  join("Music");
  print(world, "j2", 3);
  world.now = march(20);
  const refund = { user: amelie, reservation: first, amount: money(500), reason: "too pale", by: operator };
  world.must({ name: "refund", id: refundCommandId(first) as CommandId, ...refund });
  const books = new BooksFile(":memory:");
  books.append(world.rows, { incarnation: "i", revision: 1 });
  const { lines } = computeReport(books, { by: "department", from: march(0), to: march(32) });
  assert.deepEqual(
    lines.map(({ key, mono, charged }) => ({ key, mono, charged })),
    [
      { key: "Music", mono: 3, charged: 1_500 },
      { key: "Physics", mono: 4, charged: 2_000 - 500 },
    ],
  );
});
