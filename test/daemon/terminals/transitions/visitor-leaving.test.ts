// Tests the rarer ways in which the session of a visitor who has paid at the terminal ends.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { newUserSession, type Person, type UserSession } from "#terminals/job-selection.ts";
import { newSession, stepSession } from "#terminals/session.ts";
import { type Input, type PrintRun, requestTimeoutMs, type State } from "#terminals/states-and-timeouts.ts";
import { partial } from "#test/fakes/partial.ts";
import { terminalName } from "../service-entries.ts";

const person = partial<Person>({ id: "u-visit" as UserId, guest: true, moreTime: true });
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
