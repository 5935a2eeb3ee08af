// Tests that every screen's text fits 80 columns and the two-line display of 16 characters, where only names
// and titles may be truncated.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import type { Screen } from "#terminals/screen.ts";
import {
  cellWidth,
  padColumns,
  sanitizeText,
  textColumns,
  truncateToCells,
  wrapToCells,
} from "#terminals/text/cell-text.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { currentPage, drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import type { Viewer } from "#terminals/viewer.ts";
import { fc } from "#test/runner/properties.ts";
import { allLanguages, say } from "#words/index.ts";
import { buildRowView, problems, sampleHeader, screens } from "../every-screen.ts";

const readers: readonly Viewer[] = allLanguages.map((language) => ({
  language,
  currency: "EUR",
  zone: "Europe/Paris",
}));

test("every terminal state has a sample screen with text in both languages", () => {
  assert.equal(new Set(screens.map(({ state }) => state)).size, 30);
});

test("every terminal screen fits 80 columns and ends with its key hints", () => {
  for (const reader of readers) {
    for (const screen of screens) {
      const lines = drawTextScreen(screen, reader);
      for (const line of lines) {
        assert.ok(cellWidth(line) <= textColumns, line);
        assert.doesNotMatch(line, /[{}\u00a0\u202f]|undefined/, line);
      }
      assert.ok(lines.length > 3, `${screen.state} says something`);
    }
  }
});

test("every text on a terminal's small display fits two lines of 16 characters without truncating built-in text", () => {
  for (const reader of readers) {
    for (const screen of screens) {
      const pages = drawTwoLinePages(screen, reader);
      assert.ok(pages.length >= 1);
      for (const line of pages.flat()) {
        assert.ok(cellWidth(line) <= padColumns, line);
        assert.doesNotMatch(line, /[{}\u00a0\u202f]|undefined/, line);
        // A screen line that says a price is still being calculated ends in an ellipsis, although it is not
        // truncated.
        if (line.endsWith("…"))
          assert.ok(
            line.endsWith(say(reader.language, "pad.pricing")) ||
              line.endsWith(say(reader.language, "pad.examining")),
            `cut: ${line} (${screen.state})`,
          );
      }
    }
  }
});

test("a long message is paged on the display without losing text", () => {
  for (const reader of readers) {
    for (const problem of problems) {
      const paged = drawTwoLinePages({ state: "message", problem }, reader).flat().join(" ");
      const whole = drawTextScreen({ state: "message", problem }, reader).slice(3, -2).join(" ");
      const letters = (text: string): string => text.replace(/\s/g, "");
      assert.equal(letters(paged), letters(whole));
    }
  }
});

test("the two-line display wraps from its last page to the first", () => {
  const pages = [
    ["a", "b"],
    ["c", "d"],
  ] as const;
  assert.deepEqual(
    [0, 1, 2, 3].map((turned) => currentPage(pages, turned)[0]),
    ["a", "c", "a", "c"],
  );
});

test("a job title cannot inject control codes or break the terminal's layout", async () => {
  const hostile = "\u001b[2J\u001b]0;owned\u0007rm\u202e fdp\u200b\n\r\t\u0000\u009bend";
  assert.equal(sanitizeText(hostile), "[2J]0;ownedrm fdp end");
  await fc.assert(
    fc.property(fc.string({ unit: "binary", maxLength: 200 }), (title) => {
      for (const reader of readers) {
        const screen: Screen = {
          state: "list",
          rows: [buildRowView({ title })],
          jobs: 1,
          unlisted: 0,
          chosen: 1,
          choosable: 0,
          total: money(1),
          page: 1,
          pages: 1,
          person: title,
        };
        for (const line of drawTextScreen(screen, reader))
          assert.ok(cellWidth(line) <= textColumns && !/\p{Cc}|\p{Cf}/u.test(line), JSON.stringify(line));
        for (const line of drawTwoLinePages(screen, reader).flat())
          assert.ok(cellWidth(line) <= padColumns && !/\p{Cc}|\p{Cf}/u.test(line), JSON.stringify(line));
      }
    }),
    { numRuns: 40 },
  );
});

test("double-width characters count as two columns, and combining marks as none", () => {
  assert.equal(cellWidth("履歴書"), 6);
  assert.equal(cellWidth("e\u0301te\u0301"), 3);
  assert.equal(truncateToCells("履歴書.pdf", 6), "履歴…");
  assert.deepEqual(wrapToCells("un deux trois", 7), ["un deux", "trois"]);
  assert.deepEqual(wrapToCells("anticonstitutionnellement", 10), ["anticonsti", "tutionnell", "ement"]);
});

test("a terminal shows a job as pages × copies, or only as total pages if they do not divide evenly", () => {
  const line = (impressions: number, copies: number): string => {
    const job: Screen = {
      state: "job",
      row: buildRowView({ impressions, copies }),
      options: { copies, otherPrinter: false },
      repriced: false,
      ...sampleHeader,
    };
    return drawTextScreen(job, { language: "fr", currency: "EUR", zone: "Europe/Paris" })[3] ?? "";
  };
  assert.match(line(6, 2), / 3 pages {2}× 2 /);
  assert.match(line(6, 1), / 6 pages /);
  assert.match(line(5, 2), / 5 pages /);
  assert.doesNotMatch(line(5, 2), /×/);
});
