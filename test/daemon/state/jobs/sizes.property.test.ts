// For any page sizes, papers and scaling, what reaches the printer has the size and the price that were shown.
import assert from "node:assert/strict";
import { test } from "node:test";
import { planPrint } from "#domain/jobs/conversion-plan.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import { scalings } from "#domain/jobs/options/print-options.ts";
import { listOmittedOptions } from "#domain/jobs/options/ticket-adaptation.ts";
import { takesMedia } from "#domain/jobs/paper/paper-choice.ts";
import { selectablePapers, sizeOfMedia } from "#domain/jobs/paper/paper-size.ts";
import type { SizeChange } from "#domain/jobs/paper/size-change.ts";
import { encodeRuleEffect } from "#domain/limits/rule-effect.ts";
import { isRefusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import { fc } from "#test/runner/properties.ts";
import { asAmelie, byBox, printedEvidence } from "../school.ts";
import { pointsPerMm, type SizedJob, sendSizedJob } from "./sized-jobs.ts";

type Size = SizedJob["pages"][number];

const namedSizes: Readonly<Record<string, Size>> = {
  A5: [148, 210],
  A4: [210, 297],
  A3: [297, 420],
  A2: [420, 594],
  A1: [594, 841],
  A0: [841, 1189],
  Letter: [216, 279],
  Legal: [216, 356],
  Ledger: [279, 432],
};
const sheets = [
  ...Object.values(selectablePapers),
  "iso_dl_110x220mm",
  "iso_a2_420x594mm-auto",
  "iso_a0_841x1189mm",
];
const rolls = [
  ["roll_min_210x279mm", "roll_max_914x18000mm"],
  ["custom_min_76x127mm", "custom_max_216x356mm"],
];

const anyPage = fc.oneof(
  fc.constantFrom<Size>(...Object.values(namedSizes), [110, 220], [914, 1219]),
  fc.tuple(fc.integer({ min: 30, max: 1300 }), fc.integer({ min: 30, max: 2500 })),
);
const anyJob: fc.Arbitrary<SizedJob> = fc.record({
  pages: fc.array(anyPage, { minLength: 1, maxLength: 3 }),
  ticket: fc.oneof(
    fc.constant({}),
    fc.record({ scaling: fc.constantFrom(...scalings) }),
    fc.record({
      scaling: fc.constantFrom(...scalings),
      media: fc.constantFrom(...Object.values(selectablePapers)),
    }),
  ),
  printer: fc.record({
    media: fc.tuple(fc.subarray(sheets), fc.subarray(rolls)).map((lists) => lists.flat(2)),
    scalings: fc.subarray([...scalings]),
    formats: fc.constantFrom(["application/pdf"], ["application/postscript"]),
  }),
});

const upright = (size: Size): Size => [Math.min(...size), Math.max(...size)];
/** Sizes count as the same within 3 %, and are rounded to millimetres. */
const isNear = (a: number, b: number): boolean => Math.abs(a - b) <= 0.035 * Math.max(a, b) + 1;
const isAbout = (a: Size, b: Size): boolean =>
  upright(a).every((side, n) => isNear(side, upright(b)[n] ?? 0));

function readSize(name: string): Size {
  const [width = 0, height = 0] = namedSizes[name] ?? name.split("x").map(Number);
  return [width, height];
}

/** Whether a change that was shown describes this page on this sheet. `zoom` is undefined if the printer scales. */
function describes(
  { from, to, outcome, percent = 100 }: SizeChange,
  page: Size,
  sheet: Size,
  zoom: number | undefined,
): boolean {
  if (!isAbout(readSize(from), page) || !isAbout(readSize(to), sheet)) return false;
  const fit = Math.min(upright(sheet)[0] / upright(page)[0], upright(sheet)[1] / upright(page)[1]);
  if (zoom === undefined) return outcome === "cropped" || (outcome === "kept" && fit > 0.96);
  return ["reduced", "enlarged", "kept"].includes(outcome) && isNear(percent, 100 * fit * zoom);
}

/** Prints a job and checks it. Returns the outcomes that were shown. */
function printAndCheck(job: SizedJob): readonly string[] {
  const { world, capabilities, quote, release } = sendSizedJob(job);
  const shown = quote();
  if (isRefusal(shown)) return [];
  const automatic = release({ by: byBox });
  const reserved = isRefusal(automatic)
    ? release({ by: asAmelie, shown: shown.total, effect: encodeRuleEffect(shown) })
    : automatic;
  assert.ok(!isRefusal(reserved));
  const { ticket, facts } = world.reader.get(keys.reservation(reserved.id)) ?? assert.fail("no reservation");
  // Delivery plans again, from the reservation.
  const plan = planPrint(ticket, facts, "application/pdf", capabilities, ["rasters", "ghostscript"]);
  assert.ok(!("lacks" in plan), "what was sold can be delivered");
  const {
    making,
    printerTicket: { media },
  } = plan;
  const points = making?.sheet ?? sizeOfMedia(media ?? "");
  const zoom = making?.sheet && (making.zoom ?? 1);
  const printed = job.pages.map((page): Size => {
    const sheet: Size = points ? [points[0] / pointsPerMm, points[1] / pointsPerMm] : page;
    const papers = capabilities.media.flatMap((name) =>
      [sizeOfMedia(name) ?? []].filter((size) => size.length === 2),
    );
    const isListed = papers.some(([width, height]) =>
      isAbout([width / pointsPerMm, height / pointsPerMm], sheet),
    );
    const isCut = takesMedia(capabilities, `custom_cut_${sheet.map(Math.round).join("x")}mm`);
    assert.ok(papers.length === 0 || isListed || isCut, `the printer has no paper of ${sheet}`);
    if (isAbout(page, sheet)) return sheet;
    assert.ok(
      shown.resized?.some((change) => describes(change, page, sheet, zoom)),
      `${page} on ${sheet}`,
    );
    const isSwap = [page, sheet].every((size) =>
      ["A4", "Letter"].some((name) => isAbout(size, readSize(name))),
    );
    assert.ok(isRefusal(automatic) || job.ticket?.media || isSwap, "resized without agreement");
    return sheet;
  });
  const worth = sendSizedJob({ pages: printed, printer: { media: [] } }).quote();
  const warnings = listOmittedOptions(plainTicket, facts, capabilities);
  if (!shown.resized && !job.ticket?.media) assert.deepEqual(warnings, [], "a kept size has no warning");
  const { charged } = world.must({
    name: "settle",
    by: byBox,
    reservation: reserved.id,
    evidence: printedEvidence(printed.length),
  });
  assert.deepEqual([charged, !isRefusal(worth) && worth.total], [shown.total, shown.total]);
  return shown.resized?.map(({ outcome }) => outcome) ?? ["unchanged"];
}

test("what reaches the printer has the size and the price that were shown", async () => {
  const outcomes = new Set<string>();
  await fc.assert(
    fc.property(anyJob, (job) => {
      for (const outcome of printAndCheck(job)) outcomes.add(outcome);
    }),
    { numRuns: 600 },
  );
  assert.deepEqual([...outcomes].sort(), ["cropped", "enlarged", "kept", "reduced", "unchanged"]);
});
