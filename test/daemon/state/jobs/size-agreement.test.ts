// Tests what people are told when pages change size, and which releases must wait for their agreement.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Quote } from "#domain/jobs/charges/price.ts";
import { planPrint } from "#domain/jobs/conversion-plan.ts";
import { findChangedTerms } from "#domain/jobs/job-rerouting.ts";
import { selectablePapers } from "#domain/jobs/paper/paper-size.ts";
import { encodeRuleEffect } from "#domain/limits/rule-effect.ts";
import { isRefusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import { messageSentence } from "#words/messages.ts";
import { effectText } from "#words/printing/rule-effect.ts";
import { amelie, asAmelie, byBox, operator, printedEvidence } from "../school.ts";
import { type SizedJob, sendSizedJob } from "./sized-jobs.ts";

const { a4, a3 } = selectablePapers;
const poster: SizedJob = { pages: [[841, 1189]] };
const posterOnA3: SizedJob = { ...poster, printer: { media: [a4, a3] } };
const flyer: SizedJob = { pages: [[148, 210]] };

function quoteOf(job: SizedJob): Quote {
  const quote = sendSizedJob(job).quote();
  assert.ok(!isRefusal(quote), JSON.stringify(quote));
  return quote;
}

const verdictOf = (outcome: object): string => (isRefusal(outcome) ? outcome.refused : "prints");

const held: Readonly<Record<string, SizedJob>> = {
  "A0 pages are reduced to A4 (25%).": poster,
  "A5 pages are enlarged to A4 (141%).": flyer,
  "A5 pages keep their size, on A4 paper.": { ...flyer, ticket: { scaling: "none" } },
  "A5 pages go on A4 paper, and may be enlarged.": { ...flyer, engines: [] },
  "A0 pages may be cut off on A4 paper.": {
    ...poster,
    ticket: { scaling: "none" },
    printer: { scalings: ["none"] },
  },
  "A0 pages are scaled to fit A4 paper.": { ...poster, ticket: { numberUp: 2 } },
  "Pages of unusual sizes are scaled to fit A4 paper.": {
    pages: [50, 70, 90, 110].map((width) => [width, 120]),
  },
  "850 × 2000 mm pages are reduced to A4 (15%).": { pages: [[2000, 850]] },
  "A4 pages are enlarged to A3 (141%).": {
    pages: [[210, 297]],
    ticket: { tray: "top" },
    printer: { media: [a4, a3], trays: ["top"], loaded: [{ tray: "top", media: a3 }] },
  },
  "A3 pages are reduced to A4 (71%). A5 pages are enlarged to A4 (141%).": {
    pages: [
      [210, 297],
      [297, 420],
      [148, 210],
    ],
  },
};
for (const [sentence, job] of Object.entries(held))
  test(`a direct queue holds a job until its owner has read: ${sentence}`, () => {
    const { release } = sendSizedJob(job);
    const quote = quoteOf(job);
    const effect = encodeRuleEffect(quote);
    assert.equal(effectText("en", effect), sentence);
    assert.equal(verdictOf(release({ by: byBox })), "size-changes");
    assert.equal(verdictOf(release({ by: asAmelie, shown: quote.total, effect })), "prints");
  });

const unasked: Readonly<Record<string, SizedJob>> = {
  "a poster on a tracked queue": { ...poster, mode: "tracked" },
  "a poster whose sender chose A4": { ...poster, ticket: { media: a4 } },
  "Letter on A4": { pages: [[216, 279]] },
  "a handout of slides": { pages: [[339, 191]], ticket: { numberUp: 6 } },
};
for (const [what, job] of Object.entries(unasked))
  test(`${what} prints at once, and its owner is told of the size`, () => {
    const { world, release } = sendSizedJob(job);
    const reserved = release({ by: byBox });
    assert.ok(!isRefusal(reserved));
    world.must({ name: "settle", by: byBox, reservation: reserved.id, evidence: printedEvidence(1) });
    const [message] = world.reader.get(keys.messages(amelie)) ?? [];
    assert.ok(message);
    assert.match(messageSentence("en", message, "EUR", "title"), /pages are .* A4/);
  });

const slides = "application/vnd.openxmlformats-officedocument.presentationml.presentation";
const fitted: Readonly<Record<string, SizedJob>> = {
  "slides of any shape": { pages: [[275, 190]], format: slides },
  "slides in the older format": { pages: [[254, 191]], across: true, format: "application/msword" },
  "the largest slides, in a PDF": { pages: [[677, 381]], across: true },
  "a tiny picture": { pages: [[3, 15]], format: "image/tiff" },
};
for (const [what, job] of Object.entries(fitted))
  test(`a direct queue fits ${what} without a question or a scale`, () => {
    assert.equal(quoteOf(job).resized, undefined);
    assert.equal(verdictOf(sendSizedJob(job).release({ by: byBox })), "prints");
  });

test("fitted slides end a quarter of an inch before the edges of A4", () => {
  const { world, capabilities, release } = sendSizedJob({ pages: [[339, 191]], across: true });
  const reserved = release({ by: byBox });
  assert.ok(!isRefusal(reserved));
  const { ticket, facts } = world.reader.get(keys.reservation(reserved.id)) ?? assert.fail();
  const plan = planPrint(ticket, facts, "application/pdf", capabilities, ["rasters", "ghostscript"]);
  assert.ok(!("lacks" in plan));
  assert.equal(Math.round(297 * (plan.making?.zoom ?? 1)), 284);
});

test("a scan of A3 is reduced without a question, and its owner is told", () => {
  const scan: SizedJob = { pages: [[297, 420]], format: "image/tiff" };
  assert.equal(effectText("en", encodeRuleEffect(quoteOf(scan))), "A3 pages are reduced to A4 (71%).");
  assert.equal(verdictOf(sendSizedJob(scan).release({ by: byBox })), "prints");
});

test("a poster made as a slide, slides that would be cut off and a leaflet still wait for their owner", () => {
  const jobs: readonly SizedJob[] = [
    { pages: [[1200, 900]], across: true, format: slides },
    { pages: [[339, 191]], format: slides, engines: [] },
    { pages: [[150, 200]] },
  ];
  for (const job of jobs) assert.equal(verdictOf(sendSizedJob(job).release({ by: byBox })), "size-changes");
});

test("a card alone, a release in bulk and an agreement to another size do not resize a job", () => {
  const { release } = sendSizedJob(poster);
  const shown = quoteOf(poster).total;
  for (const terms of [
    { by: asAmelie },
    { by: operator, unseen: true as const },
    { by: asAmelie, shown, effect: "none" },
    { by: asAmelie, shown, effect: encodeRuleEffect(quoteOf(posterOnA3)) },
  ])
    assert.equal(verdictOf(release(terms)), "size-changes");
});

test("a client of the API that sends no effect still releases a job that changes size", () => {
  for (const terms of [{ by: operator }, { by: asAmelie, shown: quoteOf(poster).total }])
    assert.equal(verdictOf(sendSizedJob(poster).release(terms)), "prints");
});

test("a poster page that is not selected does not hold its job", () => {
  assert.equal(
    quoteOf({
      pages: [
        [210, 297],
        [841, 1189],
      ],
      ticket: { pageRanges: [[1, 1]] },
    }).resized,
    undefined,
  );
});

test("a job is rerouted only at the size that its owner agreed to", () => {
  assert.equal(findChangedTerms(quoteOf(posterOnA3), quoteOf(poster)), "different");
  assert.equal(findChangedTerms(quoteOf(poster), quoteOf(poster)), undefined);
});

test("an envelope keeps its size at a printer for which the box renders it", () => {
  const printer = { media: [a4, "iso_dl_110x220mm"], formats: ["application/postscript"] };
  assert.equal(quoteOf({ pages: [[220, 110]], printer }).resized, undefined);
});
