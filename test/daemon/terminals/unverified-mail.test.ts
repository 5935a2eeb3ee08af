// Tests that the screens without touch mark a mailed document whose sender is unverified.
import assert from "node:assert/strict";
import { test } from "node:test";
import { costText, outlookTexts } from "#terminals/viewer.ts";
import { say } from "#words/index.ts";
import { buildRowView } from "./every-screen.ts";

test("a text screen marks unverified mail in the list, and warns before it prints", () => {
  const viewer = { language: "en", currency: "EUR" } as const;
  const row = buildRowView({ unverified: true });
  assert.match(costText(viewer, row), /^unverified sender · /);
  assert.deepEqual(outlookTexts(viewer, row), [say("en", "job.unverified.why")]);
});
