// Takes the pictures out of a PDF that `tiff2pdf` wrote, so that they can stand beside a scan's JPEG pages. That
// program unpacks those, which makes them nine times as large.
import type { Picture } from "#printing/documents/convert/pictures/picture-pdf.ts";
import type { TiffPage } from "#printing/documents/convert/pictures/tiff-pages.ts";
import { PdfFile } from "#printing/documents/inspect/pdf/pdf-file.ts";
import {
  type ByteSource,
  isArray,
  isDict,
  isName,
  isRef,
  type PdfValue,
  serializePdfValue,
} from "#printing/documents/inspect/pdf/pdf-syntax.ts";

const codingKeys = ["ColorSpace", "Decode", "Filter", "DecodeParms"];

/** Returns a function that reads the picture of `pages[index]`, or gives undefined if it cannot be moved. */
export function openDecodedPages(
  pdf: ByteSource,
  pages: readonly TiffPage[],
): (index: number) => Picture | undefined {
  const file = new PdfFile(pdf);
  const kids = file.lookUp(file.pages(), "Kids");
  // `tiff2pdf` sorts the pages by the numbers that they state.
  const numbers = pages.map((page, index) => page.first("pageNumber", index));
  const isInOrder = numbers.every((number, index) => number >= (numbers[index - 1] ?? 0));
  const isMatched = isInOrder && isArray(kids) && kids.length === pages.length;
  return (index) => (isMatched ? readPicture(file, kids[index]) : undefined);
}

/** A page of tiles has several pictures, and a palette or a colour profile is an object of its own. */
function readPicture(file: PdfFile, page: PdfValue | undefined): Picture | undefined {
  const pictures = file.lookUp(page, "Resources", "XObject");
  const [only, ...others] = isDict(pictures) ? pictures.values() : [];
  const dict = file.lookUp(only);
  if (!isRef(only) || others.length > 0 || !isDict(dict) || !isName(dict.get("ColorSpace"))) return undefined;
  const about = codingKeys.map((key) =>
    dict.has(key) ? `/${key} ${serializePdfValue(dict.get(key) ?? null)}` : "",
  );
  return {
    width: Number(dict.get("Width")),
    height: Number(dict.get("Height")),
    bits: Number(dict.get("BitsPerComponent")),
    stream: { about: about.join(""), bytes: file.readEncodedStream(only.ref) },
  };
}
