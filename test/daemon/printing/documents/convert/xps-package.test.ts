// Tests rewriting an XPS package as one document.
import assert from "node:assert/strict";
import { test } from "node:test";
import { unzipSync, zipSync } from "fflate";
import { isRefusal } from "#domain/refusal.ts";
import { flattenXps } from "#printing/documents/convert/xps-package.ts";

const limits = { maxBytes: 10_000, maxPages: 2 };
const withoutLastPage = {
  "_rels/.rels": Buffer.from(
    '<Relationship Target="S.fdseq" Type="http://schemas.openxps.org/oxps/v1.0/fixedrepresentation"/>',
  ),
  "S.fdseq/[1].last.piece": Buffer.from('<DocumentReference Source="A/D.fdoc"/>'),
  "S.fdseq/[0].piece": Buffer.from('<DocumentReference Source="/B/D.fdoc"/>'),
  "A/D.fdoc": Buffer.from('\ufeff<PageContent Source="1.fpage"/>', "utf16le"),
  "B/D.fdoc": Buffer.from("<PageContent Width='9' Source='../b/1.FPAGE'/>"),
  "B/1.fpage": Buffer.alloc(1_000),
};
const whole = zipSync({ ...withoutLastPage, "A/1.fpage": Buffer.alloc(1_000) });

test("the pages of all documents are listed in order, also from pieces and from UTF-16", () => {
  const flat = flattenXps(whole, limits);
  assert.ok(!isRefusal(flat));
  const list = new TextDecoder().decode(unzipSync(flat)["all.fdoc"]);
  assert.deepEqual(list.match(/\w\/1\.fpage/g), ["b/1.fpage", "a/1.fpage"]);
});

test("a package that is cut short, lacks a page or exceeds a limit is refused", () => {
  for (const damaged of [whole.subarray(0, 300), zipSync(withoutLastPage)])
    assert.deepEqual(flattenXps(damaged, limits), { refused: "document-damaged" });
  for (const [lower, named] of [
    [{ maxPages: 1 }, { maxPages: 1 }],
    [{ maxBytes: 1_500 }, { unpacked: 1_500 }],
  ])
    assert.deepEqual(flattenXps(whole, { ...limits, ...lower }), {
      refused: "document-too-large",
      with: named,
    });
});

test("a picture with a colour profile is kept, and one in JPEG XR refuses the document", () => {
  const page = Buffer.from('<ImageBrush ImageSource = "{ColorConvertedBitmap ../Photo /p.icc}"/>');
  const flatten = (start: string) =>
    flattenXps(
      zipSync({ ...withoutLastPage, "A/1.fpage": page, Photo: Buffer.from(start, "latin1") }),
      limits,
    );
  const flat = flatten("II*\0");
  assert.ok(!isRefusal(flat));
  assert.equal(
    new TextDecoder().decode(unzipSync(flat)["a/1.fpage"]),
    '<ImageBrush ImageSource="/photo.tif"/>',
  );
  assert.deepEqual(flatten("II\xbc\x01"), { refused: "document-unreadable" });
});
