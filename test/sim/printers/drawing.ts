// Stands in for Ghostscript, which would take a hundred times as long as the rest of a life. It writes the pages of
// a marked PDF as a small PWG raster, or repeats them in the PDF.
import { buffer } from "node:stream/consumers";
import { PDFiumLibrary } from "@hyzyla/pdfium";
import type { Conversion } from "#printing/documents/convert/conversion.ts";
import { pwgOffsets } from "#printing/documents/inspect/raster/pwg.ts";
import { pictureWidth } from "#test/fakes/misbehaving-printer/marks.ts";

const pdfium = await PDFiumLibrary.init();

const repeat = <T>(items: readonly T[], copies: number): T[] =>
  Array.from({ length: copies }, () => items).flat();

const repeatInPdf = (pdf: Buffer, copies: number): Buffer =>
  Buffer.from(
    pdf
      .toString()
      .replace(
        /\/Count (\d+) \/Kids \[(.*?)\]/,
        (_, pages: string, kids: string) =>
          `/Count ${Number(pages) * copies} /Kids [${repeat([kids], copies).join(" ")}]`,
      ),
  );

/** Writes a page in 8 bits of grey. Every line comes once, and every pixel is a run of its own. */
function encodePage({ width, height, data }: { width: number; height: number; data: Uint8Array }): Buffer {
  const header = Buffer.alloc(1_796);
  header.writeUInt32BE(width, pwgOffsets.width);
  header.writeUInt32BE(height, pwgOffsets.height);
  header.writeUInt32BE(8, pwgOffsets.bitsPerPixel);
  const lines = Buffer.alloc(height * (1 + 2 * width));
  for (let pixel = 0; pixel < width * height; pixel++)
    lines[Math.floor(pixel / width) + 2 * pixel + 2] = data[4 * pixel] ?? 0;
  return Buffer.concat([header, lines]);
}

async function drawRaster(bytes: Buffer, copies: number): Promise<Buffer> {
  const pdf = await pdfium.loadDocument(bytes);
  const pages: Buffer[] = [];
  for (const page of pdf.pages()) {
    const scale = pictureWidth / page.getOriginalSize().originalWidth;
    pages.push(encodePage(await page.render({ scale, render: "bitmap" })));
  }
  pdf.destroy();
  return Buffer.concat([Buffer.from("RaS2"), ...repeat(pages, copies)]);
}

export const drawForPrinter: Conversion["make"] = async ({ target, copies }, { document }) => {
  const pdf = await buffer(document());
  if (target !== "application/pdf" && target !== "image/pwg-raster")
    throw new Error(`cannot write ${target}`);
  const made = target === "application/pdf" ? repeatInPdf(pdf, copies) : await drawRaster(pdf, copies);
  return {
    measure: async () => made.length,
    read: async function* () {
      yield made;
    },
    close: async () => undefined,
  };
};
