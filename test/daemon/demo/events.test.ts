// Tests the demo's generated year: busy and empty days, holidays, nothing in the future, and the same result
// each time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { generateDemoEvents, historyDays } from "../../../daemon/demo/events.ts";
import { schoolMembers, schoolPrinters } from "../../../daemon/demo/school.ts";

const dayMs = 24 * 60 * 60_000;
const midnight = Date.UTC(2026, 10, 26);
const noon = midnight + dayMs / 2;
/** The generated days, ending on a Thursday. */
const days = generateDemoEvents(noon, midnight, 4);

test("some two thousand jobs in the order they ended, none in August, none after now", () => {
  const printed = days.filter(({ what }) => what === "printed");
  assert.ok(printed.length > 1_000 && printed.length < 4_000, String(printed.length));
  assert.ok(printed.every(({ at }) => new Date(at).getUTCMonth() !== 7));
  assert.ok(
    days.every(
      ({ at }, place) =>
        at < noon && at >= midnight - historyDays * dayMs && at >= (days[place - 1]?.at ?? 0),
    ),
  );
  assert.ok(
    days.some((act) => act.what === "printed" && act.jammedAfter !== undefined),
    "a jam that gave money back",
  );
  assert.ok(
    days.some((act) => act.what === "paid" && act.correction),
    "a refund",
  );
  assert.ok(days.some(({ what }) => what === "forgotten"));
  const causes = new Set(days.flatMap((act) => (act.what === "stood" ? [act.cause] : [])));
  assert.deepEqual([...causes].sort(), ["jam", "offline", "paper", "stopped", "supply"]);
});

test("nobody prints on Sunday, few on Saturday, Wednesday is short", () => {
  const byDay = [0, 0, 0, 0, 0, 0, 0];
  for (const { what, at } of days) if (what === "printed") byDay[new Date(at).getUTCDay()]! += 1;
  const [sunday = 0, , tuesday = 0, wednesday = 0, thursday = 0, , saturday = 0] = byDay;
  // Allow one job on Sunday: the scripted paper jam happens on whichever weekday it falls.
  assert.ok(sunday <= 1, String(sunday));
  assert.ok(saturday < wednesday && wednesday < tuesday && wednesday < thursday, byDay.join());
});

test("every job is somebody's, at a printer that can print it, and the days are the same each time", () => {
  assert.deepEqual(generateDemoEvents(noon, midnight, 4), days);
  for (const act of days) {
    if (act.what === "stood") continue;
    assert.ok(schoolMembers.some(({ login }) => login === act.login));
    if (act.what !== "printed") continue;
    const printer = schoolPrinters.find(({ name }) => name === act.printer);
    assert.ok(printer);
    if (/[A-Z]/.test(act.pages))
      assert.ok(!printer.query.includes("color=no"), "colour goes where colour is");
  }
});
