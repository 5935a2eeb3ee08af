// Tests the box's stored knowledge of how a printer counts pages. Covers which jobs are flagged for review
// because of that knowledge, and when the box discards it.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId } from "#domain/ids.ts";
import { countingOf, type Printer } from "#domain/printers/printing.ts";
import { keys } from "#state/storage/keys.ts";
import { acceptTestJob, asAmelie, byBox, createSchool, hall, operator, printedEvidence } from "../school.ts";
import { box, type World } from "../world.ts";

const countingProfileOf = (world: World) => countingOf(world.get(keys.printer(hall)) as Printer);
const evidence = { perCopy: true, countsBlankBacks: false, calibratedAt: 1 };
const able = { formats: ["application/pdf"], color: true, duplex: true, copies: 99, media: [], askedAt: 1 };
const report = (world: World, fields: object) =>
  world.must({ name: "report-printer", by: byBox, printer: hall, ...fields });

test("a completed job on a printer known not to report page counts is charged as sent, without review", () => {
  for (const [fields, review] of [
    [{}, "no-count"],
    [{ evidence }, "no-count"],
    [{ countsNothing: true }, undefined],
  ] as const) {
    const world = acceptTestJob(createSchool());
    report(world, fields);
    const { id } = world.must({
      name: "reserve",
      by: asAmelie,
      job: "j1" as JobId,
      printer: hall,
      settler: box,
    });
    const settled = world.must({ name: "settle", by: byBox, reservation: id, evidence: printedEvidence(0) });
    assert.deepEqual([settled.charged, settled.verified, settled.review], [1500, false, review]);
  }
});

test("a printer's calibration is reset when its address or model changes", () => {
  const world = createSchool();
  const model = (makeModel: string) => report(world, { capabilities: { ...able, makeModel } });
  model("Old 1");
  report(world, { evidence });
  model("Old 1");
  model(""); // the printer reported no model
  assert.deepEqual(countingProfileOf(world), evidence);
  // the same model, as SNMP and the print port spell it
  for (const written of ["OLD 1 series", "Maker Old-1"]) for (const each of [written, "Old 1"]) model(each);
  assert.deepEqual(countingProfileOf(world), evidence);
  model("New 2");
  assert.equal(countingProfileOf(world), undefined);
  report(world, { countsNothing: true });
  assert.equal(countingProfileOf(world), "none");
  world.must({ name: "set-printer", by: operator, printer: hall, uri: "folder:/paper/elsewhere" });
  assert.equal(countingProfileOf(world), undefined);
});
