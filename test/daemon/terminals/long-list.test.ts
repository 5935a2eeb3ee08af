// A long list of jobs is priced in time slices. Keys that are pressed meanwhile wait for the prices.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { createTerminal } from "#terminals/terminal.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { MemoryService } from "./memory-service.ts";
import { terminalName } from "./service-entries.ts";

async function signInWithLongList() {
  const service = new MemoryService();
  service.price("hall", 500, 2_000);
  service.user({ login: "hugo", card: "H1", release: "manual", credit: money(5_000_000) });
  for (let n = 0; n < 60; n++)
    service.job({ owner: "hugo", title: `chapter ${n}`, pages: "a", strength: "proven" });
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: ["hall" as PrinterName] },
    service,
    cutOff: neverCutOff,
    clock: new ManualClock(),
    log: { warn: () => undefined, error: () => undefined },
  });
  await terminal.card("H1");
  return terminal;
}

test("keys pressed at a terminal while a long job list is being priced lead to the same screen as when pressed slowly", async () => {
  const patient = await signInWithLongList();
  const hurried = await signInWithLongList();
  const draw = (terminal: typeof patient): string =>
    drawTextScreen(terminal.screen(), { language: "en", currency: "EUR" }).join("\n");
  assert.match(draw(patient), /chapter 59.*0\.05/);
  const keys = ["1", "back", "2", "back", "0"] as const;
  for (const key of keys) await patient.key(key);
  await Promise.all(keys.map((key) => hurried.key(key)));
  assert.equal(draw(hurried), draw(patient));
  assert.match(draw(hurried), /3\.00/);
});
