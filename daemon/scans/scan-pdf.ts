// Makes one PDF of scanned pages while they arrive. Two of them are in memory at most.
import { jpegPicture } from "../printing/documents/convert/jpeg-pdf.ts";
import { placement } from "../printing/documents/convert/orientation.ts";
import { type PicturePage, picturesPdf } from "../printing/documents/convert/pictures-pdf.ts";

/** Points in an inch. */
const inch = 72;
/** Resolution of a picture that does not say its own. */
const usualDpi = 300;

/** Dots per inch that a JPEG's JFIF header gives (JFIF 1.02). */
function dpiOf(jpeg: Uint8Array): number {
  const head = Buffer.from(jpeg.buffer, jpeg.byteOffset, Math.min(jpeg.length, 20));
  const density = head.toString("latin1", 6, 10) === "JFIF" ? head.readUInt16BE(14) : 0;
  const unit = head[13];
  return density < 50 ? usualDpi : unit === 2 ? density * 2.54 : density;
}

function pageOf(jpeg: Uint8Array): PicturePage {
  const picture = jpegPicture(jpeg);
  if (!picture) throw new Error("a scanned page is no JPEG");
  const { width, height, stream, orientation = 1 } = picture;
  const scale = inch / dpiOf(jpeg);
  const [wide, high] = [width * scale, height * scale];
  const about = `/Type/XObject/Subtype/Image/Width ${width}/Height ${height}/BitsPerComponent 8${stream.about}`;
  return {
    picture: { about, bytes: stream.bytes },
    width: wide,
    height: high,
    ...(orientation === 1 ? {} : { matrix: placement(orientation, { left: 0, bottom: 0, width: wide, height: high }) }),
  };
}

/** `counted` hears of each page. Where the pages break off, those that came are a whole PDF, and `broken` hears why. */
export async function* scanPdf(
  pages: AsyncIterable<Uint8Array>,
  { counted, broken }: { readonly counted: () => void; readonly broken: (error: unknown) => void },
): AsyncGenerator<Uint8Array> {
  const iterator = pages[Symbol.asyncIterator]();
  const fetch = async (): Promise<PicturePage | "end"> => {
    try {
      const next = await iterator.next();
      if (next.done) return "end";
      const page = pageOf(next.value);
      counted();
      return page;
    } catch (error) {
      broken(error);
      return "end";
    }
  };
  let next: PicturePage | "end" | undefined = await fetch();
  if (next === "end") return;
  const given = function* (): Generator<PicturePage> {
    while (next !== undefined && next !== "end") {
      const page: PicturePage = next;
      next = undefined;
      yield page;
    }
  };
  // The PDF writer asks for the next page only after the pieces of the one before: until then that page has come.
  for (const piece of picturesPdf(given())) {
    yield piece;
    next ??= await fetch();
  }
}
