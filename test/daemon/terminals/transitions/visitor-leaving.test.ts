// Tests the rarer ways in which the session of a visitor who has paid at the terminal ends.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import { newUserSession, type UserSession } from "#terminals/job-selection.ts";
import { newSession, stepSession } from "#terminals/session.ts";
import { buildScreen } from "#terminals/session-screen.ts";
import { type Input, type PrintRun, requestTimeoutMs, type State } from "#terminals/states-and-timeouts.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { drawPanelHtml } from "../panel-viewer.ts";
import { visitor } from "../sample-users.ts";
import { terminalName } from "../service-entries.ts";

const person = { ...visitor, moreTime: true } as const;
const amount = money(10_000);
const visit: UserSession = { ...newUserSession(person, 0), coins: { amount, returnable: true } };
const overrun: Input = { name: "copied", pages: 9, amount: money(13_500), beyondCredit: true };

function step(state: State, input: Input, background: readonly PrintRun[] = []) {
  const before = { ...newSession(terminalName("hall"), []), state, background };
  const { session, effects } = stepSession(before, input, requestTimeoutMs);
  return { state: session.state, effects: effects.map(({ name }) => name).filter((name) => name !== "wake") };
}

test("an open copier is closed and counted before the change, also while a print runs", () => {
  const list: State = { name: "list", visit: { ...visit, copier: "asked" } };
  const { state, effects } = step(list, { name: "give-back" }, [{ person, left: [], ended: [] }]);
  assert.deepEqual([state.name, effects], ["receipt", ["settle-visit"]]);
});

test("an overrun leaves a voucher's code on the screen", () => {
  const change: State = { name: "change", visit: { ...visit, copier: "asked" }, code: "ABCD", since: 0 };
  assert.partialDeepStrictEqual(step(change, overrun).state, { name: "change", code: "ABCD" });
});

test("an overrun cancels the bank card payment that is awaited", () => {
  const card = { id: 1, amount, since: 0 };
  const { effects } = step({ name: "copying", visit: { ...visit, copier: "asked" }, card }, overrun);
  assert.deepEqual(effects, ["cancel-card", "settle-visit"]);
});

test("a visitor whose documents cannot be listed reads why, and gets their change", () => {
  const opening: State = {
    name: "opening",
    visit: { ...visit, copier: "closed" },
    since: 0,
    automatic: false,
  };
  const { state, effects } = step(opening, { name: "tick" });
  assert.partialDeepStrictEqual(state, { name: "change", problem: { fault: "timeout" } });
  assert.deepEqual(effects, ["give-back"]);
});

const card: Input = { name: "card", number: "H1" };
const phone: Input = { name: "unusable-card", problem: refuse("card-random-number") };
const code: readonly Input[] = [
  { name: "key", key: "4" },
  { name: "key", key: "enter" },
];

function screenAfter(first: State, inputs: readonly Input[]) {
  const state = inputs.reduce((each, input) => step(each, input).state, first);
  return buildScreen({ ...newSession(terminalName("hall"), []), state }, requestTimeoutMs);
}

test("the next person's card, phone or code is told to leave first, and the visitor's code stays in sight", () => {
  const ending = { unsettled: { code: "3473-1111" } };
  const viewer = { language: "en", currency: "EUR" } as const;
  for (const inputs of [[card], [phone], code]) {
    const screen = screenAfter({ name: "receipt", visit, id: 1, since: 0, ending }, inputs);
    assert.match(drawTextScreen(screen, viewer).join(" "), /Still in use +\*leave.*3473-1111/);
    assert.match(drawTwoLinePages(screen, viewer).join(), /^Still in use,\*leave.*3473-1111/);
    assert.match(drawPanelHtml(screen, "en"), /still signed in.*touch Leave.*3473-1111/s);
  }
});

test("a card that is turned away does not stop the countdown, and the visitor's next key removes the line", () => {
  const countdown: State = { name: "countdown", under: { name: "list", visit }, until: 2 * requestTimeoutMs };
  assert.partialDeepStrictEqual(screenAfter(countdown, [card]), { seconds: 10, under: { inUse: true } });
  assert.equal("inUse" in screenAfter(countdown, [card, { name: "key", key: "enter" }]), false);
});

test("a phone that may be meant to pay is not turned away", () => {
  const paying: State = { name: "copying", visit, card: { id: 1, amount, since: 0 } };
  assert.deepEqual(step(paying, phone).state, paying);
});
