// Converts text documents, spreadsheets and slides to PDF with LibreOffice, if it is installed. Each run has
// a throwaway profile, no macros and a bubblewrap sandbox, because a document can include any file that
// LibreOffice is able to read.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { type Sandbox, scratchFolder } from "#runtime/sandbox.ts";
import type { OfficeLayout, PdfLimits } from "../converter-interface.ts";
import { runConverter } from "../converter-program.ts";
import type { PdfConverters } from "../pdf-converters.ts";
import { blankProperties } from "../pdf-properties.ts";
import { hasMissingGlyph } from "./missing-glyphs.ts";
import {
  detectOfficeProtection,
  diagnoseOfficeFailure,
  hasEquations,
  hasLinkedPicture,
} from "./office-flaw.ts";
import { hasReplacedFont } from "./office-fonts.ts";
import { writeOfficeProfile } from "./office-profile.ts";
import { preparePrintableFile } from "./printable-file.ts";
import { readStatedPages } from "./stated-pages.ts";

const folder = join(scratchFolder, "office");
const profile = join(folder, "profile");
/** The file is not named after its title, because other processes can read a command line. */
const source = join(folder, "document");

/** LibreOffice needs this much for a long spreadsheet. */
const limits = { addressBytes: 2 * 1024 * 1024 * 1024, cpuSeconds: 60 };

const defaultPlace = { locale: "en-GB", zone: "UTC" };

/** Writes the profile and the file that LibreOffice opens. Returns its arguments, and what the file says of its layout. */
function prepareRun(
  bytes: Uint8Array,
  locale: string,
  title: string,
): { args: string[]; layout: OfficeLayout } {
  const { bytes: printable, ...habits } = preparePrintableFile(bytes, title);
  const options = writeOfficeProfile(profile, locale, habits);
  writeFileSync(source, printable);
  return {
    args: [
      "--headless",
      "--norestore",
      "--nologo",
      ...options,
      "--convert-to",
      "pdf",
      "--outdir",
      folder,
      source,
    ],
    layout: { statedPages: readStatedPages(bytes), linkedPicture: hasLinkedPicture(bytes) },
  };
}

export async function convertOfficeToPdf(
  document: HeldDocument,
  program: string,
  sandbox: Sandbox,
  { maxBytes, place = defaultPlace, title = "", onLayout }: PdfLimits,
  { found, lacksMath }: PdfConverters,
): Promise<Iterable<Uint8Array> | Refusal> {
  const protection = detectOfficeProtection(document);
  if (protection) return refuse(protection);
  // Without Math, LibreOffice leaves equations out and reports nothing.
  if (lacksMath && hasEquations(document.slice(0, document.length)))
    return refuse("document-format-not-supported");
  try {
    const { args, layout } = prepareRun(document.slice(0, document.length), place.locale, title);
    const output = await runConverter(sandbox, "env", [`TZ=${place.zone}`, program, ...args], document, {
      ...limits,
      maxBytes,
    });
    if (isRefusal(output)) return output;
    output.close();
    const pdf = readFileSync(`${source}.pdf`);
    onLayout?.({ ...layout, replacedFont: hasReplacedFont(pdf) || hasMissingGlyph(pdf, sandbox) });
    blankProperties(pdf);
    return [pdf];
  } catch (error) {
    // LibreOffice exits with 0 even when it converted nothing.
    if (error instanceof Error && "code" in error && error.code === "ENOENT")
      return refuse(diagnoseOfficeFailure(document, (format) => found[format] !== undefined));
    throw error;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
