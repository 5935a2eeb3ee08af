// Finds the converters that this machine has.
import { existsSync } from "node:fs";
import type { ConversionEngine } from "#domain/jobs/conversion-plan.ts";
import { findProgram, findSandbox, hasScratch, type Sandbox } from "#runtime/sandbox.ts";
import { supportsUnnamedFiles, tmpfsDirectory } from "../inspect/held-document.ts";
import { sansFont } from "./text/system-fonts.ts";

export interface ConversionTools {
  readonly sandbox: Sandbox;
  /**
   * Full path of Ghostscript. Undefined if Ghostscript is not installed, or if this machine cannot keep
   * Ghostscript's input and temporary files in memory.
   */
  readonly gs: string | undefined;
}

/** Finds the sandbox and Ghostscript. Ghostscript is used only if its files can be kept in memory. */
export async function findConversionTools(): Promise<ConversionTools> {
  const [sandbox, gs] = await Promise.all([findSandbox(), findProgram("gs")]);
  return { sandbox, gs: hasScratch(sandbox) && supportsUnnamedFiles(tmpfsDirectory) ? gs : undefined };
}

/**
 * Lists the conversion engines available with these tools: always the built-in raster rewriter, and
 * Ghostscript if it is usable. Watermarks need Ghostscript and a font.
 */
export const enginesOf = ({ gs }: ConversionTools): readonly ConversionEngine[] =>
  gs === undefined
    ? ["rasters"]
    : ["rasters", "ghostscript", ...(existsSync(sansFont) ? (["watermarks"] as const) : [])];
