// Lays out generated PDFs, in shared colours and in every script that the machine has a font for. pdfmake is
// forbidden to read any URL, or any file other than fonts.
import pdfmake, { type Content } from "pdfmake";
import { isFontFile, PdfFonts } from "./pdf-fonts.ts";
import { orderLinesByDirection } from "./pdf-lines.ts";
import { splitIntoPieces } from "./pdf-text.ts";

export const ink = "#1c2433";
export const accent = "#0f766e";
export const faint = "#94a3b8";

pdfmake.setUrlAccessPolicy(() => false);
pdfmake.setLocalAccessPolicy(isFontFile);
orderLinesByDirection();

/** The keys under which a definition has text, or further nodes. */
const contentKeys = ["content", "header", "footer", "text", "stack", "columns", "ul", "ol", "table", "body"];

function typesetAndRegister(fonts: PdfFonts, text: string): unknown {
  const set = splitIntoPieces(fonts, text);
  if (typeof set !== "string") pdfmake.addFonts(fonts.files);
  return set;
}

/** Gives every text of a definition its fonts, so that no document can leave one out. */
function withFonts(fonts: PdfFonts, node: unknown): unknown {
  if (typeof node === "string") return { text: typesetAndRegister(fonts, node) };
  if (typeof node === "function") return (...pages: unknown[]) => withFonts(fonts, node(...pages));
  if (Array.isArray(node)) return node.map((each) => withFonts(fonts, each));
  if (typeof node !== "object" || node === null) return node;
  const copy: Record<string, unknown> = { ...node };
  for (const key of contentKeys.filter((each) => each in copy)) {
    const value = copy[key];
    copy[key] =
      key === "text" && typeof value === "string"
        ? typesetAndRegister(fonts, value)
        : withFonts(fonts, value);
  }
  return copy;
}

/** Lays out a document that is given as a pdfmake definition. Slow: call it in a worker thread. */
export function renderPdf(definition: Content): Promise<Uint8Array> {
  const fonts = new PdfFonts();
  pdfmake.addFonts(fonts.files);
  return pdfmake.createPdf(withFonts(fonts, definition) as Content).getBuffer();
}
