// A PDF of A4 pages while it is drawn, in every script that the machine has a font for. Drawing is slow and the
// library is large, so only worker threads load this folder. All lengths are in points, from the top left.

import PDFDocument from "pdfkit";
import type { Logo } from "#domain/boxes/establishment.ts";
import { sumAll } from "#domain/sum.ts";
import { usualPaperPoints } from "#words/place-usage.ts";
import { dateOf } from "../clock.ts";
import { reorderVisually } from "../text-direction.ts";
import { PdfFonts } from "./fonts.ts";
import { drawQrPicture } from "./qr-picture.ts";
import { type Piece, splitIntoPieces } from "./text-pieces.ts";

export const ink = "#1c2433";
export const grey = "#475569";
export const faint = "#94a3b8";
export const accent = "#0f766e";

export interface PaperOptions {
  readonly title: string;
  readonly language: string;
  /** The creation date in the file's properties. */
  readonly createdAt?: number;
  readonly isLandscape?: boolean;
  /** The size of text whose style names none. */
  readonly textSize?: number;
}

export interface TextStyle {
  readonly size?: number;
  readonly color?: string;
  readonly isBold?: boolean;
  readonly align?: "left" | "center" | "right";
  /** Set for text that appears only once among thousands, whose shapes are not worth keeping. */
  readonly isUnique?: boolean;
}

export interface StyledPiece extends Piece {
  readonly style: TextStyle;
}

/** Where something is drawn. For a line of text, `y` is its baseline. */
export interface Place {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

export interface Pen {
  readonly color: string;
  readonly width: number;
  readonly pattern?: "dashed" | "dotted";
}

const shareBeforeText = { left: 0, center: 0.5, right: 1 };
const cached = { lineBreak: false, baseline: "alphabetic" } as const;
const uncached = { ...cached, features: [] };

export class Paper {
  readonly width: number;
  readonly height: number;
  readonly textSize: number;
  readonly #pdf: PDFDocument;
  readonly #fonts = new PdfFonts();
  /** PDFKit embeds a picture that is named by a string, such as a data URL, only once. */
  readonly #logoUrls = new Map<Logo, string>();

  constructor({ title, language, createdAt = 0, isLandscape, textSize = 9 }: PaperOptions) {
    const [short, long] = usualPaperPoints();
    this.width = isLandscape ? long : short;
    this.height = isLandscape ? short : long;
    this.textSize = textSize;
    this.#pdf = new PDFDocument({
      size: [this.width, this.height],
      margin: 0,
      autoFirstPage: false,
      font: null,
      lang: language,
      info: { Title: title, CreationDate: dateOf(createdAt) },
    });
  }

  /** Begins a page, and returns the file's bytes since the last one, so that finished pages take no memory. */
  turnPage(): Uint8Array {
    this.#pdf.addPage();
    const chunks: Buffer[] = [];
    for (let chunk = this.#pdf.read(); chunk !== null; chunk = this.#pdf.read()) chunks.push(chunk);
    return Buffer.concat(chunks);
  }

  /** Returns the rest of the file. */
  finish(): AsyncIterable<Uint8Array> {
    this.#pdf.end();
    return this.#pdf;
  }

  /** Finds the fonts of a text, and returns its pieces in reading order. */
  typeset(text: string, style: TextStyle): StyledPiece[] {
    return splitIntoPieces(this.#fonts, text).map((piece) => ({ ...piece, style }));
  }

  measure(pieces: readonly StyledPiece[]): number {
    return sumAll(pieces.map((piece) => this.#selectFont(piece).widthOfString(piece.text, optionsOf(piece))));
  }

  /** Writes a text on one line, smaller if it would be too wide. */
  write(text: string, place: Place, style: TextStyle = {}): void {
    this.writePieces(this.typeset(text.replaceAll(/\s+/g, " "), style), place, style);
  }

  writePieces(line: readonly StyledPiece[], { x, y, width }: Place, { align = "left" }: TextStyle): void {
    const pieces = reorderVisually(line);
    const widths = pieces.map((piece) => this.measure([piece]));
    const scale = sumAll(widths) > width ? width / sumAll(widths) : 1;
    let left = x + (width - sumAll(widths) * scale) * shareBeforeText[align];
    for (const [i, piece] of pieces.entries()) {
      this.#selectFont(piece, scale)
        .fillColor(piece.style.color ?? ink)
        .text(piece.text, left, y, optionsOf(piece));
      left += (widths[i] ?? 0) * scale;
    }
  }

  drawLogo(logo: Logo, x: number, y: number, width: number): void {
    const url = this.#logoUrls.get(logo) ?? `data:image/png;base64,${logo.png}`;
    this.#logoUrls.set(logo, url);
    this.#pdf.image(url, x, y, { width });
  }

  /** The code has no margin: leave four of its squares white around it. */
  drawQrCode(text: string, x: number, y: number, width: number): void {
    this.#pdf.image(drawQrPicture(text), x, y, { width });
  }

  /** Draws a line along a path in SVG's notation. */
  stroke(path: string, { color, width, pattern }: Pen): void {
    this.#pdf.save().lineWidth(width).strokeColor(color);
    if (pattern === "dashed") this.#pdf.dash([3, 3]);
    if (pattern === "dotted") this.#pdf.lineCap("round").dash([0.1, 4]);
    this.#pdf.path(path).stroke().restore();
  }

  fillRectangle(x: number, y: number, width: number, height: number, color: string): void {
    this.#pdf.fillColor(color).rect(x, y, width, height).fill();
  }

  fillCircle(x: number, y: number, radius: number, color: string): void {
    this.#pdf.fillColor(color).circle(x, y, radius).fill();
  }

  #selectFont({ font, style: { isBold, size = this.textSize } }: StyledPiece, scale = 1): PDFDocument {
    const { file, name } = this.#fonts.sourceOf(font, isBold ? "bold" : "normal");
    return this.#pdf.font(file, name).fontSize(size * scale);
  }
}

const optionsOf = ({ style }: StyledPiece): typeof cached => (style.isUnique ? uncached : cached);
