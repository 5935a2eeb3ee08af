// Converts pictures of phones (HEIF with HEVC) with libheif's own converter, which only writes files: into the inspector's folder in
// memory.
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { type Sandbox, scratchFolder } from "../../../runtime/sandbox.ts";
import type { HeldDocument } from "../inspect/held-document.ts";
import { jpegPicture } from "./jpeg-pdf.ts";
import { type MakerLimits, runMaker } from "./maker-program.ts";
import { picturePdf } from "./picture-pdf.ts";

const folder = join(scratchFolder, "heic");
/** Names of its output: several pictures in one file each get a number; the first is the one that phones show. */
const only = join(folder, "picture.jpg");
const first = join(folder, "picture-1.jpg");

const quality = "92"; // of 100: more is not seen on paper

export async function heicPdf(
  document: HeldDocument,
  program: string,
  sandbox: Sandbox,
  limits: MakerLimits,
): Promise<Iterable<Uint8Array> | Refusal> {
  try {
    mkdirSync(folder);
    const said = await runMaker(sandbox, program, ["-q", quality, "/proc/self/fd/3", only], document, limits);
    if (isRefusal(said)) return said;
    said.close();
    const picture = jpegPicture(readFileSync(existsSync(only) ? only : first));
    // The picture is turned already, as the file says it for every reader (ISO/IEC 23008-12 §6.5.10); its Exif orientation is ignored.
    return picture ? picturePdf({ ...picture, orientation: 1 }) : refuse("document-unreadable");
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
