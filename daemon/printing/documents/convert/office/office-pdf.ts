// Converts text documents, spreadsheets and slides to PDF with LibreOffice, if it is installed. Each run has
// a throwaway profile, none of the document's macros, and a bubblewrap sandbox, because a document can include any
// file that LibreOffice is able to read.
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { type Sandbox, scratchFolder } from "#runtime/sandbox.ts";
import type { PdfLimits } from "../converter-interface.ts";
import { runConverter } from "../converter-program.ts";
import type { PdfConverters } from "../pdf-converters.ts";
import { blankProperties } from "../pdf-properties.ts";
import { hasMissingGlyph } from "./missing-glyphs.ts";
import { openOfficeFile } from "./office-file.ts";
import { detectOfficeFlaw, diagnoseOfficeFailure, hasLinkedPicture } from "./office-flaw.ts";
import { hasReplacedFont } from "./office-fonts.ts";
import { writeOfficeProfile } from "./office-profile.ts";
import { preparePrintableFile } from "./printable-file.ts";
import { readStatedPages } from "./stated-pages.ts";

const folder = join(scratchFolder, "office");
const profile = join(folder, "profile");
const output = join(folder, "output.pdf");

/** LibreOffice needs this much for a long spreadsheet. */
const limits = { addressBytes: 2 * 1024 * 1024 * 1024, cpuSeconds: 60 };

const defaultPlace = { locale: "en-GB", zone: "UTC" };

/**
 * Names the file after the job, for fields that show the file name. A trailing zero-width space disables the title's
 * extension, so that the content decides the format. A lock file's name is 8 bytes longer.
 */
function nameFile(title: string): string {
  const name = (title || "document").replace(/^.*[/\\](?=.+\.\w+$)/, "").replace(/[/\p{Cc}]/gu, "-");
  const start = new TextDecoder().decode(Buffer.from(name).subarray(0, 240), { stream: true });
  return `${start}\u200b`;
}

/** Prepares the file that LibreOffice opens, unless it cannot be printed. */
function prepareFile(document: HeldDocument, lacksMath?: boolean) {
  try {
    const file = openOfficeFile(document.slice(0, document.length));
    const flaw = detectOfficeFlaw(file, lacksMath);
    if (flaw) return refuse(flaw);
    const layout = { statedPages: readStatedPages(file), linkedPicture: hasLinkedPicture(file.parts) };
    return { layout, failure: diagnoseOfficeFailure(file), ...preparePrintableFile(file) };
  } catch {
    return refuse("document-damaged");
  }
}

export async function convertOfficeToPdf(
  document: HeldDocument,
  program: string,
  sandbox: Sandbox,
  { maxBytes, place = defaultPlace, title = "", onLayout }: PdfLimits,
  { lacksMath }: PdfConverters,
): Promise<Iterable<Uint8Array> | Refusal> {
  const file = prepareFile(document, lacksMath);
  if (isRefusal(file)) return file;
  try {
    const args = writeOfficeProfile(profile, place.locale, file);
    const source = join(folder, nameFile(title));
    writeFileSync(source, file.bytes);
    // Others can read a command line, so the job's title goes through the environment.
    const env = {
      TZ: place.zone,
      QUOIN_SOURCE: pathToFileURL(source).href,
      QUOIN_TARGET: pathToFileURL(output).href,
    };
    const messages = await runConverter(sandbox, program, args, document, { ...limits, maxBytes, env });
    if (isRefusal(messages)) return messages;
    messages.close();
    // LibreOffice exits with 0 even when it converted nothing.
    if (!existsSync(output)) return refuse(file.failure);
    const pdf = readFileSync(output);
    onLayout?.({ ...file.layout, replacedFont: hasReplacedFont(pdf) || hasMissingGlyph(pdf, sandbox) });
    blankProperties(pdf);
    return [pdf];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
