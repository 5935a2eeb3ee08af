// The blocks that papers are made of: paragraphs, headings, lists, columns, drawings and the letterhead.

import { fitLogo, type Letterhead } from "#domain/boxes/establishment.ts";
import { sumAll } from "#domain/sum.ts";
import { mainFont } from "./fonts.ts";
import { breakIntoLines } from "./line-breaks.ts";
import { grey, type Paper, type Place, type TextStyle } from "./paper.ts";

/** A part of a block that no page break divides, such as a line of text or a row of a table. */
export interface Strip {
  readonly height: number;
  /** Draws the strip from its top left corner. Absent for empty space. */
  readonly draw?: (x: number, y: number) => void;
  readonly staysWithNext?: boolean;
  readonly beginsPage?: boolean;
  /** Repeated above the strip if that is the first of a page. */
  readonly head?: readonly Strip[];
}

/** Lays something out in a given width. */
export type Block = (paper: Paper, width: number) => readonly Strip[];

/** A part of a paragraph with its own weight or colour. */
export interface Span extends Pick<TextStyle, "isBold" | "color"> {
  readonly text: string;
}

export interface ParagraphStyle extends TextStyle {
  /** Multiplies the height of the lines. */
  readonly spacing?: number;
}

/** In parts of the text's size. Other scripts reach further above and below the baseline than the main font. */
const lineMetrics = { baseline: 0.928, height: 1.172, heightOfOtherScripts: 1.5 };
/** Longer columns may be divided between pages, so that nothing runs off a page. */
const maxUndividedStrips = 20;

export const heightOf = (strips: readonly Strip[]): number => sumAll(strips.map(({ height }) => height));

export function drawStrips(strips: readonly Strip[], x: number, top: number): void {
  let y = top;
  for (const { draw, height } of strips) {
    draw?.(x, y);
    y += height;
  }
}

export const space =
  (height: number): Block =>
  () => [{ height }];

export const pageBreak: Block = () => [{ height: 0, beginsPage: true }];

export const stack =
  (blocks: readonly Block[]): Block =>
  (paper, width) =>
    blocks.flatMap((block) => block(paper, width));

/** Keeps a block on the same page as what follows it. */
export const keepWithNext =
  (block: Block): Block =>
  (paper, width) =>
    block(paper, width).map((strip) => ({ ...strip, staysWithNext: true }));

export const drawing =
  (height: number, draw: (paper: Paper, place: Place) => void): Block =>
  (paper, width) => [{ height, draw: (x, y) => draw(paper, { x, y, width }) }];

export function paragraph(content: string | readonly Span[], style: ParagraphStyle = {}): Block {
  return (paper, width) => {
    const { size = paper.textSize, spacing = 1 } = style;
    const pieces =
      typeof content === "string"
        ? paper.typeset(content, style)
        : content.flatMap(({ text, ...own }) => paper.typeset(text, { ...style, ...own }));
    return breakIntoLines(paper, pieces, width).map((line) => {
      const isMainFont = line.every(({ font }) => font === mainFont);
      return {
        height: size * spacing * (isMainFont ? lineMetrics.height : lineMetrics.heightOfOtherScripts),
        draw: (x, y) => paper.writePieces(line, { x, y: y + size * lineMetrics.baseline, width }, style),
      };
    });
  };
}

/** A text that never wraps: it is written smaller if it would be too wide. */
export function singleLine(text: string, style: TextStyle = {}): Block {
  return (paper, width) => {
    const { size = paper.textSize } = style;
    const draw = (x: number, y: number): void =>
      paper.write(text, { x, y: y + size * lineMetrics.baseline, width }, style);
    return [{ height: size * lineMetrics.height, draw }];
  };
}

export const mainHeading = (text: string): Block => paragraph(text, { size: 18, isBold: true });

export const heading = (text: string): Block =>
  keepWithNext(stack([space(16), paragraph(text, { size: 12, isBold: true }), space(6)]));

/** Puts blocks side by side. Those without a width share the room that the others leave. */
export function columns(
  cells: readonly { readonly block: Block; readonly width?: number }[],
  gap = 0,
): Block {
  return (paper, fullWidth) => {
    const widths = cells.flatMap(({ width }) => width ?? []);
    const share = (fullWidth - sumAll(widths) - gap * (cells.length - 1)) / (cells.length - widths.length);
    const laidOut = cells.map(({ block, width = share }) => ({ width, strips: block(paper, width) }));
    const longest = Math.max(...laidOut.map(({ strips }) => strips.length));
    return Array.from({ length: Math.ceil(longest / maxUndividedStrips) }, (_, part) => {
      const partOf = (strips: readonly Strip[]): Strip[] =>
        strips.slice(part * maxUndividedStrips, (part + 1) * maxUndividedStrips);
      const draw = (left: number, y: number): void => {
        let x = left;
        for (const { width, strips } of laidOut) {
          drawStrips(partOf(strips), x, y);
          x += width + gap;
        }
      };
      return { height: Math.max(...laidOut.map(({ strips }) => heightOf(partOf(strips)))), draw };
    });
  };
}

export const listItem = (block: Block): Block =>
  columns([{ block: paragraph("•", { isBold: true }), width: 11 }, { block }]);

/** Puts the establishment's logo beside its name. `height` is that of the logo. */
export function layOutLetterhead({ name, subtitle, logo }: Letterhead, height = 32): Block {
  const size = Math.max(7, height / 3);
  const lines = [
    paragraph(name, { isBold: true, size }),
    ...(subtitle ? [paragraph(subtitle, { color: grey, size: size * 0.85 })] : []),
  ];
  const gap = height / 4;
  if (!logo) return stack([...lines, space(gap)]);
  const fitted = fitLogo(logo, height * 3, height);
  const picture = drawing(fitted.height, (paper, { x, y, width }) => paper.drawLogo(logo, x, y, width));
  const above = space(Math.max(0, (fitted.height - lines.length * size * lineMetrics.height) / 2));
  return stack([
    columns([{ block: picture, width: fitted.width }, { block: stack([above, ...lines]) }], gap),
    space(gap),
  ]);
}
