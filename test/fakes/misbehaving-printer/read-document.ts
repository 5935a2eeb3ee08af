// Finds out a document's language, and what its pages show. PostScript needs Ghostscript; the rest is read in
// this process.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { PDFiumLibrary } from "@hyzyla/pdfium";
import { type Page, type Picture, pictureWidth, readPage } from "./marks.ts";
import { readPcl } from "./read-pcl.ts";
import { type Drawn, readRaster } from "./read-raster.ts";

export const formats = {
  any: "application/octet-stream",
  pdf: "application/pdf",
  pclm: "application/PCLm",
  postScript: "application/postscript",
  pcl: "application/vnd.hp-PCL",
  pwg: "image/pwg-raster",
  urf: "image/urf",
} as const;

export interface Document extends Omit<Drawn, "pictures"> {
  /** The language that the bytes are in, whatever the client called it. */
  readonly format: string;
  /** None if the document cannot be read. */
  readonly pages: readonly Page[];
  readonly isBlack?: boolean;
}

/** Ends a language, and returns to PJL. */
export const universalExit = "\x1b%-12345X";

let pdfium: Promise<PDFiumLibrary> | undefined;

async function readPdf(bytes: Buffer): Promise<Drawn> {
  const pdf = await (await (pdfium ??= PDFiumLibrary.init())).loadDocument(bytes);
  try {
    const pictures: Picture[] = [];
    for (const page of pdf.pages()) {
      const scale = pictureWidth / page.getOriginalSize().originalWidth;
      const { width, height, data } = await page.render({ scale, render: "bitmap" });
      const rgb = new Uint8Array(3 * width * height);
      for (let at = 0; at < rgb.length; at++) rgb[at] = data[at + Math.floor(at / 3)]!;
      pictures.push({ width, height, rgb });
    }
    return { pictures };
  } finally {
    pdf.destroy();
  }
}

async function readPostScript(bytes: Buffer): Promise<Drawn> {
  const options = ["-q", "-dSAFER", "-dBATCH", "-dNOPAUSE", "-d.IgnoreNumCopies", "-sPAPERSIZE=a4", "-r25"];
  const output = ["-dFIXEDRESOLUTION", "-sDEVICE=ppmraw", "-sstdout=%stderr", "-sOutputFile=-", "-_"];
  const running = promisify(execFile)("gs", [...options, ...output], {
    encoding: "buffer",
    maxBuffer: 2 ** 28,
  });
  running.child.stdin?.on("error", () => undefined).end(bytes);
  const pictures: Picture[] = [];
  for (let rest = (await running).stdout; rest.length > 0;) {
    const [head, width, height] = /^P6\n(?:#.*\n)*(\d+) (\d+)\n255\n/.exec(rest.toString("latin1", 0, 200))!;
    const end = head.length + 3 * Number(width) * Number(height);
    pictures.push({ width: Number(width), height: Number(height), rgb: rest.subarray(head.length, end) });
    rest = rest.subarray(end);
  }
  // Ghostscript's pictures have no sides and no copies, so these requests are read from the text.
  const text = bytes.toString("latin1");
  const copies = [...text.matchAll(/\/(?:NumCopies|#copies) (\d+)/g)].at(-1)?.[1];
  const duplex = [...text.matchAll(/\/Duplex (true|false)/g)].at(-1)?.[1];
  return {
    pictures,
    ...(duplex && { isTwoSided: duplex === "true" }),
    ...(copies && { copies: Number(copies) }),
  };
}

const languages: readonly [format: string, start: RegExp, read: (bytes: Buffer) => Drawn | Promise<Drawn>][] =
  [
    [formats.pclm, /^%PDF-.*\s+%PCLm/, readPdf],
    [formats.pdf, /^%PDF-/, readPdf],
    [formats.postScript, /^\x04?%!/, readPostScript],
    [formats.pwg, /^RaS2/, readRaster],
    [formats.urf, /^UNIRAST\0/, readRaster],
    [formats.pcl, /^\x1b[E&*]/, readPcl],
  ];

/** Reads what the PJL lines before a document ask for. */
function readPjlSettings(lines: string): Partial<Document> {
  const read = (name: string): string | undefined =>
    [...lines.matchAll(new RegExp(`@PJL\\s+SET\\s+${name}\\s*=\\s*(\\w+)`, "gi"))].at(-1)?.[1]?.toUpperCase();
  const [duplex, copies] = [read("DUPLEX"), Math.max(Number(read("QTY") ?? 1), Number(read("COPIES") ?? 1))];
  return {
    isBlack: read("RENDERMODE") === "GRAYSCALE",
    ...(duplex && { isTwoSided: duplex === "ON" }),
    ...(copies > 1 && { copies }),
  };
}

/** Reads a document, which may be wrapped in PJL. */
export async function readDocument(wrapped: Buffer): Promise<Document> {
  const pjl = /^(?:\x1b%-12345X|@PJL.*\r?\n|[\0\r\n])*/.exec(wrapped.toString("latin1", 0, 16_384))![0];
  const end = pjl === "" ? -1 : wrapped.indexOf(universalExit, pjl.length);
  const bytes = wrapped.subarray(pjl.length, end < 0 ? undefined : end);
  const [format, , read] = languages.find(([, start]) => start.test(bytes.toString("latin1", 0, 40))) ?? [];
  if (format === undefined || read === undefined) return { format: formats.any, pages: [] };
  try {
    const { pictures, ...asked } = await read(bytes);
    const pages = pictures.map((picture, index) => readPage(picture, index + 1));
    return { format, pages, ...asked, ...readPjlSettings(pjl) };
  } catch (error) {
    // A machine without Ghostscript is no fault of the document.
    if ((error as NodeJS.ErrnoException).code === "ENOENT") throw error;
    return { format, pages: [] };
  }
}
