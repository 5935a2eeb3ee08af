// Tests choosing who pays at a terminal with a keypad, for a job and for copies.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import type { Payers } from "#terminals/payer-choice.ts";
import { buildScreen } from "#terminals/session-screen.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { buildJob, people } from "./sample-users.ts";
import { press, TerminalSimulation } from "./terminal-simulation.ts";

const reader = { language: "en", currency: "EUR" } as const;
const card = Object.keys(people).find((each) => people[each]?.release === "manual") as string;
const payers: Payers = {
  choices: [
    { purse: "department:Lettres", title: "Lettres", spendable: money(5_000_000) },
    ...["A", "B", "C"].map((name) => ({ purse: `activity:${name}` as const })),
    { purse: "credit", spendable: money(0) },
  ],
  copies: "department:Lettres",
};

function signIn(documents: number, choice?: Payers): TerminalSimulation {
  const simulation = new TerminalSimulation();
  simulation.receive({ name: "card", number: card });
  const person = people[card] as (typeof people)[string] & object;
  simulation.receive({ name: "known", id: simulation.lastId, person });
  const jobs = Array.from({ length: documents }, (_, i) => buildJob(person.id, i + 1));
  simulation.receive({
    name: "listed",
    id: simulation.lastId,
    jobs,
    hasCopier: true,
    ...(choice ? { payers: choice } : {}),
  });
  simulation.receive({ name: "priced", id: simulation.lastId, prices: [] });
  return simulation;
}

const screenText = (simulation: TerminalSimulation): string =>
  drawTextScreen(buildScreen(simulation.session, simulation.now), reader).join(" ");

test("the terminal shows who pays for copies, and key 9 changes the payer, across several pages", () => {
  const simulation = signIn(0, payers);
  assert.match(screenText(simulation), /9 +Copies paid by +Lettres · €500\.00 left/);
  press(simulation, "9", "0");
  assert.match(screenText(simulation), /Who pays for your copies\?.*1 +Myself · €0\.00 left/);
  const effects = simulation.receive({ name: "key", key: "1" }).filter(({ name }) => name !== "wake");
  assert.partialDeepStrictEqual(effects, [{ name: "pay-copies-by", purse: "credit" }, { name: "list" }]);
  assert.equal(simulation.session.state.name, "list");
});

test("a user with more budgets than a terminal can list is told how to choose the others", () => {
  const ask = (choice: Payers, documents: number, ...keys: ("enter" | "9")[]): string => {
    const simulation = signIn(documents, choice);
    press(simulation, ...keys);
    return screenText(simulation);
  };
  assert.match(ask({ ...payers, hasMore: true }, 1, "enter", "9"), /Choose others in the portal/);
  assert.match(ask({ ...payers, hasMore: true }, 0, "9"), /Ask to be added/);
  assert.doesNotMatch(ask(payers, 0, "9"), /Not every budget/);
});

test("the terminal says when the chosen paying account is refused, and offers no choice to users who have only one", () => {
  const simulation = signIn(1, payers);
  press(simulation, "enter", "9", "2");
  simulation.receive({
    name: "failed",
    id: simulation.lastId,
    problem: { refused: "purse-not-allowed", with: { name: "A" } },
  });
  assert.match(screenText(simulation), /“A” has no budget that pays for this person/);

  const plain = signIn(1);
  press(plain, "9", "9", "enter", "9");
  assert.equal(plain.session.state.name, "job");
  assert.doesNotMatch(screenText(plain), /[Pp]aid by/);
});
