// Converts text documents, spreadsheets and slides to PDF with LibreOffice, if it is installed. Each run has
// a throwaway profile, no macros and a bubblewrap sandbox, because a document can include any file that
// LibreOffice is able to read.
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { DocumentFormat } from "../../../domain/jobs/document.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { type Sandbox, scratchFolder } from "../../../runtime/sandbox.ts";
import type { HeldDocument } from "../inspect/held-document.ts";
import { type ConverterLimits, runConverter } from "./converter-program.ts";
import { detectOfficeProtection, diagnoseOfficeFailure } from "./office-flaw.ts";

const folder = join(scratchFolder, "office");
const profile = join(folder, "profile");
const source = join(folder, "document");

/** LibreOffice needs this much for a long spreadsheet; a letter takes six seconds of CPU time. */
const limits = { addressBytes: 2 * 1024 * 1024 * 1024, cpuSeconds: 60 };

const scriptingSetting = (name: string, value: string): string =>
  `<item oor:path="/org.openoffice.Office.Common/Security/Scripting"><prop oor:name="${name}" oor:op="fuse"><value>${value}</value></prop></item>`;
const settings = `<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry">${scriptingSetting("DisableMacrosExecution", "true")}${scriptingSetting("MacroSecurityLevel", "3")}</oor:items>`;

const pieceBytes = 1024 * 1024;

export async function convertOfficeToPdf(
  document: HeldDocument,
  program: string,
  sandbox: Sandbox,
  { maxBytes }: ConverterLimits,
  canRead: (format: DocumentFormat) => boolean,
): Promise<Iterable<Uint8Array> | Refusal> {
  const protection = detectOfficeProtection(document);
  if (protection) return refuse(protection);
  try {
    mkdirSync(join(profile, "user"), { recursive: true });
    writeFileSync(join(profile, "user", "registrymodifications.xcu"), settings);
    for (let at = 0; at < document.length; at += pieceBytes)
      appendFileSync(source, document.slice(at, at + pieceBytes));
    const args = [
      "--headless",
      "--norestore",
      "--nologo",
      `-env:UserInstallation=file://${profile}`,
      "--convert-to",
      "pdf",
      "--outdir",
      folder,
    ];
    const output = await runConverter(sandbox, program, [...args, source], document, {
      ...limits,
      maxBytes,
    });
    if (isRefusal(output)) return output;
    output.close();
    return [readFileSync(`${source}.pdf`)];
  } catch (error) {
    // LibreOffice exits with 0 even when it converted nothing.
    if (error instanceof Error && "code" in error && error.code === "ENOENT")
      return refuse(diagnoseOfficeFailure(document, canRead));
    throw error;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
