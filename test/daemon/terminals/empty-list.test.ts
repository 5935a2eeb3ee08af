// Tests what a terminal tells somebody for whom no document is waiting.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName } from "#domain/ids.ts";
import { createTerminal } from "#terminals/terminal.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { MemoryService } from "./memory-service.ts";
import { drawPanelHtml } from "./panel-viewer.ts";
import { terminalName } from "./service-entries.ts";

test("an empty list says that documents may be missing, for as long as the box is cut off", async () => {
  const service = new MemoryService();
  service.price("hall", 500, 2_000);
  service.user({ login: "hugo", card: "H1", release: "manual" });
  let since: number | undefined = 1;
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: ["hall" as PrinterName] },
    service,
    cutOff: { ...neverCutOff, since: () => since },
    clock: new ManualClock(),
    log: { warn: () => undefined, error: () => undefined },
  });
  await terminal.card("H1");
  const draw = (): string => drawTextScreen(terminal.screen(), { language: "en", currency: "EUR" }).join(" ");
  assert.match(draw(), /Nothing to print in your name.*Network outage/);
  since = undefined;
  assert.doesNotMatch(draw(), /Network outage/);
});

test("a terminal without a printer says so, and not that the person has no document", async () => {
  const service = new MemoryService();
  service.user({ login: "hugo", card: "H1", release: "manual" });
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: [] },
    service,
    cutOff: neverCutOff,
    clock: new ManualClock(),
    log: { warn: () => undefined, error: () => undefined },
  });
  await terminal.card("H1");
  const viewer = { language: "en", currency: "EUR" } as const;
  for (const text of [
    drawTextScreen(terminal.screen(), viewer).join(" "),
    drawTwoLinePages(terminal.screen(), viewer).flat().join(" "),
    drawPanelHtml(terminal.screen(), "en"),
  ]) {
    assert.match(text, /No printer here/);
    assert.doesNotMatch(text, /Nothing to print|No document/);
  }
});
