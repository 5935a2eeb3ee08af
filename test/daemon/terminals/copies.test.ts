// Tests that a terminal asks for the activity to charge before it enables its copier.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { buildScreen } from "#terminals/session-screen.ts";
import { readingMs } from "#terminals/states-and-timeouts.ts";
import { formatKeysLine } from "#terminals/text/keys-line.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { buildJob, people } from "./sample-users.ts";
import { press, TerminalSimulation } from "./terminal-simulation.ts";

const reader = { language: "en", currency: "EUR" } as const;
const card = Object.keys(people).find((each) => people[each]?.release === "manual") as string;

/** Signs in a user with several activities at a copier that requires one. */
function signIn(documents: number): TerminalSimulation {
  const simulation = new TerminalSimulation();
  simulation.receive({ name: "card", number: card });
  const person = people[card] as (typeof people)[string] & object;
  simulation.receive({ name: "known", id: simulation.lastId, person });
  const jobs = Array.from({ length: documents }, (_, i) => buildJob(person.id, i + 1));
  const userCredit = { balance: money(1_000), reserved: money(0), spendable: money(1_000), limited: true };
  simulation.receive({
    name: "listed",
    id: simulation.lastId,
    jobs,
    userCredit,
    asksCopies: true,
    hasCopier: true,
  });
  simulation.receive({ name: "priced", id: simulation.lastId, prices: [] });
  if (documents > 0) press(simulation, "9");
  return simulation;
}

const screenText = (simulation: TerminalSimulation): string =>
  drawTextScreen(buildScreen(simulation.session, simulation.now), reader).join(" ");

test("at a terminal, a digit key chooses the billing code for copies and opens the job list", () => {
  const simulation = signIn(0);
  assert.match(screenText(simulation), /What are your copies for\?/);
  simulation.receive({
    name: "activities",
    id: simulation.lastId,
    found: [{ name: "P-1" }, { name: "P-2", title: "Alpes" }],
    total: 2,
  });
  assert.match(screenText(simulation), /1 {2}P-1 .*2 {2}P-2 · Alpes/);
  assert.equal(
    formatKeysLine(buildScreen(simulation.session, simulation.now), reader),
    "1–9 choose   * no copies",
  );
  simulation.now += readingMs;
  assert.deepEqual(
    simulation.receive({ name: "key", key: "2" }).filter(({ name }) => name === "copy-for"),
    [{ name: "copy-for", activity: "P-2" }],
  );
  assert.equal(simulation.session.state.name, "list");
});

test("a terminal's * key skips the billing code prompt for copies, which returns only with the key for the copier", () => {
  const simulation = signIn(1);
  const effects = simulation.receive({ name: "key", key: "back" });
  assert.equal(simulation.session.state.name, "list");
  assert.ok(effects.every(({ name }) => name !== "copy-for"));
  press(simulation, "1");
  assert.equal(simulation.session.state.name, "list");
  press(simulation, "9");
  assert.equal(simulation.session.state.name, "copy-activity");
});
