// Tests the knowledge of a printer's counting: which jobs it lists for review, and when it is forgotten.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId } from "../../../daemon/domain/ids.ts";
import { countingOf, type Printer } from "../../../daemon/domain/printing.ts";
import { keys } from "../../../daemon/state/keys.ts";
import { arrive, asAmelie, byBox, hall, operator, printed, school } from "./school.ts";
import { box, type World } from "./world.ts";

const counting = (world: World) => countingOf(world.get(keys.printer(hall)) as Printer);
const evidence = { perCopy: true, countsBlankBacks: false, calibratedAt: 1 };
const able = { formats: ["application/pdf"], color: true, duplex: true, copies: 99, media: [], askedAt: 1 };
const report = (world: World, told: object) =>
  world.must({ name: "report-printer", by: byBox, printer: hall, ...told });

test("a whole job without a count is charged as sent; nobody is asked to look where its printer is known to count nothing", () => {
  for (const [told, review] of [
    [{}, "no-count"],
    [{ evidence }, "no-count"],
    [{ countsNothing: true }, undefined],
  ] as const) {
    const world = arrive(school());
    report(world, told);
    const { id } = world.must({
      name: "reserve",
      by: asAmelie,
      job: "j1" as JobId,
      printer: hall,
      settler: box,
    });
    const settled = world.must({ name: "settle", by: byBox, reservation: id, evidence: printed(0) });
    assert.deepEqual([settled.charged, settled.verified, settled.review], [1500, false, review]);
  }
});

test("how a printer counts is forgotten with the printer: at another address, and where another model answers", () => {
  const world = school();
  const model = (makeModel: string) => report(world, { capabilities: { ...able, makeModel } });
  model("Old 1");
  report(world, { evidence });
  model("Old 1");
  model(""); // it did not say
  assert.deepEqual(counting(world), evidence);
  for (const written of ["OLD 1 series", "Maker Old-1"]) for (const each of [written, "Old 1"]) model(each); // by SNMP, and by its port
  assert.deepEqual(counting(world), evidence);
  model("New 2");
  assert.equal(counting(world), undefined);
  report(world, { countsNothing: true });
  assert.equal(counting(world), "none");
  world.must({ name: "set-printer", by: operator, printer: hall, uri: "folder:/paper/elsewhere" });
  assert.equal(counting(world), undefined);
});
