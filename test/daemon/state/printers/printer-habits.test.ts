// Tests how a printer's habits are stored, how they narrow its capabilities, and when they are forgotten.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { HabitChange } from "#domain/printers/printer-habits.ts";
import type { Printer } from "#domain/printers/printing.ts";
import { keys } from "#state/storage/keys.ts";
import { operator as by, colorCapabilities, createSchool, hall } from "../school.ts";
import type { World } from "../world.ts";

const readHall = (world: World): Printer => world.get(keys.printer(hall)) as Printer;

function createProbedSchool(): World {
  const world = createSchool();
  world.must({ name: "report-printer", by, printer: hall, capabilities: colorCapabilities });
  return world;
}

const report = (world: World, change: HabitChange, uri = readHall(world).uri): unknown =>
  world.must({ name: "report-printer", by, printer: hall, habits: { uri, ...change } });

test("habits narrow a printer's capabilities, also after a poll, and forgetting them restores what it announced", () => {
  const world = createProbedSchool();
  const announced = readHall(world).capabilities;
  report(world, { learnt: ["ignores-sides", "ignores-color", "rejects:application/pdf"] });
  world.must({ name: "report-printer", by, printer: hall, capabilities: colorCapabilities });
  const { capabilities, formerModel } = readHall(world);
  assert.partialDeepStrictEqual(capabilities, { duplex: false, color: false, avoids: ["application/pdf"] });
  assert.equal(formerModel, undefined);
  report(world, { forgotten: ["ignores-sides", "ignores-color", "rejects:application/pdf"] });
  assert.deepEqual([readHall(world).habits, readHall(world).capabilities], [undefined, announced]);
});

test("habits outlast a change of settings, but not another model or another address", () => {
  const world = createProbedSchool();
  const { uri } = readHall(world);
  report(world, { learnt: ["ipp-1.1"] });
  world.must({ name: "set-printer", by, printer: hall, uri, title: "Hall" });
  assert.deepEqual(readHall(world).habits, ["ipp-1.1"]);
  const capabilities = { ...colorCapabilities, makeModel: "Another Model 9" };
  world.must({ name: "report-printer", by, printer: hall, capabilities });
  assert.equal(readHall(world).habits, undefined);
  report(world, { learnt: ["ipp-1.1"] });
  world.must({ name: "set-printer", by, printer: hall, uri: "ipp://elsewhere/ipp/print" });
  report(world, { learnt: ["no-chunks"] }, uri);
  assert.equal(readHall(world).habits, undefined);
});
