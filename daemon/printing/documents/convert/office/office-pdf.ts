// Converts text documents, spreadsheets and slides to PDF with LibreOffice, if it is installed. Each run has
// a throwaway profile, no macros and a bubblewrap sandbox, because a document can include any file that
// LibreOffice is able to read.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { detectOfficeFormat } from "#printing/documents/office-archive.ts";
import { type Sandbox, scratchFolder } from "#runtime/sandbox.ts";
import type { OfficeLayout, PdfLimits } from "../converter-interface.ts";
import { runConverter } from "../converter-program.ts";
import type { PdfConverters } from "../pdf-converters.ts";
import { blankProperties } from "../pdf-properties.ts";
import {
  detectOfficeProtection,
  diagnoseOfficeFailure,
  hasEquations,
  hasLinkedPicture,
} from "./office-flaw.ts";
import { hasReplacedFont, writeOfficeFonts } from "./office-fonts.ts";
import { readStatedPages } from "./stated-pages.ts";
import { setWorkbookPaper } from "./workbook-paper.ts";

const folder = join(scratchFolder, "office");
const profile = join(folder, "profile");
const source = join(folder, "document");

/** LibreOffice needs this much for a long spreadsheet. */
const limits = { addressBytes: 2 * 1024 * 1024 * 1024, cpuSeconds: 60 };

const setting = (path: string, name: string, value: string): string =>
  `<item oor:path="/org.openoffice.${path}"><prop oor:name="${name}" oor:op="fuse"><value>${value}</value></prop></item>`;

function writeProfile(locale: string): void {
  const settings = [
    setting("Office.Common/Security/Scripting", "DisableMacrosExecution", "true"),
    setting("Office.Common/Security/Scripting", "MacroSecurityLevel", "3"),
    // Decides dates, numbers and paper wherever a document leaves them to the computer.
    setting("Setup/L10N", "ooSetupSystemLocale", locale),
    // A profile of an earlier version makes LibreOffice test its graphics, which takes longer than a letter.
    setting("Setup/Product", "ooSetupLastVersion", "999.0"),
    setting("Setup/Office", "ooSetupInstCompleted", "true"),
  ];
  writeOfficeFonts(join(profile, "user", "fonts"));
  writeFileSync(
    join(profile, "user", "registrymodifications.xcu"),
    `<oor:items xmlns:oor="http://openoffice.org/2001/registry">${settings.join("")}</oor:items>`,
  );
}

const defaultPlace = { locale: "en-GB", zone: "UTC" };

/** Writes the file that LibreOffice opens, and returns what it says of its layout. */
function writeSource(bytes: Uint8Array): OfficeLayout {
  const isWorkbook = detectOfficeFormat(bytes)?.endsWith("spreadsheetml.sheet");
  writeFileSync(source, (isWorkbook && setWorkbookPaper(bytes)) || bytes);
  return { statedPages: readStatedPages(bytes), linkedPicture: hasLinkedPicture(bytes) };
}

export async function convertOfficeToPdf(
  document: HeldDocument,
  program: string,
  sandbox: Sandbox,
  { maxBytes, place = defaultPlace, onLayout }: PdfLimits,
  { found, lacksMath }: PdfConverters,
): Promise<Iterable<Uint8Array> | Refusal> {
  const protection = detectOfficeProtection(document);
  if (protection) return refuse(protection);
  // Without Math, LibreOffice leaves equations out and reports nothing.
  if (lacksMath && hasEquations(document.slice(0, document.length)))
    return refuse("document-format-not-supported");
  try {
    writeProfile(place.locale);
    const layout = writeSource(document.slice(0, document.length));
    const args = [
      `TZ=${place.zone}`,
      program,
      "--headless",
      "--norestore",
      "--nologo",
      `-env:UserInstallation=file://${profile}`,
      "--convert-to",
      "pdf",
      "--outdir",
      folder,
    ];
    const output = await runConverter(sandbox, "env", [...args, source], document, {
      ...limits,
      maxBytes,
    });
    if (isRefusal(output)) return output;
    output.close();
    const pdf = readFileSync(`${source}.pdf`);
    onLayout?.({ ...layout, replacedFont: hasReplacedFont(pdf) });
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
