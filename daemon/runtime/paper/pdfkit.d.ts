// Minimal types for PDFKit, which has none of its own.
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
    circle(x: number, y: number, radius: number): this;
    path(svg: string): this;
    lineWidth(points: number): this;
    lineCap(shape: "round"): this;
    dash(lengths: readonly number[]): this;
    strokeColor(color: string): this;
    stroke(): this;
    fill(): this;
    save(): this;
    restore(): this;
    end(): void;
  }
}
