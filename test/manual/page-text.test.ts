// Tests that the text saved with the manual's pictures does not change as events and faults grow older.
import assert from "node:assert/strict";
import { test } from "node:test";
import { formatDuration } from "#words/format.ts";
import { languages, say } from "#words/index.ts";
import { formatRecent } from "#words/recent.ts";
import { normalizePageText } from "./page-text.ts";

for (const language of languages)
  test(`a screenshot's saved text does not change as its events age, in ${language}`, () => {
    const now = Date.UTC(2026, 2, 18, 12);
    const durations = [67e3, 180e3, 5 * 3.6e6].map((ms) => formatDuration(language, ms));
    const ages = [
      ...[0, 60e3, 59 * 60e3].map((ms) => formatRecent(language, now - ms, now)),
      say(language, "printer.just-now"),
      ...durations.map((duration) => say(language, "printer.since", { duration })),
    ];
    assert.deepEqual(new Set(ages.map(normalizePageText)), new Set(["AGE\n"]));
    assert.deepEqual(new Set(durations.map(normalizePageText)), new Set(["DURATION\n"]));
  });
