// Minimal types for PDFKit, on which pdfmake is built.
declare module "pdfkit" {
  import { Readable } from "node:stream";
  interface TextOptions {
    readonly lineBreak?: false;
    readonly baseline?: "alphabetic";
    /** With features, also none, the shapes of words are not cached. */
    readonly features?: readonly string[];
  }
  export default class PDFDocument extends Readable {
    constructor(options: Readonly<Record<string, unknown>>);
    addPage(): this;
    font(file: string, name?: string): this;
    fontSize(points: number): this;
    fillColor(color: string): this;
    widthOfString(text: string, options: TextOptions): number;
    text(text: string, x: number, y: number, options: TextOptions): this;
    image(png: Buffer | string, x: number, y: number, options: { readonly width: number }): this;
    rect(x: number, y: number, width: number, height: number): this;
    lineWidth(points: number): this;
    dash(length: number): this;
    stroke(color: string): this;
    end(): void;
  }
}
