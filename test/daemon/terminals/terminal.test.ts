// Tests the code that runs a terminal's session logic. Covers answers from the box that are late, bad or
// missing, changes that happen at the same time, and the terminal's state after the terminal is closed.

import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName } from "#domain/ids.ts";
import { refuse } from "#domain/refusal.ts";
import { Fault } from "#runtime/faults.ts";
import { inactivityMs } from "#terminals/states-and-timeouts.ts";
import { createTerminal, pageMs, type TerminalHandle, toTerminalKey } from "#terminals/terminal.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { parseMoney } from "#test/daemon/domain/money/parse-money.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { MemoryService } from "./memory-service.ts";
import { terminalName } from "./service-entries.ts";

let service: MemoryService;
let clock: ManualClock;
let terminal: TerminalHandle;
let logged: string[];

beforeEach(() => {
  service = new MemoryService();
  clock = new ManualClock();
  logged = [];
  service.price("copieur", 500, 2_000);
  service.user({ login: "amelie", name: "Amélie", card: "A1", credit: parseMoney("5.00") ?? assert.fail() });
  service.user({ login: "karim", name: "Karim", card: "K1", pin: "1234" });
  const note = (event: string): void => void logged.push(event);
  terminal = createTerminal({
    cutOff: neverCutOff,
    terminal: { name: terminalName("hall"), printers: ["copieur" as PrinterName] },
    service,
    clock,
    log: { warn: note, error: note },
  });
});

const state = (): string => terminal.screen().state;
const press = async (keys: string): Promise<void> => {
  for (const key of keys) await terminal.key(toTerminalKey(key) ?? assert.fail(key));
};
const soon = async (): Promise<void> => {
  for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
};

test("by the time a terminal has finished processing a card tap, its screen lists the user's jobs with their prices", async () => {
  service.job({ owner: "amelie", title: "a.pdf", pages: "aaa" });
  await terminal.card("A1");
  const screen = terminal.screen();
  assert.ok(screen.state === "list");
  assert.equal(screen.rows[0]?.price, 1_500);
});

test("a delayed key press from before a card tap does not act on the new session", async () => {
  service.job({ owner: "amelie", title: "a.pdf", pages: "a" });
  await press("12");
  const before = terminal.cards();
  const card = terminal.card("A1");
  await terminal.key("back", before);
  await card;
  await terminal.key("back", before);
  assert.equal(state(), "list");
  clock.advance(300);
  await terminal.card("A1");
  assert.equal(terminal.cards(), before + 1, "a card that lies on its reader is one card");
  await terminal.key("back", terminal.cards());
  assert.equal(state(), "idle");
});

test("a terminal shows a backend failure as a message and serves the next card", async () => {
  service.failNext = new Fault("store-unavailable", "down", { retry: "later" });
  await terminal.card("A1");
  assert.deepEqual(terminal.screen(), { state: "message", problem: { fault: "store-unavailable" } });
  clock.advance(2_000);
  await terminal.card("A1");
  assert.equal(state(), "list");
  assert.deepEqual(logged, ["the service failed"]);
});

test("a terminal logs a backend bug and carries on, and signs out if the job list is unreadable", async () => {
  const jobs = service.jobs.bind(service);
  service.jobs = () => {
    throw new TypeError("oops");
  };
  await terminal.card("A1");
  assert.deepEqual(terminal.screen(), { state: "message", problem: { fault: "bug" } });
  assert.equal(service.following, 0);
  service.jobs = jobs;
  clock.advance(2_000);
  await terminal.card("A1");
  assert.equal(state(), "list");
  assert.deepEqual(logged, ["the service broke"]);
});

test("a terminal times out on a hanging backend and ignores its late response", async () => {
  const answer = Promise.withResolvers<ReturnType<typeof refuse>>();
  const user = await service.signInByCard("A1");
  service.signInByCard = () => answer.promise.then(() => user);
  void terminal.card("A1");
  await soon();
  assert.equal(state(), "checking");
  clock.advance(10_000);
  assert.deepEqual(terminal.screen(), { state: "message", problem: { fault: "timeout" } });
  clock.advance(20_000);
  answer.resolve(refuse("sign-in-failed"));
  await soon();
  assert.equal(state(), "idle");
});

test("a new job appears at the end of the terminal's list within a second", async () => {
  service.job({ owner: "amelie", title: "first.pdf", pages: "a" });
  await terminal.card("A1");
  let changes = 0;
  terminal.follow(() => changes++);
  service.job({ owner: "amelie", title: "second.pdf", pages: "a" });
  service.job({ owner: "karim", title: "other.pdf", pages: "a" });
  clock.advance(1_000);
  const screen = terminal.screen();
  assert.ok(screen.state === "list");
  assert.deepEqual(
    screen.rows.map(({ title }) => title),
    ["first.pdf", "second.pdf"],
  );
  assert.equal(changes, 1);
});

test("a burst of changes refreshes the terminal's job list once", async () => {
  await terminal.card("A1");
  let lists = 0;
  const jobs = service.jobs.bind(service);
  service.jobs = (user) => {
    lists++;
    return jobs(user);
  };
  for (let index = 0; index < 50; index++) service.job({ owner: "amelie", title: `${index}`, pages: "a" });
  clock.advance(1_000);
  assert.equal(lists, 1);
});

