// Tests the PDF stream filters, using the examples of ISO 32000-1 if there are any.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { decodeStreamFilters } from "#printing/documents/inspect/pdf/pdf-filters.ts";
import { PdfDamage, PdfTooLarge } from "#printing/documents/inspect/pdf/pdf-syntax.ts";

const read = (bytes: Uint8Array, ...names: string[]): Buffer =>
  Buffer.from(decodeStreamFilters(bytes, names, 10_000));

test("each PDF stream filter decodes correctly, alone or chained", () => {
  const lzw = Buffer.from("800b6050220c0c8501", "hex");
  assert.deepEqual([...read(lzw, "LZWDecode")], [45, 45, 45, 45, 45, 65, 45, 45, 45, 66]);
  assert.equal(read(Buffer.from('87cURD]i,"Ebo80~>'), "A85").toString(), "Hello World!");
  assert.equal(read(Buffer.from("2f 46 20 44 6f>"), "ASCIIHexDecode").toString(), "/F Do");
  assert.equal(read(Buffer.from([1, 0x41, 0x42, 254, 0x43, 128]), "RunLengthDecode").toString(), "ABCCC");
  const twice = Buffer.from(`${deflateSync("/F Do").toString("hex")}>`);
  assert.equal(read(twice, "AHx", "Fl").toString(), "/F Do");
});

test("image filters and decompression bombs are not decoded as page content", () => {
  assert.throws(() => read(Buffer.alloc(9), "DCTDecode"), PdfDamage);
  assert.throws(() => read(deflateSync(Buffer.alloc(1_000_000)), "FlateDecode"), PdfTooLarge);
});
