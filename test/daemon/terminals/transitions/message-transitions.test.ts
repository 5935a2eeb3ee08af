// Tests the messages that a terminal shows a user before their list of jobs: reading, postponing and
// confirming them. Confirming a message at the terminal also confirms it in the portal.
import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import { countdownMs, inactivityMs, messageReadMs } from "#terminals/states-and-timeouts.ts";
import { createTerminal, type TerminalHandle, toTerminalKey } from "#terminals/terminal.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import type { Language } from "#words/index.ts";
import { MemoryService } from "../memory-service.ts";
import { terminalName } from "../service-entries.ts";

const hall = "hall" as PrinterName;
const hugo = "u-hugo" as UserId;
let service: MemoryService;
let clock: ManualClock;
let terminal: TerminalHandle;

const message = (id: string, notice: Message["notice"], more: Partial<Message> = {}): Message => ({
  id,
  at: 0,
  event: "expired",
  notice,
  title: id,
  ...more,
});

beforeEach(() => {
  service = new MemoryService();
  clock = new ManualClock();
  service.price("hall", 500, 2_000);
  service.user({ login: "hugo", name: "Hugo", card: "H1", pin: "2580", credit: money(50_000) });
  service.user({ login: "auto", name: "Auto", card: "A1", credit: money(50_000), release: "automatic" });
  service.job({ owner: "hugo", title: "a.pdf", pages: "a" });
  const log = { warn: () => undefined, error: () => undefined };
  terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: [hall] },
    service,
    cutOff: neverCutOff,
    clock,
    log,
  });
});

const press = async (keys: string): Promise<void> => {
  for (const key of keys) await terminal.key(toTerminalKey(key) ?? assert.fail(key));
};
const shownMessage = (): string | undefined => {
  const screen = terminal.screen();
  return screen.state === "told" ? `${screen.message.id} ${screen.place}/${screen.of}` : screen.state;
};
const twoLineText = (language: Language): string =>
  drawTwoLinePages(terminal.screen(), { language, currency: "EUR" })
    .map((page) => page.join(" / "))
    .join(" | ");
const text = (language: Language): string =>
  drawTextScreen(terminal.screen(), { language, currency: "EUR" }).join(" ").replaceAll(/\s+/g, " ");
const remainingMessages = (): string[] => service.messages(hugo).map(({ id }) => id);

test("a terminal shows a user's messages only after the PIN, and * skips to the next while # acknowledges one", async () => {
  service.messagesByUser.set(hugo, [message("lost", "info"), message("Essay", "confirm")]);
  service.job({ owner: "hugo", title: "b.pdf", pages: "a" });
  await terminal.card("H1");
  assert.equal(shownMessage(), "pin");
  assert.doesNotMatch(JSON.stringify(terminal.screen()), /lost|Essay/);
  await press("2580#");
  assert.equal(shownMessage(), "lost 1/2");
  assert.match(text("en"), /Message 1 of 2 “lost” expired\..*\* continue 1–9 choose 0 all/);
  assert.match(twoLineText("fr"), /\| \*continuer \/ 1-9 0tout #impr\.$/);
  clock.advance(messageReadMs);
  await press("*");
  assert.deepEqual([shownMessage(), remainingMessages()], ["Essay 2/2", ["Essay"]]);
  assert.match(
    twoLineText("en"),
    /^“Essay” expired\. \/ Send it again to \|.*\| I have read it: \/ #yes \*later \| 2 documents \/ 1-9 0all #print$/,
  );
  assert.match(twoLineText("fr"), /\| J'ai lu : \/ #oui \*plus tard \|/);
  clock.advance(messageReadMs);
  await press("#");
  assert.deepEqual([shownMessage(), remainingMessages()], ["list", []]);
});

test("a postponed or ignored terminal message reappears at the next sign-in", async () => {
  service.messagesByUser.set(hugo, [message("Essay", "confirm")]);
  await terminal.login("hugo", "2580");
  await press("*");
  assert.deepEqual([shownMessage(), remainingMessages()], ["list", ["Essay"]]);
  await press("*");
  await terminal.login("hugo", "2580");
  assert.equal(shownMessage(), "Essay 1/1");
  clock.advance(inactivityMs);
  assert.equal(shownMessage(), "countdown");
  clock.advance(countdownMs);
  assert.deepEqual([shownMessage(), remainingMessages()], ["idle", ["Essay"]]);
});

test("if a message's confirmation cannot be saved, the user continues and sees it again later", async () => {
  service.messagesByUser.set(hugo, [message("Essay", "confirm")]);
  await terminal.login("hugo", "2580");
  service.failNext = new Error("the store is away");
  await terminal.read("Essay");
  assert.deepEqual([shownMessage(), remainingMessages()], ["list", ["Essay"]]);
});

test("a terminal does not show a notification about a print whose result it has just displayed", async () => {
  service.messagesByUser.set(hugo, [
    message("a", "info", { event: "printed" }),
    message("b", "confirm", { event: "printed" }),
  ]);
  await terminal.login("hugo", "2580");
  assert.equal(shownMessage(), "b 1/1");
});

test("automatic release prints first and shows the user's messages afterwards", async () => {
  const auto = "u-auto" as UserId;
  service.messagesByUser.set(auto, [message("Essay", "confirm")]);
  service.job({ owner: "auto", title: "b.pdf", pages: "a" });
  service.job({ owner: "auto", title: "c.pdf", pages: "a", strength: "named" });
  await terminal.card("A1");
  assert.equal(terminal.screen().state, "releasing");
  service.printing[0]?.end(1);
  await new Promise((resolve) => setImmediate(resolve));
  assert.equal(terminal.screen().state, "result");
  await press("#");
  assert.equal(shownMessage(), "Essay 1/1");
  await terminal.read("Essay");
  assert.deepEqual([shownMessage(), service.messages(auto)], ["list", []]);
});
