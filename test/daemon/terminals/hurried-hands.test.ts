// Tests the session against double presses, early leaving and useless payments, as every face draws it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { PrinterName } from "#domain/ids.ts";
import { mapInSteps } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import { defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import { refuse } from "#domain/refusal.ts";
import type { ConfirmedJob } from "#terminals/confirmed-job.ts";
import type { PriceAnswer } from "#terminals/job-selection.ts";
import type { Screen } from "#terminals/screen.ts";
import { readingMs } from "#terminals/states-and-timeouts.ts";
import { createTerminal, toTerminalKey } from "#terminals/terminal.ts";
import type { TerminalService } from "#terminals/terminal-service-interface.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { MemoryService } from "./memory-service.ts";
import { drawPanelHtml } from "./panel-viewer.ts";
import { terminalName } from "./service-entries.ts";

const viewer = { language: "en", currency: "EUR" } as const;
const hall = "hall" as PrinterName;

const drawFaces = (screen: Screen): string[] =>
  [
    drawTextScreen(screen, viewer).join(" "),
    drawTwoLinePages(screen, viewer).flat().join(" "),
    drawPanelHtml(screen, "en")
      .replace(/.*<body>/s, "")
      .replaceAll("&#39;", "'"),
  ].map((text) => text.replaceAll(/\s+/g, " "));

/** Hugo has 1.00, and shows his card. `documents` gives the pages of each title. */
async function signIn(documents: Record<string, string>, prepare?: (service: MemoryService) => unknown) {
  const [service, clock] = [new MemoryService(), new ManualClock()];
  service.price("hall", 500, 2_000);
  service.user({ login: "hugo", card: "H1", credit: money(10_000) });
  for (const [title, pages] of Object.entries(documents)) service.job({ owner: "hugo", title, pages });
  prepare?.(service);
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: [hall] },
    service,
    cutOff: neverCutOff,
    clock,
    log: { warn: (event) => assert.fail(event), error: (event) => assert.fail(event) },
  });
  const shown: Screen[] = [];
  terminal.follow(() => shown.push(terminal.screen()));
  const wait = async (ms = 0): Promise<void> => {
    clock.advance(ms);
    await new Promise((resolve) => setImmediate(resolve));
  };
  /** Reads the screen, and then presses the keys a tenth of a second apart. */
  const keys = async (typed: string): Promise<void> => {
    for (const [n, name] of [...typed].entries()) {
      await wait(n === 0 ? readingMs : 100);
      await terminal.key(toTerminalKey(name) ?? assert.fail(name));
      await wait();
    }
  };
  await terminal.card("H1");
  await wait();
  return { service, terminal, shown, wait, keys };
}

const three = { a: "a", b: "a", c: "a" };

function askActivities(service: MemoryService): void {
  service.codes = ["Chess", "Choir", "Drama"];
  const release = service.release.bind(service);
  service.release = async (request) => {
    const activity = (request as Pick<ConfirmedJob, "jobAnswer">).jobAnswer?.activity;
    service.lastCode = activity ?? service.lastCode;
    return activity ? release(request) : refuse("activity-needed");
  };
}

test("no face says that it prints before the last question, whose choices are where they were", async () => {
  const { terminal, shown, keys } = await signIn(three, askActivities);
  for (const typed of ["0##", "3", "2"]) await keys(typed);
  for (const text of shown.flatMap(drawFaces)) assert.doesNotMatch(text, /Printing|Stop/);
  const lists = shown.flatMap((screen) => (screen.state === "question" ? String(screen.choices) : []));
  assert.deepEqual(lists, Array(3).fill("Chess,Choir,Drama"));
  await keys("1");
  for (const text of drawFaces(terminal.screen())) assert.match(text, /Printing/);
});

for (const key of ["2", "*"])
  test(`a double press of ${key} answers one question, and after the last one neither stops nor signs out`, async () => {
    const { service, terminal, keys } = await signIn(three, askActivities);
    for (const typed of ["0##", "1", key + key]) await keys(typed);
    assert.partialDeepStrictEqual(terminal.screen(), { state: "question", title: "c" });
    await keys(key + key);
    await terminal.touch({ on: "stop" });
    assert.partialDeepStrictEqual(terminal.screen(), { state: "releasing", stopping: false });
    assert.equal(service.printing.length, 1);
  });

