// Writes a PDF with one picture per page, each page with its own size. Only one picture is in memory at a
// time.
import { type PdfStream, writePdf } from "../write-pdf.ts";

export interface PicturePage {
  readonly picture: PdfStream;
  /** Width of the page in points. */
  readonly width: number;
  readonly height: number;
  /** The operands of `cm` that place the picture. Default: over the whole page. */
  readonly matrix?: string;
}

/** Writes the PDF in pieces, pulling each page from `pages` only when it is needed. */
export const writePicturesPdf = (pages: Iterable<PicturePage>): Generator<Uint8Array> =>
  writePdf(generateObjects(pages), "last");

/**
 * Yields the PDF objects: each page's picture and content stream, then the page tree and the catalog once the
 * page count is known.
 */
function* generateObjects(pictures: Iterable<PicturePage>): Generator<string | PdfStream> {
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
