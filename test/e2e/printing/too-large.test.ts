// Tests that a sound document that exceeds a limit is called too large, with the limit, and that only damage is
// called damage.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { sizeTags, tiffOf } from "#test/fixtures/tiff-bytes.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { until } from "../support/boxes.ts";
import { fetchHeldJobs, shareHall } from "../support/hall.ts";

const hall = shareHall();

/** Sends a document, and returns its job once that has a price or a problem. */
async function send(title: string, format: string, document: Uint8Array) {
  const { box } = await hall();
  const number = await printJob(box.ready.ipp, document, "amelie", title, [], format);
  return until(
    async () => (await fetchHeldJobs(box)).find((job) => job.number === number && (job.price ?? job.problem)),
    `${title} is inspected`,
  );
}

const stripRows = 64;

/** A red scan at 600 dpi. */
const scanOf = (
  width: number,
  height: number,
  strip = deflateSync(Buffer.alloc(width * stripRows * 3, "\xff\0\0", "latin1")),
) =>
  tiffOf([
    {
      strips: Array(Math.ceil(height / stripRows)).fill(strip),
      tags: () => [
        ...sizeTags(width, height, 600),
        [258, "short", [8, 8, 8]],
        [259, "short", [8]],
        [262, "short", [2]],
        [277, "short", [3]],
        [278, "long", [stripRows]],
      ],
    },
  ]);

test("a colour scan of A3 at 600 dpi gets a price", async () => {
  assert.partialDeepStrictEqual(await send("Map", "image/tiff", scanOf(7016, 9921)), { impressionsColor: 1 });
});

test("a scan of A1 at 600 dpi is too large, and its owner reads the limit", async () => {
  const { problem, sentence = "" } = await send("Plan", "image/tiff", scanOf(14_032, 19_866));
  assert.equal(problem, "document-too-large");
  assert.match(sentence, /\b150\sm[eé]gapixels/);
});

test("a scan whose strips cannot be decoded is damaged", async () => {
  const { problem } = await send("Noise", "image/tiff", scanOf(200, 200, Buffer.alloc(500, 0x55)));
  assert.equal(problem, "document-damaged");
});

test("PostScript that exhausts its memory is too large", { skip: needs("gs") }, async () => {
  const greedy = Buffer.from("%!\n/all [] def { /all [all 16000000 string] def } loop\n");
  const { problem, sentence = "" } = await send("Poster", "application/postscript", greedy);
  assert.equal(problem, "document-too-large");
  assert.match(sentence, /805[.,]3\sM[Bo]/);
});
