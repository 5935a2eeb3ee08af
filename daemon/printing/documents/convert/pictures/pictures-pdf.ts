// Writes a PDF with one picture per page, each page with its own size. Only one picture is in memory at a
// time.
import { type PdfStream, writePdf } from "../write-pdf.ts";

export interface PicturePage {
  readonly picture: PdfStream;
  /** Width of the page in points. */
  readonly width: number;
  readonly height: number;
  /** The operands of `cm` that place the picture. */
  readonly matrix: string;
  /** The operands of `re` for the part of the page on which the picture shows. Default: all of it. */
  readonly clip?: string;
}

/** Writes the PDF in pieces, pulling each page from `pages` only when it is needed. */
export const writePicturesPdf = (pages: Iterable<PicturePage>): Generator<Uint8Array> =>
  writePdf(generateObjects(pages), "last");

/** Like `writePicturesPdf`, for pages that take time to come. Without a page it writes nothing. */
export async function* streamPicturesPdf(pages: AsyncGenerator<PicturePage>): AsyncGenerator<Uint8Array> {
  let next: IteratorResult<PicturePage> | undefined = await pages.next();
  if (next.done) return;
  const fetchedPages = function* (): Generator<PicturePage> {
    while (next && !next.done) {
      const page: PicturePage = next.value;
      next = undefined;
      yield page;
    }
  };
  // The PDF writer is synchronous, so fetch the next page while it is still emitting the current one.
  for (const piece of writePicturesPdf(fetchedPages())) {
    yield piece;
    next ??= await pages.next();
  }
}

/**
 * Yields the PDF objects: each page's picture, unless an earlier page has the same, and its content stream. The page
 * tree and the catalog follow once the page count is known.
 */
function* generateObjects(pictures: Iterable<PicturePage>): Generator<string | PdfStream> {
  const entries: string[] = [];
  const numbers = new WeakMap<PdfStream, number>();
  let objects = 0;
  for (const { picture, width, height, matrix, clip } of pictures) {
    if (!numbers.has(picture)) {
      numbers.set(picture, ++objects);
      yield picture;
    }
    const content = `${clip ? `${clip} re W n ` : ""}${matrix} cm /P Do`;
    yield { about: "", bytes: Buffer.from(content) };
    entries.push(
      `/MediaBox[0 0 ${width.toFixed(3)} ${height.toFixed(3)}]/Resources<</XObject<</P ${numbers.get(picture)} 0 R>>>>/Contents ${++objects} 0 R`,
    );
  }
  const pages = objects + 1;
  yield `<</Type/Pages/Count ${entries.length}/Kids[${entries.map((_, i) => `${pages + 1 + i} 0 R`).join(" ")}]>>`;
  for (const entry of entries) yield `<</Type/Page/Parent ${pages} 0 R${entry}>>`;
  yield `<</Type/Catalog/Pages ${pages} 0 R>>`;
}