test("a print is still charged, and the terminal stays idle, if the user signs out just as the print is starting", async () => {
  service.job({ owner: "amelie", title: "a.pdf", pages: "a" });
  const release = service.release.bind(service);
  const gate = Promise.withResolvers<void>();
  service.release = (request) => gate.promise.then(() => release(request));
  await terminal.card("A1");
  await press("##*");
  assert.equal(state(), "idle");
  gate.resolve();
  await soon();
  assert.equal(service.printing[0]?.left, true);
  service.printing[0]?.end(1);
  await soon();
  assert.equal(state(), "idle");
  assert.equal(service.userCredit(service.users.keys().next().value ?? assert.fail())?.balance, 49_500);
});

test("the same card at two terminals releases each job once", async () => {
  const other = createTerminal({
    cutOff: neverCutOff,
    terminal: { name: terminalName("attic"), printers: ["copieur" as PrinterName] },
    service,
    clock,
    log: { warn: () => {}, error: () => {} },
  });
  service.job({ owner: "amelie", title: "a.pdf", pages: "a" });
  await terminal.card("A1");
  await other.card("A1");
  await press("#");
  await other.key("enter");
  await Promise.all([press("#"), other.key("enter")]);
  await soon();
  assert.equal(service.printing.length, 1);
  const screen = other.screen();
  assert.ok(screen.state === "result" && screen.ended[0]?.problem);
  other.close();
});

test("a terminal stops watching a user's jobs on sign-out, another card, timeout or shutdown", async () => {
  await terminal.card("A1");
  assert.equal(service.following, 1);
  await terminal.card("K1");
  assert.equal(service.following, 0, "Karim is not signed in before his PIN");
  assert.equal(state(), "pin");
  await press("1234#");
  assert.equal(service.following, 1);
  clock.advance(2 * inactivityMs);
  assert.equal(state(), "idle");
  assert.equal(service.following, 0);
  await terminal.card("A1");
  await terminal.close();
  assert.equal(service.following, 0);
  assert.equal(clock.waiting, 0, "no timer is left behind");
});

test("the two-line display pages through long text, and restarts with each new screen", async () => {
  let changes = 0;
  const stop = terminal.follow(() => changes++);
  clock.advance(10 * pageMs);
  assert.equal(changes, 0, "at rest there is one page");
  service.job({ owner: "amelie", title: "a.pdf", pages: "a" });
  await terminal.card("A1");
  const before = changes;
  clock.advance(3 * pageMs);
  assert.equal(terminal.page(), 3);
  assert.equal(changes, before + 3);
  await press("1");
  assert.equal(terminal.page(), 0);
  stop();
  const after = changes;
  clock.advance(pageMs);
  assert.equal(changes, after);
});

test("all aliases of a keypad key act the same, and unknown keys are ignored", () => {
  assert.deepEqual(["0", "9", "#", "Enter", "*", "Backspace", "Escape"].map(toTerminalKey), [
    "0",
    "9",
    "enter",
    "enter",
    "back",
    "back",
    "back",
  ]);
  for (const other of ["", "A", "10", "toString", "é"]) assert.equal(toTerminalKey(other), undefined);
});

test("an idle terminal shows that its box is offline until it reconnects", () => {
  let since: number | undefined;
  let reportProgress = (): void => undefined;
  const hallway = createTerminal({
    terminal: { name: terminalName("hall"), printers: [] },
    service,
    clock,
    log: { warn: () => undefined, error: () => undefined },
    cutOff: {
      ...neverCutOff,
      since: () => since,
      follow: (listener) => {
        reportProgress = listener;
        return () => undefined;
      },
    },
  });
  const seen: string[] = [];
  hallway.follow(() =>
    seen.push(drawTwoLinePages(hallway.screen(), { language: "en", currency: "EUR" }).flat().join(" ")),
  );
  since = clock.now();
  reportProgress();
  since = undefined;
  reportProgress();
  assert.match(seen[0] ?? "", /Show your card.*Network outage/);
  assert.doesNotMatch(seen[1] ?? "", /outage/);
  hallway.close();
});

test("a terminal asks for a job's PIN again at the next sign-in, but PIN-protected jobs already released still print", async () => {
  for (const title of ["a.pdf", "b.pdf", "c.pdf"])
    service.job({ owner: "amelie", title, pages: "a", pin: "2468" });
  await terminal.card("A1");
  for (const row of "123") await press(`${row}##2468#**`);
  await press("12##");
  assert.equal(state(), "releasing");
  await press("*");
  clock.advance(2_000);
  await terminal.card("A1");
  const screen = terminal.screen();
  assert.ok(screen.state === "list");
  assert.deepEqual(
    screen.rows.map(({ title, price }) => [title, price]),
    [["a.pdf", undefined]],
    "it asks for its PIN again",
  );
  service.printing[0]?.end(1);
  await soon();
  assert.equal(service.printing.length, 1, "the second one goes on, though nobody typed anything since");
});
