// Writes small PDF files for the box's own prints: pages of the usual paper in a font every PDF reader has (ISO 32000-1
// §9.6.2.2). They need no thread and no library, so a waiting printer gets them at once. Papers that people
// download are made with `daemon/runtime/paper/pages.ts`.

import { usualPaperPoints } from "#words/place-usage.ts";
import { writePdf } from "./convert/write-pdf.ts";

interface SimplePdfOptions {
  /** Adds Helvetica Bold as `/B`. */
  readonly hasBold?: boolean;
  readonly isA3?: (page: number) => boolean;
}

const describeFont = (name: string): string =>
  `<</Type/Font/Subtype/Type1/BaseFont/${name}/Encoding/WinAnsiEncoding>>`;

/** Writes a PDF with one page for each content stream, and the font Helvetica as `/F`. */
export function writeSimplePdf(
  contents: readonly string[],
  { hasBold, isA3 }: SimplePdfOptions = {},
): Uint8Array {
  const bold = hasBold ? `/B ${4 + 2 * contents.length} 0 R` : "";
  const kids = contents.map((_, i) => `${4 + 2 * i} 0 R`).join(" ");
  const objects = [
    "<</Type/Catalog/Pages 2 0 R>>",
    `<</Type/Pages/Kids[${kids}]/Count ${contents.length}/MediaBox[0 0 ${usualPaperPoints().map(Math.round).join(" ")}]/Resources<</Font<</F 3 0 R${bold}>>>>>>`,
    describeFont("Helvetica"),
    ...contents.flatMap((content, i) => [
      `<</Type/Page/Parent 2 0 R${isA3?.(i) ? "/MediaBox[0 0 842 1191]" : ""}/Contents ${5 + 2 * i} 0 R>>`,
      { about: "", bytes: Buffer.from(content) },
    ]),
    ...(hasBold ? [describeFont("Helvetica-Bold")] : []),
  ];
  return Buffer.concat([...writePdf(objects)]);
}

/**
 * Encodes text as a PDF string for a content stream. Characters outside Latin-1 become "?", and brackets are
 * escaped.
 */
export const toPdfString = (text: string): string =>
  `(${text.replaceAll(/[^ -~\u00a1-\u00ff]/g, "?").replaceAll(/[\\()]|[^ -~]/g, (character) => (character > "~" ? `\\${character.charCodeAt(0).toString(8)}` : `\\${character}`))})`;

/** Draws a black frame half an inch inside the page's edges. */
export const drawFrame = (): string =>
  `0 0 0 1 K 36 36 ${usualPaperPoints()
    .map((side) => Math.round(side) - 72)
    .join(" ")} re S`;
