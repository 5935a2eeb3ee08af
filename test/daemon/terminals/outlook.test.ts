// Tests three things at a terminal. First, the warnings before a user confirms a print (stopped printer,
// missing features, other printers). Second, what happens to the prints of a user who has walked away. Third,
// typing a login.
import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { ScreenOf } from "#terminals/screen.ts";
import { createTerminal, pageMs, type TerminalHandle, toTerminalKey } from "#terminals/terminal.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import type { Language } from "#words/index.ts";
import { MemoryService } from "./memory-service.ts";
import { terminalName } from "./service-entries.ts";

const [hall, cdi] = ["hall", "cdi"] as unknown as [PrinterName, PrinterName];
const black: Capabilities = {
  makeModel: "",
  formats: ["application/pdf"],
  color: false,
  duplex: true,
  copies: 99,
  media: ["iso_a4_210x297mm"],
  askedAt: 0,
};
let service: MemoryService;
let clock: ManualClock;
let terminal: TerminalHandle;

beforeEach(() => {
  service = new MemoryService();
  clock = new ManualClock();
  service.price("hall", 500, 2_000);
  service.price("cdi", 400, 400);
  service.able.set(cdi, black);
  service.user({ login: "amelie", name: "Amélie", card: "A1", pin: "2580", credit: money(50_000) });
  service.user({ login: "hugo", name: "Hugo", card: "H1", credit: money(50_000) });
  const log = { warn: () => undefined, error: () => undefined };
  terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: [hall, cdi] },
    service,
    cutOff: neverCutOff,
    clock,
    log,
  });
});

const press = async (keys: string): Promise<void> => {
  for (const key of keys) await terminal.key(toTerminalKey(key) ?? assert.fail(key));
};
function shows<S extends "idle" | "job" | "list" | "basket" | "releasing" | "message">(
  state: S,
): ScreenOf<S> {
  const screen = terminal.screen();
  assert.equal(screen.state, state);
  return screen as ScreenOf<S>;
}
/** Returns all pages of the two-line display as one text. */
const twoLineText = (language: Language): string =>
  drawTwoLinePages(terminal.screen(), { language, currency: "EUR", zone: "Europe/Paris" })
    .map((page) => page.join(" / "))
    .join(" | ");
const text = (): string =>
  drawTextScreen(terminal.screen(), { language: "en", currency: "EUR", zone: "Europe/Paris" })
    .join(" ")
    .replaceAll(/\s+/g, " ");

test("a job on an unreachable box is listed with the start of the outage and advice", async () => {
  service.away.add(service.job({ owner: "hugo", title: "a.pdf", pages: "Aa" }).id);
  await terminal.card("H1");
  assert.match(text(), /a\.pdf .*last seen 5 Jan, 10:02/);
  assert.match(twoLineText("fr"), /1 a\.pdf \/ vu à 10:02/);
  await press("#");
  assert.match(
    text(),
    /This document is on the box north, which doesn't answer\. Print it there, or send it again\./,
  );
});

test("if a printer jams before the user confirms a job, the terminal offers the printer next to it, which key 5 selects", async () => {
  service.job({ owner: "hugo", title: "a.pdf", pages: "Aa" });
  await terminal.card("H1");
  await press("#");
  assert.equal(shows("job").row.stopped, undefined);
  service.stop("hall", "media-jam");
  clock.advance(200);
  const { row } = shows("job");
  assert.deepEqual(
    [row.stopped, row.nearest],
    [["media-jam"], { printer: "cdi", price: 800, here: true, inPart: true }],
  );
  assert.match(text(), /hall has stopped: the paper is jammed\. cdi, next to it, can print it: €0\.08\./);
  assert.match(
    twoLineText("en"),
    /\| hall \/ is stopped \| the paper is \/ jammed \| 5 cdi \/ €0\.08 \|.*Credit left \/ €4\.75 \|/,
  );
  assert.match(
    twoLineText("fr"),
    /\| hall \/ est arrêtée \| bourrage de \/ papier \| 5 cdi \/ 0,08 € \|.*Il restera \/ 4,75 € \|/,
  );
  await press("5");
  const there = shows("job").row;
  assert.deepEqual(
    [there.printer, there.price, there.stopped, there.leavesOut],
    ["cdi", 800, undefined, ["color"]],
  );
  assert.match(text(), /cdi prints in black only\./);
  assert.match(twoLineText("en"), /\| cdi \/ prints in black \|.*Credit left \/ €4\.92/);
  assert.match(twoLineText("fr"), /\| cdi \/ sera en noir \|/);
});

