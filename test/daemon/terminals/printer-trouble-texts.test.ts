// Tests a terminal's texts for an unreachable printer or an unknown print result: they give the reason, and
// claim no more than is known.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";
import type { PrinterName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { EndedView, Screen } from "#terminals/screen.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import type { Viewer } from "#terminals/viewer.ts";

const reader: Viewer = { language: "en", currency: "EUR" };
const printer = "hall" as PrinterName;
const person = { person: "Ann" };
const screenText = (screen: Screen): string => drawTextScreen(screen, reader).join(" ").replace(/\s+/g, " ");
const twoLineText = (screen: Screen): string =>
  drawTwoLinePages(screen, reader).flat().join(" ").replace(/\s+/g, " ");

const waitingScreen = (ahead: number | undefined, reasons: readonly string[]): Screen => ({
  state: "releasing",
  title: "Report",
  printer,
  place: 1,
  of: 1,
  expected: 3,
  reasons,
  stopping: false,
  progress: "waiting",
  ...defined({ ahead }),
  ...person,
});

test("a waiting user sees their queue position and why the printer is stopped", () => {
  assert.match(screenText(waitingScreen(1, [])), /You're next/);
  assert.match(screenText(waitingScreen(50, [])), /50 documents before yours/);
  assert.doesNotMatch(screenText(waitingScreen(50, [])), /You're next|has stopped/);
  assert.match(
    screenText(waitingScreen(2, ["media-jam-error"])),
    /2 documents before yours\. The printer has stopped: the paper is jammed/,
  );
  assert.match(twoLineText(waitingScreen(2, ["media-jam-error"])), /2 before you .*the paper is jammed/);
  assert.match(screenText(waitingScreen(1, ["none"])), /has stopped: unknown reason/);
});

const resultScreen = (...ended: readonly Partial<EndedView>[]): Screen => ({
  state: "result",
  seconds: 8,
  ended: ended.map((each) => ({
    title: "Report",
    printer,
    expected: 3,
    waits: false,
    impressions: 0,
    charged: money(0),
    ...each,
  })),
  impressions: 0,
  charged: money(0),
  refunded: money(1500),
  waiting: 0,
  ...person,
});

for (const review of ["printer-lost", "stopped-without-count"]) {
  test(`${review}: the terminal says that nothing was charged, but not that nothing was printed`, () => {
    const screen = resultScreen({ review, refunded: money(1500) });
    for (const text of [screenText(screen), twoLineText(screen)]) {
      assert.match(text, /The printer didn't confirm your document\. Nothing was charged\./);
      assert.doesNotMatch(text, /Nothing was printed|Nothing printed|0 ?\/ ?3|didn't get|[Rr]efunded/);
    }
  });
}

test("when a printer is unreachable, the terminal says that it does not answer and that nothing was printed or charged", () => {
  const silent = resultScreen({ waits: true, reasons: ["printer-unreachable"], refunded: money(1500) });
  for (const text of [screenText(silent), twoLineText(silent)])
    assert.match(text, /hall: it does not answer\./);
  assert.match(screenText(silent), /Nothing was printed or charged/);
  assert.doesNotMatch(screenText(resultScreen({ waits: true, reasons: ["job-canceled-by-user"] })), /hall:/);
});

test("a print that came out on one side says so, and its lower price is no refund of missing pages", () => {
  const screen = resultScreen({ impressions: 3, refunded: money(300), reasons: ["sides-ignored"] });
  for (const text of [screenText(screen), twoLineText(screen)]) {
    assert.match(text, /hall: it printed on one side only\./);
    assert.doesNotMatch(text, /didn't get|[Rr]efunded/);
  }
});

test("a job that waits for a busy printer, or that the printer holds, is not said to be at a stopped one", () => {
  const busy = waitingScreen(undefined, ["printer-busy"]);
  const held = {
    ...waitingScreen(undefined, ["printer-holds-job"]),
    state: "stopped",
    mayStop: false,
  } as Screen;
  for (const draw of [screenText, twoLineText]) {
    assert.match(draw(busy), /Waiting for the printer: it is busy\./);
    assert.match(draw(held), /it holds the document until somebody acts at its panel/);
    assert.doesNotMatch(draw(busy) + draw(held), /stopped/);
  }
});
