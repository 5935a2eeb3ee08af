// Writes a PDF of pictures, one on each page, which is as large as its picture says. Only one picture is in memory.
import { type PdfStream, writePdf } from "./write-pdf.ts";

export interface PicturePage {
  readonly picture: PdfStream;
  /** Width of the page in points. */
  readonly width: number;
  readonly height: number;
  /** The operands of `cm` that place the picture. Default: over the whole page. */
  readonly matrix?: string;
}

/** Writes the PDF piece by piece, and takes each page only when it is written. */
export const picturesPdf = (pages: Iterable<PicturePage>): Generator<Uint8Array> =>
  writePdf(objectsOf(pages), "last");

/** PDF objects: for each page its picture and place; then the pages and the catalog, when their number is known. */
function* objectsOf(pictures: Iterable<PicturePage>): Generator<string | PdfStream> {
  const sizes: string[] = [];
  for (const { picture, width, height, matrix } of pictures) {
    const wide = width.toFixed(3);
    const high = height.toFixed(3);
    sizes.push(`${wide} ${high}`);
    yield picture;
    yield { about: "", bytes: Buffer.from(`${matrix ?? `${wide} 0 0 ${high} 0 0`} cm /P Do`) };
  }
  const pages = sizes.length * 2 + 1;
  yield `<</Type/Pages/Count ${sizes.length}/Kids[${sizes.map((_, i) => `${pages + 1 + i} 0 R`).join(" ")}]>>`;
  for (const [i, size] of sizes.entries()) {
    const picture = i * 2 + 1;
    yield `<</Type/Page/Parent ${pages} 0 R/MediaBox[0 0 ${size}]/Resources<</XObject<</P ${picture} 0 R>>>>/Contents ${picture + 1} 0 R>>`;
  }
  yield `<</Type/Catalog/Pages ${pages} 0 R>>`;
}
