// Tests that a job's ledger row names the sides that were charged as colour.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Core } from "#core.ts";
import type { JobId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { maxDocumentPages, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { money } from "#domain/money/money.ts";
import { planSidePreview } from "#features/jobs/side-preview.ts";
import { previousRelease } from "#state/feature-levels.ts";
import { answerQuery } from "#state/queries.ts";
import { keys, type Meta } from "#state/storage/keys.ts";
import { colorSidesSentence } from "#words/printing/color-sides.ts";
import {
  asAmelie,
  buildDocumentFacts,
  byBox,
  colorCapabilities,
  createSchool,
  hall,
  jobOf,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";

/** In `pages`, a C is a page with colour. */
function holdJob(pages: string, ticket: Partial<Ticket> = {}): World {
  const world = createSchool(money(50_000_000));
  const capabilities = { ...colorCapabilities, numberUp: [1, 2] };
  world.must({ name: "report-printer", by: byBox, printer: hall, capabilities });
  const facts = {
    ...buildDocumentFacts(1),
    pages: Array.from(pages, (letter) => ({ color: letter === "C", size: "a4" as const })),
  };
  const job = { ...jobOf("j1", facts), ticket: { ...plainTicket, ...ticket } };
  world.must({ name: "accept-job", by: byBox, job });
  return world;
}

function print(world: World, evidence: Evidence, job = "j1"): Reservation {
  const { id } = world.must({
    name: "reserve",
    by: asAmelie,
    job: job as JobId,
    printer: hall,
    settler: box,
  });
  const reservation = world.get(keys.reservation(id)) as Reservation;
  world.must({ name: "settle", by: byBox, reservation: id, evidence });
  return reservation;
}

const listSentences = ({ rows }: World): (string | undefined)[] =>
  rows.flatMap((row) =>
    row.kind === "job" ? [row.colorSides && colorSidesSentence("en", row.colorSides)] : [],
  );

const jamAfter = (sides: number): Evidence => ({ ...printedEvidence(sides, "canceled"), interrupted: true });

test("the sides are numbered within one copy, after the page range and the layout", () => {
  const cases: readonly (readonly [Partial<Ticket>, string | undefined])[] = [
    [{}, "Colour: sides 2, 5-7"],
    [{ copies: 3 }, "Colour: sides 2, 5-7"],
    [{ pageRanges: [[3, 5]] }, "Colour: side 3"],
    [{ numberUp: 2 }, "Colour: sides 1, 3-4"],
    [{ color: "monochrome" }, undefined],
  ];
  for (const [ticket, sentence] of cases) {
    const world = holdJob("-C--CCC-", ticket);
    print(world, printedEvidence(undefined));
    assert.deepEqual(listSentences(world), [sentence], JSON.stringify(ticket));
  }
});

test("a stopped print and its rest each name their own sides, as the rest's preview does", () => {
  const world = holdJob("-C--CCC-");
  print(world, jamAfter(5));
  const ticket = { ...plainTicket, resumeAt: { copy: 1, page: 6 } };
  world.must({ name: "change-job", by: asAmelie, job: "j1-rest1" as JobId, ticket });
  const jobs = { job: (id: JobId) => world.get(keys.job(id)) };
  const reader = { ...world.reader, jobs, engines: [] } as unknown as Parameters<typeof answerQuery>[1];
  const query = (asked: Parameters<typeof answerQuery>[0]) => answerQuery(asked, reader);
  const core = { accounting: { query }, clock: { now: () => 0 } } as unknown as Core;
  const preview = planSidePreview(core, world.get(keys.job("j1-rest1" as JobId)) as Job, { printer: hall });
  assert.partialDeepStrictEqual(preview, { sides: 8, firstSide: 6 });
  assert.deepEqual(preview?.colorSides, [6, 7]);
  print(world, printedEvidence(3), "j1-rest1");
  assert.deepEqual(listSentences(world), ["Colour: sides 2, 5", "Colour: sides 6-7"]);
});

test("pages that came out late name only the sides that the stopped print had not charged", () => {
  const world = holdJob("-C--CCC-");
  const reservation = print(world, { ...printedEvidence(2, "unknown"), keeps: true });
  world.must({ name: "settle-late-pages", by: byBox, reservation, evidence: printedEvidence(6, "canceled") });
  assert.deepEqual(listSentences(world), ["Colour: side 2", "Colour: sides 5-6"]);
});

test("no side is named if the cheapest were charged because nobody knows which came out", () => {
  const world = holdJob("CC-", { copies: 2 });
  print(world, { ...jamAfter(4), source: "ipp" });
  assert.partialDeepStrictEqual(
    world.rows.find(({ kind }) => kind === "job"),
    { impressions: 4, impressionsColor: 2 },
  );
  assert.deepEqual(listSentences(world), [undefined]);
});

test("the row of the longest document with alternating colours stays small", () => {
  const world = holdJob("-C".repeat(maxDocumentPages / 2));
  print(world, printedEvidence(maxDocumentPages));
  assert.match(listSentences(world)[0] ?? "", /^Colour: sides 2, 4, .*, 60 and 9,970 more$/);
  assert.ok(JSON.stringify(world.rows.find(({ kind }) => kind === "job")).length < 1500);
});

test("no side is stored until every box is updated", () => {
  const world = holdJob("-C");
  world.apply(new Map([[keys.meta, { ...(world.get(keys.meta) as Meta), level: previousRelease.level }]]));
  print(world, printedEvidence(2));
  assert.deepEqual(listSentences(world), [undefined]);
});
