// Tests the text that a terminal shows for a stopped printer's reasons.
import assert from "node:assert/strict";
import { test } from "node:test";
import { reasonsText } from "#terminals/viewer.ts";

const reader = { language: "en", currency: "EUR" } as Parameters<typeof reasonsText>[0];

test("raw printer keywords are hidden when a readable stop reason exists", () => {
  assert.equal(
    reasonsText(reader, ["media-jam-error", "printer-stopped", "resources-are-not-ready"]),
    "the paper is jammed",
  );
});

test("a raw printer keyword is shown when no readable stop reason exists", () => {
  assert.equal(reasonsText(reader, ["fuser-over-temp"]), "fuser-over-temp");
  assert.equal(reasonsText(reader, ["none"]), "unknown reason");
});
