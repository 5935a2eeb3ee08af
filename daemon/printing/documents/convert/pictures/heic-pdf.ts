// Converts phone photos (HEIF with HEVC) to PDF with libheif's converter. That program can only write to
// files, so it writes into the inspector's in-memory folder.
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { HeldDocument } from "#printing/documents/inspect/held-document.ts";
import { type Sandbox, scratchFolder } from "#runtime/sandbox.ts";
import { type ConverterLimits, runConverter } from "../converter-program.ts";
import { readJpegPicture } from "./jpeg-header.ts";
import { writePicturePdf } from "./picture-pdf.ts";

const folder = join(scratchFolder, "heic");
/**
 * The paths to which libheif's converter writes. If a HEIF file holds several pictures, the output files are
 * numbered, and the first is the picture that phones show.
 */
const singlePicturePath = join(folder, "picture.jpg");
const firstPicturePath = join(folder, "picture-1.jpg");

/** Each of libheif's threads reserves address space, which a photo of 48 million pixels needs too. */
const addressBytes = 1536 * 1024 * 1024;

const quality = "92"; // JPEG quality out of 100; higher makes no visible difference on paper

export async function convertHeicToPdf(
  document: HeldDocument,
  program: string,
  sandbox: Sandbox,
  limits: ConverterLimits,
): Promise<Iterable<Uint8Array> | Refusal> {
  try {
    mkdirSync(folder);
    const output = await runConverter(
      sandbox,
      program,
      ["-q", quality, "/proc/self/fd/3", singlePicturePath],
      document,
      { ...limits, addressBytes },
    );
    if (isRefusal(output)) return output;
    output.close();
    const picture = readJpegPicture(
      readFileSync(existsSync(singlePicturePath) ? singlePicturePath : firstPicturePath),
    );
    // The converter has already applied the file's rotation (ISO/IEC 23008-12 §6.5.10), so ignore the Exif
    // orientation.
    return picture ? writePicturePdf({ ...picture, orientation: 1 }) : refuse("document-unreadable");
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
