// Converts documents of word processors, tables and slides with LibreOffice, where it is installed: with a profile of its own that lives as
// long as the document, macros off, and bubblewrap around it, since a document may ask for any file that LibreOffice can read.
import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { DocumentFormat } from "../../../domain/document.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { type Sandbox, scratchFolder } from "../../../runtime/sandbox.ts";
import type { HeldDocument } from "../inspect/held-document.ts";
import { type MakerLimits, runMaker } from "./maker-program.ts";
import { flawOfOffice, isLockedOffice } from "./office-flaw.ts";

const folder = join(scratchFolder, "office");
const profile = join(folder, "profile");
const source = join(folder, "document");

/** LibreOffice with a long table needs this; a letter takes six seconds of processor. */
const limits = { addressBytes: 2 * 1024 * 1024 * 1024, cpuSeconds: 60 };

const scripting = (name: string, value: string): string =>
  `<item oor:path="/org.openoffice.Office.Common/Security/Scripting"><prop oor:name="${name}" oor:op="fuse"><value>${value}</value></prop></item>`;
const settings = `<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry">${scripting("DisableMacrosExecution", "true")}${scripting("MacroSecurityLevel", "3")}</oor:items>`;

const pieceBytes = 1024 * 1024;

export async function officePdf(
  document: HeldDocument,
  program: string,
  sandbox: Sandbox,
  { mostBytes }: MakerLimits,
  reads: (format: DocumentFormat) => boolean,
): Promise<Iterable<Uint8Array> | Refusal> {
  if (isLockedOffice(document)) return refuse("document-locked");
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
    const said = await runMaker(sandbox, program, [...args, source], document, { ...limits, mostBytes });
    if (isRefusal(said)) return said;
    said.close();
    return [readFileSync(`${source}.pdf`)];
  } catch (error) {
    // LibreOffice ends well also when it converted nothing.
    if (error instanceof Error && "code" in error && error.code === "ENOENT")
      return refuse(flawOfOffice(document, reads));
    throw error;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
