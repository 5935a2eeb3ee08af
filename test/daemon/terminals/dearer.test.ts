// Tests automatic release at a printer that is more expensive than another: nothing prints until the owner
// accepts the price.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "../../../daemon/domain/ids.ts";
import { money } from "../../../daemon/domain/money/money.ts";
import { neverCutOff } from "../../../daemon/domain/boxes/offline-status.ts";
import { createTerminal, toTerminalKey } from "../../../daemon/terminals/terminal.ts";
import { drawTextScreen } from "../../../daemon/terminals/text-screen.ts";
import { drawTwoLinePages } from "../../../daemon/terminals/two-line-display.ts";
import { ManualClock } from "../../fakes/clock.ts";
import { MemoryService } from "./memory-service.ts";
import { terminalName } from "./service-entries.ts";

async function startSession({ elsewhere, credit }: { readonly elsewhere: number; readonly credit?: number }) {
  const service = new MemoryService();
  const clock = new ManualClock();
  const log = { warn: () => undefined, error: () => undefined };
  service.price("colour", 800, 800);
  service.price("beside", 800, 800);
  service.other = { printer: "upstairs" as PrinterName, price: money(elsewhere) };
  service.user({
    login: "hugo",
    card: "H1",
    release: "automatic",
    ...(credit === undefined ? {} : { credit: money(credit) }),
  });
  service.user({ login: "lea", card: "L1", release: "automatic" });
  service.job({ owner: "hugo", title: "essay", pages: "a" });
  const printers = ["colour", "beside"] as PrinterName[];
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers },
    service,
    cutOff: neverCutOff,
    clock,
    log,
  });
  const settle = async (ms = 2_000): Promise<void> => {
    clock.advance(ms);
    for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
  };
  const card = async (number = "H1"): Promise<void> => {
    await terminal.card(number);
    await settle();
  };
  const key = async (name: string): Promise<void> => {
    await terminal.key(toTerminalKey(name) ?? assert.fail(name));
    await settle();
  };
  const text = (): string =>
    drawTextScreen(terminal.screen(), { language: "en", currency: "EUR" }).join(" ").replaceAll(/\s+/g, " ");
  return {
    service,
    terminal,
    card,
    key,
    text,
    settle,
    asked: () => service.asked.map(({ shown, printer }) => [printer, shown]),
  };
}

test("where it costs no less elsewhere, the card prints", async () => {
  const { card, asked } = await startSession({ elsewhere: 800 });
  await card();
  assert.deepEqual(asked(), [["colour", undefined]]);
});

test("where it costs less elsewhere, the price here is shown first, and # accepts it", async () => {
  const { card, key, text, asked } = await startSession({ elsewhere: 500 });
  await card();
  assert.deepEqual(asked(), []);
  assert.match(text(), /€0\.08.*€0\.05.*upstairs|upstairs.*€0\.05/);
  await key("#");
  assert.deepEqual(asked(), [["colour", 800]]);
});

test("at a reader without keys the same card says yes; another person's does not", async () => {
  const { service, card, asked, settle } = await startSession({ elsewhere: 500 });
  await card();
  await card("L1");
  await card();
  assert.deepEqual(asked(), []);
  await card();
  assert.deepEqual(asked(), [["colour", 800]]);
  service.printing[0]?.end(1);
  await settle();
  service.job({ owner: "hugo", title: "another", pages: "a" });
  await card();
  assert.equal(asked().length, 1, "each price is asked about once more");
});

test("that the card says yes is said, on a screen and on two lines, and only while it does", async () => {
  const { card, key, text, terminal } = await startSession({ elsewhere: 500 });
  const pad = (): string =>
    drawTwoLinePages(terminal.screen(), { language: "en", currency: "EUR" }).flat().join(" ");
  await card();
  assert.match(text(), /€0\.08.*Print\? Show your card again/);
  assert.match(pad(), /€0\.08 #print \*back Print\? Your card again, or #/);
  await key("5");
  assert.doesNotMatch(text() + pad(), /card/, "at another printer it would only ask again");
});

test("nobody is told to show a card for what their credit does not cover", async () => {
  const { card, text } = await startSession({ elsewhere: 500, credit: 700 });
  await card();
  assert.match(text(), /You need €0\.01 more/);
  assert.doesNotMatch(text(), /card again/);
});

test("a price that became another between two cards is asked about again", async () => {
  const { service, card, asked } = await startSession({ elsewhere: 500 });
  await card();
  service.price("colour", 900, 900);
  service.price("beside", 900, 900);
  await card();
  assert.deepEqual(asked(), []);
  await card();
  assert.deepEqual(asked(), [["colour", 900]]);
});

test("of two printers beside the reader, the card takes the cheaper one that works", async () => {
  const { service, card, asked } = await startSession({ elsewhere: 900 });
  service.price("beside", 700, 700);
  await card();
  assert.deepEqual(asked(), [["beside", undefined]]);
});

test("a printer that stands still is passed over", async () => {
  const { service, card, asked } = await startSession({ elsewhere: 900 });
  service.stop("colour", "media-jam-error");
  await card();
  assert.deepEqual(asked(), [["beside", undefined]]);
});

test("the card says yes to what is on the screen alone: who chose another printer is asked again", async () => {
  const { card, key, asked, text } = await startSession({ elsewhere: 500 });
  await card();
  await key("5");
  assert.match(text(), /beside/);
  await card();
  assert.deepEqual(asked(), []);
  await card();
  assert.deepEqual(asked(), [["colour", 800]]);
});

test("whoever shows the card twice before there was anything to read is still asked", async () => {
  const { card, asked, settle, terminal } = await startSession({ elsewhere: 500 });
  const [first] = [terminal.card("H1"), await settle(1_600)];
  await first;
  await card();
  assert.deepEqual(asked(), []);
  await card();
  assert.equal(asked().length, 1);
});

test("a card says yes to no document that its owner did not see", async () => {
  const { service, card, asked, text } = await startSession({ elsewhere: 500 });
  await card();
  service.held.clear();
  service.job({ owner: "hugo", title: "letter", pages: "a" });
  await card();
  assert.match(text(), /letter/);
  assert.deepEqual(asked(), []);
});

test("whoever said yes by the card alone is signed out as soon as any whose card prints by itself", async () => {
  const { service, terminal, card, settle } = await startSession({ elsewhere: 500 });
  await card();
  await card();
  service.printing[0]?.end(1);
  await settle();
  assert.equal(terminal.screen().state, "result");
  await settle(8_000);
  assert.equal(terminal.screen().state, "idle");
});
