// Renders PDF pages with poppler's pdftoppm. Each document gets one process, which reads a tmpfs file and
// streams its page images through a pipe.
import type { ChildProcess } from "node:child_process";
import { refuse } from "#domain/refusal.ts";
import { killGroup, type Sandbox, startConfined, wasKilledForMemory } from "#runtime/sandbox.ts";
import type { HeldDocument } from "../held-document.ts";
import { type InspectSettings, maxTimeouts, pagesPerTimeout } from "../inspection-limits.ts";
import { createPpmReader } from "../pictures/ppm.ts";
import type { Drawing } from "./pdf-engine.ts";

export interface Poppler {
  /** Full path of pdftoppm. */
  readonly pdftoppm: string;
  readonly sandbox: Sandbox;
}

/**
 * The memory limit of pdftoppm. An A4 CMYK image at 600 dpi is 140 MB and poppler holds one copy, so pages
 * with several such images stay below the limit.
 */
const addressBytes = 768 * 1024 * 1024;

/** pdftoppm writes no files, but some font libraries try to keep a cache of a few kB. */
const fileBytes = 1024 * 1024;

const openFiles = 64;

/**
 * Renders the pages of a PDF to find their colour. `pages` is the page count, if the page tree could be read.
 */
export async function drawWithPoppler(
  document: HeldDocument,
  poppler: Poppler,
  settings: InspectSettings,
  pages: number | undefined,
  onProgress?: () => void,
): Promise<Drawing> {
  const { dpi, maxPages, maxPagePixels } = settings;
  // Render each page's crop box at the inspection resolution. Always tell pdftoppm the last page to render,
  // so that it stops there however many pages the document claims to have.
  const args = ["-q", "-cropbox", "-r", String(dpi), "-l", String(pages ?? maxPages + 1), "/proc/self/fd/3"];
  const child = startConfined(poppler.sandbox, poppler.pdftoppm, args, {
    limits: {
      addressBytes,
      fileBytes,
      openFiles,
      cpuSeconds: maxTimeouts * Math.ceil(settings.timeoutMs / 1000),
    },
    stdio: ["ignore", "pipe", "ignore", document.file()],
    nested: true,
  });
  const ended = waitForExit(child);
  // Allow 10 % extra, because rounding up may add a row and a column.
  const reader = createPpmReader(settings, { pictures: pages ?? maxPages, pixels: maxPagePixels * 1.1 });
  let reportAt = pagesPerTimeout;
  try {
    for await (const chunk of child.stdout ?? []) {
      if (!reader.push(chunk)) return "gave-up";
      for (; reader.pictures.length >= reportAt; reportAt += pagesPerTimeout) onProgress?.();
    }
    const hasSucceeded = await ended;
    if (wasKilledForMemory(child)) return refuse("document-out-of-memory");
    if (!hasSucceeded || !reader.complete || reader.pictures.length === 0) return "gave-up";
    if (pages !== undefined && reader.pictures.length !== pages) return "gave-up";
    return reader.pictures.map(({ width, height, color, isBlank }) => ({
      color,
      isBlank,
      width: (width * 72) / dpi,
      height: (height * 72) / dpi,
    }));
  } finally {
    killGroup(child);
    await ended;
  }
}

/** Resolves to whether the process exited with code 0; never rejects. */
function waitForExit(child: ChildProcess): Promise<boolean> {
  return new Promise((resolve) => {
    child.once("error", () => resolve(false));
    child.once("exit", (code) => resolve(code === 0));
  });
}
