// A paper to show as a PDF, to be completed by hand.
import type { Content } from "pdfmake";
import { bound, type Paper, type PaperSection } from "./paper.ts";
import { dateOf } from "../../../runtime/clock.ts";
import { drawn as drawnText, faint, ink, renderPdf } from "../../../runtime/pdf.ts";

export interface PaperOrder {
  readonly paper: Paper;
  /** Day for the foot of each page. */
  readonly day: string;
}

const drawn = (text: string): string => drawnText(bound(text));

interface LaidOutNode {
  readonly headlineLevel?: number;
}
interface NodesAround {
  getFollowingNodesOnPage(): readonly unknown[];
  getNodesOnNextPage(): readonly unknown[];
}

export function paperPdf({ paper: { title, sections }, day }: PaperOrder): Promise<Uint8Array> {
  return renderPdf({
    pageSize: "A4",
    pageMargins: [50, 50, 50, 50],
    defaultStyle: { font: "Roboto", fontSize: 10, color: ink, lineHeight: 1.15 },
    info: { title, creationDate: dateOf(0) },
    footer: (page: number, pages: number) => ({
      columns: [
        { text: drawn(`${title} · ${day}`) },
        { text: `${page} / ${pages}`, alignment: "right", width: "auto" },
      ],
      color: faint,
      fontSize: 8,
      margin: [50, 14, 50, 0],
    }),
    // No heading is the last line of a page.
    pageBreakBefore: ({ headlineLevel }: LaidOutNode, around: NodesAround) =>
      headlineLevel === 2 &&
      around.getFollowingNodesOnPage().length < 2 &&
      around.getNodesOnNextPage().length > 0,
    content: [
      { text: drawn(title), fontSize: 18, bold: true, margin: [0, 0, 0, 6] },
      ...sections.flatMap(partsOf),
    ],
  });
}

const partsOf = ({ title, text = [], list = [], table = [] }: PaperSection): Content[] => [
  { text: drawn(title), fontSize: 13, bold: true, headlineLevel: 2, margin: [0, 12, 0, 4] },
  ...text.map((line) => ({ text: drawn(line), margin: [0, 0, 0, 4] as [number, number, number, number] })),
  ...(list.length === 0
    ? []
    : [{ ul: list.map(drawn), margin: [0, 0, 0, 4] as [number, number, number, number] }]),
  ...(table.length === 0 ? [] : [tableOf(table)]),
];

const tableOf = ([heads = [], ...rows]: readonly (readonly string[])[]): Content => ({
  table: {
    headerRows: 1,
    keepWithHeaderRows: 1,
    dontBreakRows: true,
    widths: heads.map((_, i) => (heads.length === 2 ? ["38%", "*"] : ["18%", "22%", "*"])[i] ?? "auto"),
    body: [heads.map((head) => ({ text: drawn(head), bold: true })), ...rows.map((row) => row.map(drawn))],
  },
  layout: "lightHorizontalLines",
});
