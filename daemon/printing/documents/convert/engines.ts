// Finds the converters that this machine has.
import type { Engine } from "../../../domain/conversion.ts";
import { findProgram, findSandbox, hasScratch, type Sandbox } from "../../../runtime/sandbox.ts";
import { hasMemoryFiles, memoryFiles } from "../inspect/held-document.ts";

export interface ConversionTools {
  readonly sandbox: Sandbox;
  /** Full path of Ghostscript; undefined as well where its files, and the document it reads from any place, could not stay in memory. */
  readonly gs: string | undefined;
}

/** Finds the sandbox and Ghostscript, which counts only where its files can stay in memory. */
export async function findMachine(): Promise<ConversionTools> {
  const [sandbox, gs] = await Promise.all([findSandbox(), findProgram("gs")]);
  return { sandbox, gs: hasScratch(sandbox) && hasMemoryFiles(memoryFiles) ? gs : undefined };
}

/** Lists the engines that these tools give: rasters always, Ghostscript where it is usable. */
export const enginesOf = ({ gs }: ConversionTools): readonly Engine[] =>
  gs === undefined ? ["rasters"] : ["rasters", "ghostscript"];
