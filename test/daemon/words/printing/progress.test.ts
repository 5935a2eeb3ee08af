// Tests what a person reads while a released job is not coming out.
import assert from "node:assert/strict";
import { test } from "node:test";
import { delaySentence } from "#words/printing/progress.ts";

for (const [situation, progress, sentence] of [
  ["is being printed", { state: "printing" }, undefined],
  ["is next", { state: "waiting", ahead: 1 }, "The printer is busy. You're next."],
  [
    "waits behind three",
    { state: "waiting", ahead: 3, reasons: ["printer-busy"] },
    "3 documents before yours.",
  ],
  [
    "waits behind a jam",
    { state: "waiting", ahead: 1, reasons: ["media-jam-error"] },
    "The printer is busy. You're next. The printer has stopped: the paper is jammed. It will finish the previous document first.",
  ],
  [
    "waits for paper",
    { state: "waiting", reasons: ["media-empty-error"] },
    "Waiting for the printer: there is no paper.",
  ],
  [
    "has long waited for a busy printer",
    { state: "stopped", reasons: ["printer-busy"] },
    "Waiting for the printer: it is busy.",
  ],
  [
    "is held by the printer",
    { state: "stopped", reasons: ["printer-holds-job", "job-hold-until-specified"] },
    "Waiting for the printer: it holds the document until somebody acts at its panel.",
  ],
  [
    "stopped for an unknown keyword",
    { state: "stopped", reasons: ["printer-stopped", "fuser-over-temp"] },
    "The printer has stopped: fuser-over-temp.",
  ],
] as const)
  test(`the owner of a job that ${situation} reads what is going on`, () => {
    assert.equal(delaySentence("en", progress), sentence);
  });
