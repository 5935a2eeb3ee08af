// Fills the pages of a paper, with running blocks or with cards to cut out, and yields the file page by page.
import { type Block, drawStrips, heightOf, type Strip, stack } from "./blocks.ts";
import { faint, grey, Paper, type PaperOptions } from "./paper.ts";

export type PaperFile = AsyncGenerator<Uint8Array>;

export interface PageOptions extends PaperOptions {
  readonly margin: number;
  /** Written at the foot of each page, beside its number. */
  readonly footer?: string;
}

const footerStyle = { size: 8, color: grey };
const pageNumberWidth = 48;

/** Renders blocks one below the other, on numbered pages. */
export async function* renderPages(options: PageOptions, blocks: readonly Block[]): PaperFile {
  const { margin, footer } = options;
  const paper = new Paper(options);
  const width = paper.width - 2 * margin;
  const foot = { x: margin, y: paper.height - margin + 16, width };
  const pages = breakIntoPages(stack(blocks)(paper, width), paper.height - 2 * margin);
  for (const [i, strips] of pages.entries()) {
    yield paper.turnPage();
    drawStrips(strips, margin, margin);
    if (footer) paper.write(footer, { ...foot, width: width - pageNumberWidth }, footerStyle);
    paper.write(`${i + 1} / ${pages.length}`, foot, { ...footerStyle, align: footer ? "right" : "center" });
  }
  yield* paper.finish();
}

function breakIntoPages(strips: readonly Strip[], height: number): Strip[][] {
  let page: Strip[] = [];
  const pages = [page];
  for (const strip of strips) {
    // Empty space may reach into the margin, so that it never begins a page.
    if (strip.beginsPage || (strip.draw && heightOf(page) + strip.height > height)) {
      const lastToStay = page.findLastIndex(({ staysWithNext }) => !staysWithNext);
      const moved = lastToStay < 0 ? [] : page.splice(lastToStay + 1);
      page = [...((moved[0] ?? strip).head ?? []), ...moved];
      pages.push(page);
    }
    page.push(strip);
  }
  return pages;
}

export interface CardSheets<Card> {
  /** Each group begins on a new page, and has its heading above each of its pages. */
  readonly groups: readonly { readonly heading?: string; readonly cards: readonly Card[] }[];
  /** Where the first row begins. */
  readonly top: number;
  readonly perRow: number;
  /** Cards are higher if the first of their group needs it. */
  readonly minHeight: number;
  /** The space at a card's left and right. */
  readonly padding: number;
  readonly layOut: (card: Card) => Block;
}

const sheetMargin = 24;

/** Renders cards within cutting lines. Each is laid out when it is drawn, because there may be thousands. */
export async function* renderCards<Card>(options: PaperOptions, sheets: CardSheets<Card>): PaperFile {
  const { groups, top, perRow, minHeight, padding } = sheets;
  const paper = new Paper(options);
  const width = (paper.width - 2 * sheetMargin) / perRow;
  const layOut = (card: Card): readonly Strip[] => sheets.layOut(card)(paper, width - 2 * padding);
  for (const { heading = "", cards } of groups) {
    const height = Math.max(minHeight, heightOf(cards.slice(0, 1).flatMap(layOut)));
    const perPage = perRow * Math.max(1, Math.floor((paper.height - top - sheetMargin) / height));
    for (const [i, card] of cards.entries()) {
      const place = i % perPage;
      if (place === 0) {
        yield paper.turnPage();
        paper.write(
          heading,
          { x: sheetMargin, y: top - 10, width: perRow * width },
          { size: 12, isBold: true },
        );
      }
      const x = sheetMargin + (place % perRow) * width;
      const y = top + Math.floor(place / perRow) * height;
      // Every side runs right or down, so that the dashes of neighbouring cards coincide.
      const sides = `M${x} ${y}h${width}m0 0v${height}M${x} ${y}v${height}m0 0h${width}`;
      paper.stroke(sides, { color: faint, width: 0.5, pattern: "dashed" });
      drawStrips(layOut(card), x + padding, y);
    }
  }
  // A PDF without a page does not open.
  if (groups.every(({ cards }) => cards.length === 0)) yield paper.turnPage();
  yield* paper.finish();
}
