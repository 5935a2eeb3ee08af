// Runs Tesseract and poppler from inside the recognition process, each with limits of its own.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isRefusal } from "#domain/refusal.ts";
import { type ConverterLimits, runConverter } from "#printing/documents/convert/converter-program.ts";
import { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { scratchFolder } from "#runtime/sandbox.ts";
import { maxRecognizedBytes } from "../rules/scan-recognition.ts";
import { type GrayPage, readPgm, readPpmChannels, writePgm } from "./gray-page.ts";
import { NotRecognized, type RecognitionTools } from "./protocol.ts";

/** A page of small print takes Tesseract a minute on a slow box. */
export const programLimits: ConverterLimits = {
  maxBytes: maxRecognizedBytes,
  cpuSeconds: 180,
  isBackground: true,
};

const input = "/proc/self/fd/3";
const languages = ["fra", "eng"];
/** Tesseract's confidence, of 100, from which a word is rarely an accident. */
const sureConfidence = 70;
/** Shorter words are also found in pictures and in text that is upside down. */
const minWordLength = 3;

/** What Tesseract read on a page. */
export interface Reading {
  /** A PDF of one page that holds only invisible text. */
  readonly pdf: Uint8Array;
  readonly words: number;
  /** Of the longer words: those that are level and read with confidence, and the others. */
  readonly sureWords: number;
  readonly doubtfulWords: number;
}

async function run(
  tools: RecognitionTools,
  program: Exclude<keyof RecognitionTools, "sandbox" | "tiff2pdf">,
  args: readonly string[],
  document: HeldDocument,
  limits = programLimits,
): Promise<Buffer> {
  const output = await runConverter(tools.sandbox, tools[program], args, document, limits);
  if (isRefusal(output)) throw new Error(`${program}: ${output.refused}`);
  const bytes = Buffer.from(output.slice(0, output.length));
  output.close();
  return bytes;
}

async function runTesseract(
  tools: RecognitionTools,
  page: GrayPage,
  args: readonly string[],
): Promise<Buffer> {
  const picture = new HeldDocument(scratchFolder);
  try {
    for (const piece of writePgm(page)) picture.append(piece);
    return await run(tools, "tesseract", [input, ...args], picture);
  } finally {
    picture.close();
  }
}

/** Names the installed ones of the product's languages, as Tesseract's `-l` takes them. */
export async function findLanguages(tools: RecognitionTools, pdf: HeldDocument): Promise<string> {
  const installed = String(await run(tools, "tesseract", ["--list-langs"], pdf)).split("\n");
  const usable = languages.filter((language) => installed.includes(language));
  if (usable.length === 0 || !installed.includes("osd"))
    throw new NotRecognized("no-program", "Tesseract needs osd, and fra or eng");
  return usable.join("+");
}

export async function readText(tools: RecognitionTools, page: GrayPage, language: string): Promise<Reading> {
  const output = join(scratchFolder, "page");
  const options = ["-l", language, "--dpi", String(page.dpi), "-c", "textonly_pdf=1"];
  await runTesseract(tools, page, [output, ...options, "pdf", "tsv"]);
  const words = readFileSync(`${output}.tsv`, "utf8")
    .split("\n")
    .slice(1)
    .flatMap((line) => {
      const [width, height, confidence, text = ""] = line.split("\t").slice(8);
      const isSure = Number(confidence) >= sureConfidence && Number(width) > Number(height);
      return text.trim() === "" ? [] : [{ text, isSure }];
    });
  const longWords = words.filter(({ text }) => text.length >= minWordLength);
  const sureWords = longWords.filter(({ isSure }) => isSure).length;
  return {
    pdf: readFileSync(`${output}.pdf`),
    words: words.length,
    sureWords,
    doubtfulWords: longWords.length - sureWords,
  };
}

/** Guesses by how many degrees a page must be turned clockwise. */
export async function guessTurn(tools: RecognitionTools, page: GrayPage): Promise<number> {
  const args = ["stdout", "--psm", "0", "--dpi", String(page.dpi), "-c", "min_characters_to_try=20"];
  // Tesseract exits with an error if the page has too few letters to tell.
  const answer = await runTesseract(tools, page, args).catch(() => "");
  return Number(/^Rotate: (90|180|270)$/m.exec(String(answer))?.[1] ?? 0);
}

const selectPage = (number: number): readonly string[] => ["-f", String(number), "-l", String(number)];

/** Renders a page as a viewer shows it. A picture that poppler cannot read is white, and not faultless. */
export async function renderPage(
  tools: RecognitionTools,
  pdf: HeldDocument,
  number: number,
  dpi: number,
): Promise<GrayPage & { readonly isFaultless: boolean }> {
  let complaints = "";
  const args = ["-gray", "-cropbox", "-r", String(dpi), ...selectPage(number), input];
  const pgm = await run(tools, "pdftoppm", args, pdf, {
    ...programLimits,
    onStderr: (text) => (complaints = text),
  });
  return { ...readPgm(pgm, dpi), isFaultless: complaints === "" };
}

/** Renders the page of `picture` again, as its red, green and blue. */
export async function renderChannels(
  tools: RecognitionTools,
  pdf: HeldDocument,
  number: number,
  picture: GrayPage,
): Promise<readonly GrayPage[]> {
  const args = ["-cropbox", "-r", String(picture.dpi), ...selectPage(number), input];
  return readPpmChannels(await run(tools, "pdftoppm", args, pdf), picture);
}

/** Counts the words that a page has as text already. */
export async function countOwnWords(
  tools: RecognitionTools,
  pdf: HeldDocument,
  number: number,
): Promise<number> {
  const text = await run(tools, "pdftotext", [...selectPage(number), input, "-"], pdf);
  return String(text).match(/\S+/g)?.length ?? 0;
}

/** Has poppler count the pages, as a second opinion to the box's own reader. */
export async function countPages(tools: RecognitionTools, pdf: HeldDocument): Promise<number> {
  const lines = String(await run(tools, "pdfinfo", [input], pdf)).matchAll(/^Pages: +(\d+)$/gm);
  return Number([...lines].at(-1)?.[1]);
}
