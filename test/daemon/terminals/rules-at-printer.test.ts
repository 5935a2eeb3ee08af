// Tests print rules and activities (such as projects, to which prints are charged) at a terminal: switching
// back to colour after a rule forced black, a printer that a rule suggests, and finding one activity code
// among thousands.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import { createTerminal, toTerminalKey } from "#terminals/terminal.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { MemoryService } from "./memory-service.ts";
import { terminalName } from "./service-entries.ts";

/** Signs Hugo in by card, with one colour page held. */
async function startSession(rules: MemoryService["rules"], codes: readonly string[] = []) {
  const service = new MemoryService();
  const clock = new ManualClock();
  const log = { warn: () => undefined, error: () => undefined };
  service.price("hall", 500, 2_000);
  service.price("copier", 300, 900);
  service.price("attic", 200, 800);
  Object.assign(service, { rules, codes });
  service.user({ login: "hugo", card: "H1", release: "manual", credit: money(50_000) });
  service.job({ owner: "hugo", title: "poster", pages: "A" });
  const printers = ["hall", "copier", "attic"] as PrinterName[];
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers },
    service,
    cutOff: neverCutOff,
    clock,
    log,
  });
  const answered = async (): Promise<void> => {
    for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
  };
  const settle = async (): Promise<void> => {
    clock.advance(2_000);
    await answered();
  };
  const keys = async (typed: string): Promise<void> => {
    for (const name of typed) {
      await terminal.key(toTerminalKey(name) ?? assert.fail(name));
      await settle();
    }
  };
  const reader = { language: "en", currency: "EUR" } as const;
  const text = (): string => drawTextScreen(terminal.screen(), reader).join(" ").replaceAll(/\s+/g, " ");
  const pad = (): string => drawTwoLinePages(terminal.screen(), reader).flat().join(" ");
  await terminal.card("H1");
  await settle();
  return { service, terminal, keys, text, pad, settle, answered };
}

test("a permitted user restores colour with one key after a rule forced black, at the colour price", async () => {
  const { service, keys, text } = await startSession({ black: true, keepsColor: true });
  await keys("#");
  assert.match(text(), /€0\.05.*Print in colour.*A rule prints this in black/);
  await keys("2");
  assert.match(text(), /€0\.20/);
  assert.doesNotMatch(text(), /A rule prints/);
  await keys("#");
  assert.deepEqual(
    service.asked.map(({ ticket, shown }) => [ticket.asSent, shown]),
    [[true, 2_000]],
  );
});

test("a user without permission cannot restore colour with any key", async () => {
  const { service, keys, text } = await startSession({ black: true });
  await keys("#2");
  assert.match(text(), /€0\.05.*A rule prints this in black/);
  assert.doesNotMatch(text(), /Print in colour/);
  await keys("#");
  assert.equal(service.asked[0]?.shown, 500);
});

test("a printer suggested by a rule is offered before a cheaper one, with the saving", async () => {
  const { service, keys, text } = await startSession({ suggested: "copier" as PrinterName });
  await keys("#");
  assert.match(text(), /Cheaper at copier: €0\.09 instead of €0\.20/);
  await keys("5#");
  assert.deepEqual(
    service.asked.map(({ printer, shown, instead }) => [printer, shown, instead]),
    [["copier", 900, "hall"]],
  );
});

test("a billing code is chosen at a terminal by digit, paging or search, and saved with the job", async () => {
  const codes = Array.from({ length: 5_000 }, (_, i) => `P-${String(i).padStart(4, "0")}`);
  const { service, terminal, keys, text, pad, answered } = await startSession({}, codes);
  service.refuseNext.push(refuse("activity-needed", { activities: "" }));
  await keys("##");
  assert.match(text(), /What is “poster” for\? 1 P-0000 .* 9 P-0008 .*0 more/);
  assert.match(pad(), /1 P-0000/);
  await keys("0");
  assert.match(text(), /1 P-0009/);
  await terminal.search("4711");
  await answered();
  assert.match(text(), /for\? 1 P-4711 /);
  await keys("1");
  assert.deepEqual(
    service.asked.map((request) => (request as { jobAnswer?: object }).jobAnswer),
    [undefined, { activity: "P-4711" }],
  );
});

test("a terminal names the typed code that is unknown or closed, and offers the others", async () => {
  for (const [why, sentence] of [
    [{ unknown: 1 }, /“2412” is unknown/],
    [{ isClosed: 1 }, /“2412” is closed/],
  ] as const) {
    const { service, keys, text } = await startSession({}, ["2421"]);
    service.refuseNext.push(refuse("activity-needed", { account: "2412", ...why }));
    await keys("##");
    assert.match(text(), sentence);
    assert.match(text(), /1 2421/);
  }
});

/** Hugo answers "ERC" to what his poster of 0.20 is for, and the release then finds these terms. */
async function answerWithGrant(terms: { total: number; effect: string }) {
  const session = await startSession({}, ["ERC"]);
  session.service.refuseNext.push(
    refuse("activity-needed"),
    refuse("price-changed", { ...terms, total: money(terms.total) }),
  );
  await session.keys("##1");
  return { ...session, listEffects: () => session.service.asked.map(({ effect }) => effect) };
}

test("a user who chooses an activity is not asked again because its budget pays", async () => {
  const { listEffects } = await answerWithGrant({ total: 2_000, effect: "purse=activity:ERC" });
  assert.deepEqual(listEffects(), ["none", "none", "purse=activity:ERC"]);
});

test("a terminal names a payer that the user did not choose, and blames no rule for it", async () => {
  const { text, pad, keys, listEffects } = await answerWithGrant({
    total: 2_000,
    effect: "purse=department:Arts",
  });
  for (const shown of [text(), pad()]) {
    assert.match(shown, /Paid by the budget of .Arts./);
    assert.doesNotMatch(shown, /rule|new price|now costs/i);
  }
  assert.deepEqual(listEffects(), ["none", "none"]);
  await keys("#");
  assert.deepEqual(listEffects(), ["none", "none", "purse=department:Arts"]);
});

test("a chosen activity that changes the price or a rule's effect is confirmed, with its budget named", async () => {
  const dearer = await answerWithGrant({ total: 3_000, effect: "purse=activity:ERC" });
  assert.match(dearer.text(), /now costs €0\.30 at hall instead of €0\.20\. Paid by the budget of “ERC”/);
  const ruled = await answerWithGrant({ total: 2_000, effect: "black,purse=activity:ERC" });
  assert.match(ruled.text(), /A rule prints this in black\. Paid by the budget of “ERC”/);
});
