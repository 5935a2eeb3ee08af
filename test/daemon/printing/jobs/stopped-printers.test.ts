// Tests what jobs hear while they wait at a stopped printer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createStoppedPrinters } from "#printing/jobs/stopped-printers.ts";
import { hall } from "#test/daemon/state/school.ts";

test("a waiting job hears each change of the printer's reasons once, until it begins", () => {
  const printers = createStoppedPrinters();
  const heard: string[] = [];
  const job = printers.wait(hall, ({ ahead, reasons }) => heard.push(`${ahead} ${reasons ?? "running"}`));
  const other = printers.wait(hall, () => undefined);
  job.waiting(2);
  other.waiting(1);
  other.begun();
  printers.note(hall, { state: "stopped", reasons: ["media-jam"] });
  printers.note(hall, { state: "stopped", reasons: ["media-jam"] });
  printers.note(hall, { state: "stopped" });
  printers.note(hall, { state: "printing", reasons: ["toner-low"] });
  job.begun();
  printers.note(hall, { state: "stopped" });
  assert.deepEqual(heard, ["2 running", "2 media-jam", "2 none", "2 running"]);
});
