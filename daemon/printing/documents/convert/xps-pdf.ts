// Converts XPS and OpenXPS documents to PDF with libgxps's converter, which writes into the inspector's
// in-memory folder.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { scratchFolder } from "#runtime/sandbox.ts";
import type { Converter } from "./converter-interface.ts";
import { runConverter } from "./converter-program.ts";

const source = join(scratchFolder, "package.xps");
const target = join(scratchFolder, "package.pdf");

export const convertXpsToPdf: Converter = async (document, program, sandbox, limits) => {
  // Few documents need the ZIP library, so an inspector starts without it.
  const { flattenXps } = await import("./xps-package.ts");
  const flat = flattenXps(document.slice(0, document.length), limits);
  if (isRefusal(flat)) return flat;
  try {
    writeFileSync(source, flat);
    let complaints = "";
    const output = await runConverter(sandbox, program, [source, target], document, {
      ...limits,
      onStderr: (text) => (complaints = text),
    });
    if (isRefusal(output)) return output;
    output.close();
    // The converter exits with 0 even when it left out a page, or the rest of one.
    return /^Error /m.test(complaints) ? refuse("document-unreadable") : [readFileSync(target)];
  } finally {
    for (const path of [source, target]) rmSync(path, { force: true });
  }
};
