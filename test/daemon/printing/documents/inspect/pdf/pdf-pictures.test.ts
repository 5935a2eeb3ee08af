// Tests that no page is priced by an engine that leaves out one of its pictures for lack of memory.
import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { after, test } from "node:test";
import jpeg from "jpeg-js";
import { isRefusal } from "#domain/refusal.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { flatTree, pdfBytes, stream } from "#test/fixtures/pdf-bytes.ts";
import { quietLog } from "../inspection-fixture.ts";

// The long timeout also tests that poppler still starts: its CPU limit follows from the timeout, and a child
// may not ask for more than its parent has.
const inspection = createInspection({ clock: systemClock, log: quietLog, settings: { timeoutMs: 600_000 } });
after(() => inspection.close());

const describePicture = (side: number, filter: string): string =>
  `/Subtype /Image /Width ${side} /Height ${side} /BitsPerComponent 8 /ColorSpace /DeviceRGB /Filter ${filter}`;

/** Builds a JPEG whose own header says `side` pixels square, while its PDF dictionary says 8. */
function claimJpeg(kind: "baseline" | "progressive", side: number): Buffer {
  const { data } = jpeg.encode({ width: 8, height: 8, data: Buffer.alloc(256, 200) });
  const frame = data.indexOf(Buffer.of(0xff, 0xc0));
  if (kind === "progressive") data[frame + 1] = 0xc2;
  for (const at of [5, 7]) data.writeUInt16BE(side, frame + at);
  return stream(data, describePicture(8, "[/DCTDecode]"));
}

/** Returns the engine that priced a page with this picture, or the refusal's code. */
async function inspectPicture(picture: Buffer, place: "page" | "form" = "page"): Promise<string> {
  const objects = flatTree([""]);
  const resources = (ref: number): string => `/Resources << /XObject << /A ${ref} 0 R >> >>`;
  objects.set(3, `<< /Type /Page /Parent 2 0 R /Contents 4 0 R ${resources(place === "page" ? 5 : 6)} >>`);
  objects.set(5, picture);
  objects.set(6, stream("/A Do", `/Subtype /Form /BBox [0 0 1 1] ${resources(5)}`));
  const pdf = pdfBytes({ objects });
  const found = await inspection.inspect("application/pdf", () => Readable.from([pdf]), pdf.length);
  return isRefusal(found) ? found.refused : found.engine;
}

test("a PDF with a progressive JPEG that PDFium cannot unpack is refused", async () => {
  for (const place of ["page", "form"] as const)
    assert.equal(await inspectPicture(claimJpeg("progressive", 12_000), place), "document-too-large");
  assert.equal(await inspectPicture(claimJpeg("baseline", 12_000)), "pdfium");
});
