// Tests wrapping a scan whose pages are of different kinds in a PDF.
import assert from "node:assert/strict";
import { test } from "node:test";
import { holdWhole, wrapInPdf } from "#features/scans/recognition/pictures.ts";
import { findSandbox } from "#runtime/sandbox.ts";
import { renderPages } from "#test/daemon/printing/documents/convert/assert-blocks.ts";
import { blocks, readBlocks } from "#test/fixtures/blocks.ts";
import { tiffKinds } from "#test/fixtures/tiff-kinds.ts";
import { needs, toolPath } from "#test/setup/tools.ts";

test("a scan's JPEG page stays a JPEG beside a page that must be decoded", {
  skip: needs("tiff2pdf", "pdftoppm"),
}, async () => {
  const scan = await holdWhole([tiffKinds["JPEG and others"]?.bytes() ?? assert.fail()]);
  using held = await wrapInPdf(scan, "image/tiff", {
    sandbox: await findSandbox(),
    tiff2pdf: toolPath("tiff2pdf"),
  });
  const pdf = Buffer.from(held.slice(0, held.length));
  assert.deepEqual(pdf.toString("latin1").match(/\w+Decode\b/g), ["DCTDecode", "FlateDecode"]);
  assert.deepEqual(
    (await renderPages(pdf)).map((page) => readBlocks(page)),
    [blocks, blocks],
  );
});
