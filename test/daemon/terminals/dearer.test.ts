// Tests automatic release at a printer that is more expensive than another: nothing prints until the owner
// accepts the price.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { createTerminal, toTerminalKey } from "#terminals/terminal.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { ManualClock } from "#test/fakes/clock.ts";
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

test("a card tap prints at once if no other printer is cheaper", async () => {
  const { card, asked } = await startSession({ elsewhere: 800 });
  await card();
  assert.deepEqual(asked(), [["colour", undefined]]);
});

test("if another printer is cheaper, the terminal shows its price first and # accepts it", async () => {
  const { card, key, text, asked } = await startSession({ elsewhere: 500 });
  await card();
  assert.deepEqual(asked(), []);
  assert.match(text(), /€0\.08.*€0\.05.*upstairs|upstairs.*€0\.05/);
  await key("#");
  assert.deepEqual(asked(), [["colour", 800]]);
});

test("at a reader without a keypad, only a second tap of the same card confirms the price", async () => {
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

test("a terminal shows the hint to confirm by tapping the card again only while such a tap would work", async () => {
  const { card, key, text, terminal } = await startSession({ elsewhere: 500 });
  const pad = (): string =>
    drawTwoLinePages(terminal.screen(), { language: "en", currency: "EUR" }).flat().join(" ");
  await card();
  assert.match(text(), /€0\.08.*Print\? Show your card again/);
  assert.match(pad(), /€0\.08 #print \*back Print\? Your card again, or #/);
  await key("5");
  assert.doesNotMatch(text() + pad(), /card/, "at another printer it would only ask again");
});

test("the terminal does not ask for a confirming tap if the user's credit is too low", async () => {
  const { card, text } = await startSession({ elsewhere: 500, credit: 700 });
  await card();
  assert.match(text(), /You need €0\.01 more/);
  assert.doesNotMatch(text(), /card again/);
});

test("a price that changes between two card taps must be confirmed again", async () => {
  const { service, card, asked } = await startSession({ elsewhere: 500 });
  await card();
  service.price("colour", 900, 900);
  service.price("beside", 900, 900);
  await card();
  assert.deepEqual(asked(), []);
  await card();
  assert.deepEqual(asked(), [["colour", 900]]);
});

test("a card tap picks the cheaper working printer of the two at a reader", async () => {
  const { service, card, asked } = await startSession({ elsewhere: 900 });
  service.price("beside", 700, 700);
  await card();
  assert.deepEqual(asked(), [["beside", undefined]]);
});

test("automatic printing on a card tap skips a printer that has stopped", async () => {
  const { service, card, asked } = await startSession({ elsewhere: 900 });
  service.stop("colour", "media-jam-error");
  await card();
  assert.deepEqual(asked(), [["beside", undefined]]);
});

test("a card tap confirms only the price on the terminal's screen, so choosing another printer needs a new confirmation", async () => {
  const { card, key, asked, text } = await startSession({ elsewhere: 500 });
  await card();
  await key("5");
  assert.match(text(), /beside/);
  await card();
  assert.deepEqual(asked(), []);
  await card();
  assert.deepEqual(asked(), [["colour", 800]]);
});

test("tapping a card twice before the terminal shows the price does not confirm that price", async () => {
  const { card, asked, settle, terminal } = await startSession({ elsewhere: 500 });
  const [first] = [terminal.card("H1"), await settle(1_600)];
  await first;
  await card();
  assert.deepEqual(asked(), []);
  await card();
  assert.equal(asked().length, 1);
});

test("a card tap never confirms a job that its owner has not seen", async () => {
  const { service, card, asked, text } = await startSession({ elsewhere: 500 });
  await card();
  service.held.clear();
  service.job({ owner: "hugo", title: "letter", pages: "a" });
  await card();
  assert.match(text(), /letter/);
  assert.deepEqual(asked(), []);
});

test("a user who confirmed a print by a second card tap is signed out ten seconds after the print ends", async () => {
  const { service, terminal, card, settle } = await startSession({ elsewhere: 500 });
  await card();
  await card();
  service.printing[0]?.end(1);
  await settle();
  assert.equal(terminal.screen().state, "result");
  await settle(10_000);
  assert.equal(terminal.screen().state, "idle");
});
