// Tests the extra details that a job's ledger row carries for use in reports. They describe the moment when
// the job ended.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, PriceName, PrinterName } from "#domain/ids.ts";
import type { DocumentFacts } from "#domain/jobs/document.ts";
import type { JobRow } from "#domain/money/ledger.ts";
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
  pages,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";

const j1 = "j1" as JobId;
const plan: DocumentFacts = {
  pages: [
    { color: false, size: "a4" },
    { color: true, size: "a4" },
    { color: false, size: "a4" },
    { color: true, size: "a3" },
    { color: false, size: "a4" },
  ],
  copiesInside: 1,
  engine: "test",
};

function rowOf(world: World, sides: number): JobRow | undefined {
  const job = { ...jobOf("j1", plan), source: "portal" as const };
  acceptTestJob(world, { ...job, ticket: { ...job.ticket, sides: "two-sided-long-edge" } });
  const reserved = world.must({ name: "reserve", by: asAmelie, job: j1, printer: hall, settler: box });
  assert.ok(!isRefusal(reserved));
  world.must({ name: "settle", by: byBox, reservation: reserved.id, evidence: printedEvidence(sides) });
  return world.rows.find((row): row is JobRow => row.kind === "job");
}

test("a job's ledger row holds its owner's department and groups, format, submission method, sides by size and duplex sheets", () => {
  const world = createSchool();
  world.must({
    name: "change-user",
    by: operator,
    user: amelie,
    change: { department: "3eB", groups: ["pupils"] },
  });
  const row = rowOf(world, 5);
  const sides = { a4: [3, 1], a3: [0, 1] };
  assert.deepEqual(row?.report, {
    department: "3eB",
    groups: ["pupils"],
    format: "application/pdf",
    source: "portal",
    sides,
    twoSided: 2,
  });
});

test("a job's ledger row records a rule's savings for the pages actually printed", () => {
  const world = createSchool(money(1_000_000));
  const capabilities = {
    makeModel: "x",
    formats: ["application/pdf"],
    color: true,
    duplex: true,
    copies: 999,
    media: [],
    askedAt: 0,
    colorModes: ["auto", "color", "monochrome"],
  };
  world.must({ name: "report-printer", by: operator, printer: hall, capabilities });
  const rules = [{ id: "black", when: { color: true }, action: { do: "black" } }] as const;
  world.must({ name: "set-rules", by: operator, zone: "UTC", rules });
  acceptTestJob(world, jobOf("j1", buildDocumentFacts(0, 4)));
  const reserved = world.must({ name: "reserve", by: asAmelie, job: j1, printer: hall, settler: box });
  assert.ok(!isRefusal(reserved));
  world.must({
    name: "settle",
    by: byBox,
    reservation: reserved.id,
    evidence: printedEvidence(2, "aborted"),
  });
  assert.deepEqual(savedIn(world), { black: { amount: 3_000, sides: 2, sheets: 0 } });
});

test("savings are recorded for uncollected jobs and for jobs moved to a cheaper printer", () => {
  const world = createSchool(money(1_000_000));
  acceptTestJob(world, jobOf("j1", buildDocumentFacts(3)));
  world.must({ name: "cancel-job", by: byBox, job: j1, reason: "retention" });
  assert.deepEqual(savedIn(world), { "not-released": { amount: 1_500, sides: 3, sheets: 3 } });

  const copier = "copier" as PrinterName;
  const profile = { name: "low" as PriceName, mono: money(200), color: money(2000), sizes: {} };
  world.must({ name: "set-price", by: operator, profile });
  world.must({
    name: "set-printer",
    by: operator,
    printer: copier,
    uri: "folder:/paper/copier",
    price: profile.name,
  });
  world.must({
    name: "set-queue",
    by: operator,
    makeDefault: true,
    queue: { name: pages, mode: "pull", printers: [hall, copier] },
  });
  const action = { do: "redirect", printer: copier } as const;
  world.must({
    name: "set-rules",
    by: operator,
    zone: "UTC",
    rules: [{ id: "long", when: { pagesOver: 5 }, action }],
  });
  acceptTestJob(world, jobOf("j2", buildDocumentFacts(10)));
  const release = { name: "reserve", by: asAmelie, job: "j2" as JobId, settler: box } as const;
  const refusal = world.execute({ ...release, printer: hall });
  assert.ok(isRefusal(refusal) && refusal.refused === "rule-redirects");
  world.must({ name: "record-refusal", by: asAmelie, job: release.job, printer: hall, refusal });
  const reserved = world.must({ ...release, printer: copier });
  assert.ok(!isRefusal(reserved));
  world.must({ name: "settle", by: byBox, reservation: reserved.id, evidence: printedEvidence(10) });
  assert.deepEqual(savedIn(world), { cheaper: { amount: 3_000, sides: 10, sheets: 0 } });
});

test("an accepted printer suggestion counts as a saving, and a declined one as a missed saving", () => {
  const world = createSchool(money(1_000_000));
  const copier = "copier" as PrinterName;
  const profile = { name: "low" as PriceName, mono: money(200), color: money(2000), sizes: {} };
  world.must({ name: "set-price", by: operator, profile });
  world.must({
    name: "set-printer",
    by: operator,
    printer: copier,
    uri: "folder:/paper/copier",
    price: profile.name,
  });
  world.must({
    name: "set-queue",
    by: operator,
    makeDefault: true,
    queue: { name: pages, mode: "pull", printers: [hall, copier] },
  });
  const action = { do: "suggest", printer: copier } as const;
  world.must({
    name: "set-rules",
    by: operator,
    zone: "UTC",
    rules: [{ id: "long", when: { pagesOver: 5 }, action }],
  });
  const saved = { amount: 3_000, sides: 10, sheets: 0 };
  for (const [id, where, expected] of [
    ["j1", { printer: hall }, { declined: saved }],
    ["j2", { printer: copier, instead: hall }, { cheaper: saved }],
  ] as const) {
    acceptTestJob(world, jobOf(id, buildDocumentFacts(10)));
    const reserved = world.must({ name: "reserve", by: asAmelie, job: id as JobId, settler: box, ...where });
    assert.ok(!isRefusal(reserved));
    world.must({ name: "settle", by: byBox, reservation: reserved.id, evidence: printedEvidence(10) });
    assert.deepEqual(savedIn(world), expected);
  }
});

const savedIn = (world: World): unknown =>
  world.rows.findLast((row): row is JobRow => row.kind === "job")?.report?.saved;
