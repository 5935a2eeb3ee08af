// Prints through the raw driver at the misbehaving printer, with each of its habits of port 9100.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRawPrinter } from "#printing/printers/drivers/raw/raw.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { hasEnded } from "#test/fakes/misbehaving-printer/engine.ts";
import type { HabitName } from "#test/fakes/misbehaving-printer/habits.ts";
import { markedDocument } from "#test/fakes/misbehaving-printer/marks.ts";
import { startMisbehavingPrinter } from "#test/fakes/misbehaving-printer/printer.ts";
import { until } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { buildPrintOrder, createRecordingWatcher } from "../driver-fixture.ts";

const essay = markedDocument(4711, 3);
const skip = needs("gs", "pdftoppm");

const trials: readonly (readonly [habits: readonly HabitName[], query: string, counted?: number])[] = [
  [["9100-loses-the-end"], "", 3],
  [["9100-talks-back", "9100-never-closes"], "", 3],
  [["9100-says-nothing"], ""],
  [["9100-says-nothing", "9100-never-closes"], ""],
  [["9100-loses-the-end"], "pjl=no"],
  [["9100-talks-back"], "pjl=no"],
];

for (const [habits, query, counted] of trials)
  test(`each page comes out once at a printer with ${[...habits, query].join(" ").trim()}`, {
    skip,
  }, async (t) => {
    const clock = createFastClock(20);
    const printer = await startMisbehavingPrinter({ habits, clock });
    t.after(() => printer.close());
    const address = { host: "127.0.0.1", port: Number(new URL(printer.uri).port) };
    const device = createRawPrinter(address, { clock, uriOptions: new URLSearchParams(query) });
    await device.capabilities(new AbortController().signal);
    const order = {
      ...buildPrintOrder(3),
      bytes: essay.length,
      document: async function* () {
        yield essay;
      },
    };
    const { final, impressions } = await device.print(order, createRecordingWatcher());
    await until("the end of the printer's job", () => printer.jobs.find(hasEnded));
    assert.deepEqual(
      [final, impressions, printer.paper.map(({ page }) => page)],
      ["completed", counted, [1, 2, 3]],
    );
  });
