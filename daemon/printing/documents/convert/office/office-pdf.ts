// Converts text documents, spreadsheets and slides to PDF with LibreOffice, if it is installed. Each run has
// a throwaway profile, no macros and a bubblewrap sandbox, because a document can include any file that
// LibreOffice is able to read.
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { type Sandbox, scratchFolder } from "#runtime/sandbox.ts";
import type { OfficePlace, PdfLimits } from "../converter-interface.ts";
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
const output = join(folder, "output");

/** LibreOffice needs this much for a long spreadsheet. */
const limits = { addressBytes: 2 * 1024 * 1024 * 1024, cpuSeconds: 60 };

const defaultPlace = { locale: "en-GB", zone: "UTC" };

/**
 * Names the file after the job, for the fields that show its name. An invisible ending spoils the title's extension,
 * so that the content decides the format. A lock file's name is 8 bytes longer.
 */
function nameFile(title: string, ending = "\u200b"): string {
  const name = (title || "document").replace(/^.*[/\\](?=.+\.\w+$)/, "").replace(/[/\p{Cc}]/gu, "-");
  const start = new TextDecoder().decode(Buffer.from(name).subarray(0, 240), { stream: true });
  return start.endsWith(ending) ? start : start + ending;
}

/** Writes the profile and the file that LibreOffice opens. */
function prepareRun(bytes: Uint8Array, { locale, zone }: OfficePlace, title: string) {
  const { bytes: printable, extension, ...habits } = preparePrintableFile(bytes);
  const options = writeOfficeProfile(profile, locale, habits);
  const name = nameFile(title, extension);
  writeFileSync(join(folder, name), printable);
  return {
    // Others can read a command line, so it names only ".", which LibreOffice resolves against OOO_CWD.
    args: [...options, "--convert-to", "pdf", "--outdir", output, "."],
    env: { TZ: zone, OOO_CWD: `1file://${folder}/${encodeURIComponent(name)}` },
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
    const { args, env, layout } = prepareRun(document.slice(0, document.length), place, title);
    const messages = await runConverter(sandbox, program, args, document, { ...limits, maxBytes, env });
    if (isRefusal(messages)) return messages;
    messages.close();
    const pdf = readFileSync(join(output, readdirSync(output)[0] ?? "none"));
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
