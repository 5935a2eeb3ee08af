// Tests what a terminal shows to a user who owes money.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { affordableRows, missingCreditFor } from "#terminals/job-selection.ts";
import { buildScreen } from "#terminals/session-screen.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { buildJob, people, priceOf } from "./sample-users.ts";
import { TerminalSimulation } from "./terminal-simulation.ts";

const viewer = { language: "en", currency: "EUR" } as const;

function signInDebtor(limited: boolean, price = 0): TerminalSimulation {
  const [number, person] =
    Object.entries(people).find(([, { release }]) => release === "manual") ?? assert.fail();
  const simulation = new TerminalSimulation();
  simulation.receive({ name: "card", number });
  simulation.receive({ name: "known", id: simulation.lastId, person });
  const userCredit = {
    balance: money(-15_000),
    reserved: money(0),
    spendable: money(0),
    debt: money(15_000),
    limited,
  };
  simulation.receive({ name: "listed", id: simulation.lastId, jobs: [buildJob(person.id, 1)], userCredit });
  const request = simulation.asked.at(-1);
  assert.ok(request?.name === "price");
  const prices = request.asks.map((ask) => ({ ...ask, answer: priceOf(price), credit: userCredit.balance }));
  simulation.receive({ name: "priced", id: request.id, prices });
  return simulation;
}

test("a text screen and a two-line display show a debt, except to a user without a limit", () => {
  for (const limited of [true, false]) {
    const { session, now } = signInDebtor(limited);
    const screen = buildScreen(session, now);
    for (const lines of [drawTextScreen(screen, viewer), drawTwoLinePages(screen, viewer).flat()])
      assert.equal(/You owe\s+€1\.50/.test(lines.join(" ")), limited);
  }
});

test("a terminal hides the debt of a user who may have walked away", () => {
  const { session, now } = signInDebtor(true);
  const { state } = session;
  assert.ok(state.name === "list");
  const screen = buildScreen(
    { ...session, state: { ...state, visit: { ...state.visit, sealed: true } } },
    now,
  );
  assert.equal("debt" in screen, false);
});

test("a terminal asks a debtor for the price and the debt, and for nothing if the print is free", () => {
  for (const [price, missing, affordable] of [
    [5_000, 20_000, 0],
    [0, 0, 1],
  ]) {
    const { state } = signInDebtor(true, price).session;
    assert.ok("visit" in state);
    const { visit } = state;
    assert.deepEqual(
      [missingCreditFor(visit, visit.rows), affordableRows(visit, visit.rows).length],
      [missing, affordable],
    );
  }
});
