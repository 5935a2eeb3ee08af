// Tests a terminal whose reader is over its limit of failed attempts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { TerminalName } from "#domain/ids.ts";
import { passwordEntryMs } from "#terminals/states-and-timeouts.ts";
import { createTerminal } from "#terminals/terminal.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { MemoryService } from "./memory-service.ts";

function setUp() {
  const clock = new ManualClock();
  const service = new MemoryService();
  service.user({ login: "ann", card: "A1", pin: "2580" });
  service.isOverLimit = true;
  const terminal = createTerminal({
    cutOff: neverCutOff,
    terminal: { name: "hall" as TerminalName, printers: [] },
    service,
    clock,
    log: { warn: () => undefined, error: () => undefined },
  });
  return { clock, terminal };
}

test("a card reader locked after too many failed attempts shows the same PIN screens for a known card as for an unknown one", async () => {
  const listScreens = async (card: string) => {
    const { clock, terminal } = setUp();
    const screens = [];
    for (const act of [
      () => terminal.card(card),
      () => terminal.key("1"),
      () => terminal.key("enter"),
      () => terminal.secret("guess"),
      () => clock.advance(passwordEntryMs),
    ]) {
      await act();
      screens.push(terminal.screen());
    }
    return screens;
  };
  const known = await listScreens("A1");
  assert.deepEqual(await listScreens("FF"), known);
  assert.deepEqual(
    known.map(({ state }) => state),
    ["pin", "pin", "pin", "pin", "idle"],
  );
});

test("at a card reader locked after too many failed attempts, a user can still sign in with card and PIN, by keypad or screen", async () => {
  const onKeypad = setUp().terminal;
  await onKeypad.card("A1");
  for (const key of ["2", "5", "8", "0", "enter"] as const) await onKeypad.key(key);
  const onScreen = setUp().terminal;
  await onScreen.card("A1");
  await onScreen.secret("2580");
  assert.deepEqual([onKeypad.screen().state, onScreen.screen().state], ["list", "list"]);
});