test("who presses Leave during a question gets the answered documents, and a message about the other", async () => {
  const { service, terminal, wait, keys } = await signIn(three, askActivities);
  for (const typed of ["0##", "1", "1"]) await keys(typed);
  await terminal.touch({ on: "leave" });
  await wait();
  assert.deepEqual([service.printing.length, service.told], [1, [["c", "activity-needed"]]]);
});

test("a hint is said once on every face, with the documents that it is about", async () => {
  const { terminal, keys } = await signIn({ Poster: "A", Essay: "a", Map: "A" }, (service) => {
    service.rules = { black: true };
  });
  await keys("0#");
  for (const text of drawFaces(terminal.screen())) {
    assert.match(text, /Map, Poster ·? ?A rule prints this in black/);
    assert.equal(text.match(/A rule/g)?.length, 1);
  }
});

test("options that were chosen are there after the next card, however soon it comes", async () => {
  const { terminal, wait, keys } = await signIn({ Essay: "aa" });
  await keys("#13#");
  await wait(2_000);
  await terminal.card("H1");
  assert.partialDeepStrictEqual(terminal.screen(), { state: "list", rows: [{ copies: 3 }] });
});

test("the options of a colour document show black at a printer that has no colour", async () => {
  const { terminal, keys } = await signIn({ Poster: "AA" }, (service) =>
    service.able.set(hall, { ...defaultCapabilities, color: false }),
  );
  await keys("#");
  assert.partialDeepStrictEqual(terminal.screen(), { options: { color: "monochrome", imposed: ["color"] } });
});

const approval = refuse("rule-approval-needed", { manager: "Mme Martin" });
const shortage = refuse("account-limit-reached", { missing: money(500) });
const tooLong = { Essay: "a".repeat(21) };

/** Gives the terminal a bank card reader that fails the test, and changes the box's answer about each price. */
const answerWith = (change: Partial<PriceAnswer>) => (service: MemoryService) =>
  Object.assign(service, {
    takesCards: () => true,
    payByCard: () => assert.fail("a payment is asked for"),
    quoteAll: (queries) =>
      mapInSteps(queries, ({ job, ticket }) => ({ answer: service.quote(job, hall, ticket), ...change })),
  } satisfies Partial<TerminalService>);

test("every face names an approval and the missing credit together, and the key asks for the approval", async () => {
  const { service, terminal, keys } = await signIn(
    tooLong,
    answerWith({ answer: approval, obstacles: [approval, shortage] }),
  );
  await keys("#");
  for (const text of drawFaces(terminal.screen())) assert.match(text, /Mme Martin.*also €0\.05 short/);
  await keys("#");
  assert.deepEqual(service.refusals, [approval]);
});

test("a document whose activity may bring a budget is asked about before any payment", async () => {
  const { terminal, keys } = await signIn(tooLong, (service) =>
    askActivities(answerWith({ defersPayment: true })(service)),
  );
  await keys("##");
  assert.equal(terminal.screen().state, "question");
});

test("a colleague is offered no payment for a document whose owner lacks credit", async () => {
  const { terminal, keys } = await signIn({ Essay: "a" }, (service) => {
    const jobs = [...service.held.values()].map((job) => ({
      ...job,
      owner: { name: "Léa", limit: money(0) },
    }));
    Object.assign(answerWith({})(service), { jobs: () => jobs });
  });
  await keys("#");
  for (const text of drawFaces(terminal.screen())) assert.doesNotMatch(text, /by card|bank card/i);
  assert.partialDeepStrictEqual(terminal.screen(), { state: "job", missing: 500 });
});

test("a card at a lone reader asks for the approval, and its owner is told of that and not of the credit", async () => {
  const { service } = await signIn(tooLong, (service) => {
    answerWith({ answer: approval, obstacles: [approval, shortage] })(service);
    Object.assign(service, {
      isLoneReader: () => true,
      automatic: [...service.held.values()].map(({ queue }) => queue),
    });
  });
  assert.deepEqual([service.refusals, service.told], [[approval], [["Essay", "rule-approval-awaited"]]]);
});
