// Generates the demo's small PDF documents. Each page has a heading, some text and a bar chart, in colour or
// black.
import { toPdfString, writeSimplePdf } from "#printing/documents/plain-pdf.ts";

export interface DemoPage {
  readonly heading: string;
  readonly lines: readonly string[];
  readonly color?: boolean;
  readonly a3?: boolean;
}

/** Builds a PDF. It uses the standard fonts, so the text must be Latin-1. */
export const buildDemoPdf = (leaves: readonly DemoPage[]): Uint8Array =>
  writeSimplePdf(
    leaves.map((leaf, place) => drawPage(leaf, place + 1, leaves.length)),
    { hasBold: true, isA3: (place) => leaves[place]?.a3 === true },
  );

const line = (font: string, size: number, x: number, y: number, text: string): string =>
  `BT /${font} ${size} Tf ${x} ${y} Td ${toPdfString(text.replaceAll("’", "'").replaceAll("\u00a0", " "))} Tj ET`;

/** Red, green and blue from 0 to 1. */
const inks = ["0.05 0.37 0.35", "0.85 0.55 0.10", "0.75 0.20 0.20", "0.35 0.25 0.60", "0.20 0.45 0.70"];
const bars = [120, 190, 95, 160, 60];

function drawPage(
  { heading, lines, color = false, a3 = false }: DemoPage,
  page: number,
  pageCount: number,
): string {
  const top = a3 ? 1110 : 770;
  const floor = a3 ? 420 : 150;
  const ink = (place: number): string =>
    color ? (inks[place % inks.length] as string) : `${0.2 + 0.12 * (place % inks.length)} `.repeat(3);
  return [
    `${ink(0)} rg 64 ${top - 14} 6 34 re f 0 0 0 rg`,
    line("B", a3 ? 32 : 22, 80, top - 6, heading),
    ...lines.map((text, place) => line("F", a3 ? 18 : 12, 80, top - 60 - place * (a3 ? 28 : 20), text)),
    ...bars.map(
      (height, place) => `${ink(place)} rg ${90 + place * 80} ${floor} 48 ${a3 ? height * 2 : height} re f`,
    ),
    `0 0 0 rg 80 ${floor - 2} ${bars.length * 80} 1 re f`,
    line("F", 9, 80, 60, `${page} / ${pageCount}`),
  ].join("\n");
}
