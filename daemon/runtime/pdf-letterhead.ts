// Lays out the heading that all generated PDFs share: the establishment's logo beside its name.
import type { Content } from "pdfmake";
import { fitLogo, type Letterhead } from "../domain/boxes/establishment.ts";

const grey = "#475569";

/** Returns the `images` for pdfmake, so that the PDF embeds the logo once however often it appears. */
export const listLetterheadImages = ({ logo }: Letterhead): Record<string, string> =>
  logo ? { logo: `data:image/png;base64,${logo.png}` } : {};

/** Lays out the letterhead. `height` is that of the logo, in points. */
export function renderLetterhead({ name, subtitle, logo }: Letterhead, height = 32): Content {
  const fontSize = Math.max(7, height / 3);
  const lines = [
    { text: name, bold: true, fontSize },
    ...(subtitle ? [{ text: subtitle, color: grey, fontSize: fontSize * 0.85 }] : []),
  ];
  const margin = [0, 0, 0, height / 4];
  if (!logo) return { stack: lines, margin };
  const size = fitLogo(logo, height * 3, height);
  const above = Math.max(0, (size.height - lines.length * fontSize * 1.15) / 2);
  return {
    columns: [
      { image: "logo", ...size },
      { width: "*", stack: lines, margin: [0, above, 0, 0] },
    ],
    columnGap: height / 4,
    margin,
  };
}
