// Tests a till's lines, totals and closings.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { TillName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { newTillState } from "#domain/money/till.ts";
import { isPeriodOver, type TillMovement, withClosings, withLine } from "#domain/money/till-bookkeeping.ts";
import { dayMs } from "#domain/time-units.ts";
import { testStart } from "#test/fakes/clock.ts";

const paris = { zone: "Europe/Paris" };
const payment: TillMovement = { act: "paid", forms: { cash: money(500) }, receipt: true };
const { state: paid } = withLine(newTillState("desk" as TillName, "first"), paris, testStart, payment);

test("a reversal counts in a till's totals, and a deposit changes only what the drawer holds", () => {
  const { state: reversed } = withLine(paid, paris, testStart, {
    act: "taken-back",
    forms: { cash: money(-100) },
    receipt: true,
  });
  const { state } = withLine(reversed, paris, testStart, { act: "deposited", forms: { cash: money(-250) } });
  const totals = { receipts: 2, taken: 500, back: 100 };
  assert.deepEqual([state.totals, state.held.cash, state.lines], [totals, 150, 3]);
  assert.deepEqual(state.periods.year, {
    ...totals,
    start: "2026-01-01",
    first: 1,
    forms: { cash: 400, cheque: 0, card: 0 },
  });
});

test("a line says how many receipt numbers were skipped, and whether it belongs to an earlier day", () => {
  const line = { ...payment, name: "desk", line: 2, receipt: "desk-2" };
  assert.deepEqual(withLine(paid, paris, testStart, payment).line, line);
  assert.deepEqual(withLine(paid, paris, testStart, { ...payment, after: 2 }).line, {
    ...line,
    receipt: "desk-3",
    skipped: 1,
  });
  assert.deepEqual(withLine(paid, paris, testStart - dayMs, payment).line, { ...line, late: true });
});

test("days, months and calendar years are closed once, at the till's own midnight", () => {
  for (const [time, closed] of [
    ["2026-11-22T22:59:59Z", []],
    ["2026-11-22T23:00Z", ["2: day to 1"]],
    ["2026-11-30T23:00Z", ["2: day to 1", "3: month to 2"]],
    ["2026-12-31T23:00Z", ["2: day to 1", "3: month to 2", "4: year to 3"]],
  ] as const) {
    const at = Date.parse(time);
    const { state, lines } = withClosings(paid, paris, at);
    assert.deepEqual(
      lines.map(({ line, closing }) => `${line}: ${closing?.span} to ${closing?.last}`),
      closed,
    );
    assert.equal(isPeriodOver(paid, paris, at), closed.length > 0);
    assert.equal(isPeriodOver(state, paris, at), false);
  }
});
