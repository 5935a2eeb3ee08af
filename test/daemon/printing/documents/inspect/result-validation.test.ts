// Tests that an inspector's response is strictly validated, because the inspector has processed an untrusted
// document.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  createFrameReader,
  encodeFrameHeader,
  encodeJsonFrame,
  type Frame,
  FrameTooLong,
  frameKinds,
} from "#printing/documents/inspect/frames.ts";
import { parseInspectorResult } from "#printing/documents/inspect/result-validation.ts";
import { fc } from "#test/runner/properties.ts";

const facts = {
  pages: [{ color: true, size: "a4" }],
  copiesInside: 2,
  sidesInside: "one-sided",
  engine: "pdfium",
};
const answer = (found: unknown): Uint8Array =>
  Buffer.from(JSON.stringify({ found, spent: false, resident: 1 }));

test("the document analysis process's valid results and refusals are passed on without extra fields", () => {
  assert.deepEqual(parseInspectorResult(answer({ ...facts, extra: 1 }), 10)?.found, facts);
  const refused = { refused: "document-too-large", with: { page: 3, path: "/etc/passwd" } };
  assert.deepEqual(parseInspectorResult(answer(refused), 10)?.found, {
    refused: "document-too-large",
    with: { page: 3 },
  });
});

test("a malformed result from the document analysis process is rejected", () => {
  const wrong: unknown[] = [
    null,
    [],
    7,
    {},
    { refused: "account-limit-reached" },
    { ...facts, pages: [] },
    { ...facts, pages: Array(11).fill(facts.pages[0]) },
    { ...facts, pages: [{ color: 1, size: "a4" }] },
    { ...facts, pages: [{ color: true, size: "a9" }] },
    { ...facts, copiesInside: 0 },
    { ...facts, copiesInside: 1.5 },
    { ...facts, copiesInside: 1_000 },
    { ...facts, engine: "x".repeat(33) },
    { ...facts, sidesInside: "all" },
  ];
  for (const found of wrong)
    assert.equal(parseInspectorResult(answer(found), 10), undefined, JSON.stringify(found));
  assert.equal(parseInspectorResult(Buffer.from("{"), 10), undefined);
});

test("messages from the document analysis process are reassembled however they are chunked", async () => {
  const document = Buffer.from("0123456789".repeat(50));
  const stream = Buffer.concat([
    encodeJsonFrame(frameKinds.begin, { format: "image/urf" }),
    encodeFrameHeader(frameKinds.bytes, document.length),
    document,
    encodeFrameHeader(frameKinds.end, 0),
    encodeJsonFrame(frameKinds.answer, "poppler"),
  ]);
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: stream.length }), { maxLength: 60 }), (cuts) => {
      const reader = createFrameReader();
      const frames: Frame[] = [];
      const edges = [0, ...cuts.sort((a, b) => a - b), stream.length];
      for (let i = 1; i < edges.length; i++)
        frames.push(
          ...reader
            .push(stream.subarray(edges[i - 1], edges[i]))
            .map(({ kind, payload }) => ({ kind, payload: Buffer.from(payload) })),
        );
      const bytes = frames.filter(({ kind }) => kind === frameKinds.bytes).map(({ payload }) => payload);
      assert.ok(Buffer.concat(bytes).equals(document));
      assert.deepEqual(
        frames.filter(({ kind }) => kind !== frameKinds.bytes).map(({ kind }) => kind),
        [frameKinds.begin, frameKinds.end, frameKinds.answer],
      );
    }),
  );
  assert.throws(
    () => createFrameReader().push(encodeFrameHeader(frameKinds.answer, 0x7fffffff)),
    FrameTooLong,
  );
});