test("a terminal suggests a remote printer only if no local one can print the job, or if it is cheaper", async () => {
  service.job({ owner: "hugo", title: "a.pdf", pages: "a", only: ["hall"] });
  service.other = { printer: "attic" as PrinterName, price: money(300) };
  service.stop("hall", "media-empty");
  await terminal.card("H1");
  await press("#");
  assert.deepEqual(shows("job").row.nearest, { printer: "attic", price: 300, here: false });
  assert.match(twoLineText("fr"), /ou attic \/ 0,03 €/);
  service.stop("hall");
  clock.advance(200);
  assert.match(text(), /Cheaper at attic: €0\.03 instead of €0\.05\./);
  assert.match(twoLineText("fr"), /ou attic \/ 0,03 €/);
  service.other = { printer: "attic" as PrinterName, price: money(500) };
  service.price("hall", 500, 500);
  clock.advance(200);
  assert.equal(shows("job").row.nearest, undefined);
});

test("key 5 cycles through all of a terminal's printers, even the more expensive ones", async () => {
  const attic = "attic" as PrinterName;
  service.price("attic", 600, 3_000);
  service.job({ owner: "hugo", title: "a.pdf", pages: "a" });
  const log = { warn: () => undefined, error: () => undefined };
  terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: [cdi, hall, attic] },
    service,
    cutOff: neverCutOff,
    clock,
    log,
  });
  await terminal.card("H1");
  await press("#");
  const seen = [shows("job").row.printer];
  for (const _ of [1, 2, 3]) {
    await press("5");
    seen.push(shows("job").row.printer);
  }
  assert.deepEqual(seen, [cdi, hall, attic, cdi]);
});

test("a PIN-protected job shows no price until its PIN is entered", async () => {
  service.job({ owner: "hugo", title: "a.pdf", pages: "a", pin: "2580" });
  service.other = { printer: "attic" as PrinterName, price: money(300) };
  await terminal.card("H1");
  await press("1");
  assert.doesNotMatch(text(), /attic/);
  await press("#");
  assert.doesNotMatch(text() + twoLineText("fr"), /attic|0[.,]03/);
});

test("the terminal warns before confirmation that the printer has no A3", async () => {
  service.able.set(hall, black);
  service.job({ owner: "hugo", title: "poster", pages: "b" });
  await terminal.card("H1");
  await press("#");
  assert.deepEqual(shows("job").row.leavesOut, ["a3"]);
  assert.match(twoLineText("en"), /\| hall \/ has no A3 \|/);
  assert.match(twoLineText("fr"), /\| hall \/ n'a pas d'A3 \|/);
});

test("after a user leaves mid-print, the terminal shows only that printing is in progress", async () => {
  service.job({ owner: "hugo", title: "secret.pdf", pages: "aaa" });
  await terminal.card("H1");
  await press("##");
  await press("*");
  service.printing[0]?.reportProgress({ state: "printing", impressions: 1 });
  const { behind } = shows("idle");
  assert.deepEqual(behind, [{ printer: "hall", impressions: 1, expected: 3, stopped: false }]);
  assert.match(text(), /hall is still printing: 1 \/ 3\. You can start\./);
  assert.equal(twoLineText("en"), "Show your card / or type a code | hall / prints 1/3");
  assert.equal(twoLineText("fr"), "Passez la carte / ou tapez un code | hall / imprime 1/3");
  let turned = 0;
  const unfollow = terminal.follow(() => turned++);
  clock.advance(2 * pageMs);
  assert.equal(turned, 2, "the display turns to it by itself");
  service.printing[0]?.reportProgress({ state: "stopped", impressions: 1 });
  assert.match(twoLineText("fr"), /\| hall \/ est arrêtée$/);
  assert.doesNotMatch(JSON.stringify(terminal.screen()), /secret|Hugo|hugo/);
  await terminal.card("A1");
  assert.equal(terminal.screen().state, "pin", "the next person begins at once");
  await press("*");
  service.printing[0]?.end(3);
  await new Promise((resolve) => setImmediate(resolve));
  assert.equal(shows("idle").behind, undefined);
  const before = turned;
  clock.advance(4 * pageMs);
  assert.equal(turned, before, "at rest nothing turns");
  unfollow();
});

test("a second user's card during a print ends the first session but not the print", async () => {
  service.job({ owner: "hugo", title: "a.pdf", pages: "aaa" });
  await terminal.card("H1");
  await press("##");
  shows("releasing");
  service.user({ login: "lea", name: "Léa", card: "L1" });
  clock.advance(2_000);
  await terminal.card("L1");
  assert.equal(shows("list").person, "Léa");
  assert.deepEqual([service.printing[0]?.stopped, service.printing[0]?.left], [false, true]);
});

test("signing in by login at a terminal needs no further PIN, and never takes over another session", async () => {
  await terminal.login("amelie", "1111");
  assert.deepEqual(shows("message").problem, { refused: "sign-in-failed" });
  await terminal.login("amelie", "2580");
  assert.equal(shows("list").person, "Amélie");
  await terminal.login("hugo", "x");
  assert.equal(shows("list").person, "Amélie");
  assert.doesNotMatch(JSON.stringify(terminal.screen()), /2580/);
});
