// Finds the programs and files of this machine that conversion to PDF needs. Apart from the conversion itself, which only inspectors load.
import { constants, existsSync, realpathSync } from "node:fs";
import { access } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type DocumentFormat, officeFormats } from "../../../domain/document.ts";
import { findProgram, hasScratch, type Sandbox } from "../../../runtime/sandbox.ts";

/** Font of Debian's fonts-dejavu-core. */
export const textFont = "/usr/share/fonts/truetype/dejavu/DejaVuSansMono.ttf";

/** Converters of this machine by format, as full paths. JSON-safe. */
export interface PdfMakers {
  readonly sandbox: Sandbox;
  readonly found: Readonly<Partial<Record<DocumentFormat, string>>>;
}

interface Needs {
  /** A program that reads files of its own, or a file. Absent: it needs nothing. */
  readonly program?: string;
  readonly file?: string;
  /** File that must be beside the program. */
  readonly part?: string;
  /** Reads files that a document names, so it runs only where no file of the box can be seen. */
  readonly curious?: true;
}

/** The part of LibreOffice that reads a format, in its program's folder: Debian packages each by itself. */
const partFor = (format: DocumentFormat): string =>
  /spreadsheet/.test(format) ? "libsclo.so" : /presentation/.test(format) ? "libsdlo.so" : "libswlo.so";

/**
 * Says whether a part of LibreOffice is installed: the program is a link into the folder of them all. With any other packaging every part
 * is assumed.
 */
function hasPart(program: string, part: string): boolean {
  const folder = dirname(realpathSync(program));
  return existsSync(join(folder, part)) || !existsSync(join(folder, "soffice.bin"));
}

const needs: Readonly<Partial<Record<DocumentFormat, Needs>>> = {
  ...Object.fromEntries(
    officeFormats.map((format) => [
      format,
      { program: "soffice", curious: true, part: partFor(format) } as const,
    ]),
  ),
  "application/postscript": { program: "gs" },
  "image/tiff": { program: "tiff2pdf" },
  "image/heic": { program: "heif-convert" },
  // Formats below are converted only for printers that do not take them.
  "image/jpeg": {},
  "image/pwg-raster": {},
  "image/urf": {},
  "image/png": {},
  "text/plain": { file: textFont },
};

/** Finds the programs and files that convert each format to PDF. No program is used where a document's own files would have no limit. */
export async function findPdfMakers(sandbox: Sandbox): Promise<PdfMakers> {
  const find = async ({ program, file, part, curious }: Needs): Promise<string | undefined> => {
    if (curious && sandbox.bubblewrap === undefined) return undefined;
    if (program !== undefined) {
      const path = hasScratch(sandbox) ? await findProgram(program) : undefined;
      return path !== undefined && part !== undefined && !hasPart(path, part) ? undefined : path;
    }
    if (file === undefined) return "";
    return access(file, constants.R_OK).then(
      () => file,
      () => undefined,
    );
  };
  const found = await Promise.all(
    Object.entries(needs).map(async ([format, each]) => [format, await find(each)] as const),
  );
  return { sandbox, found: Object.fromEntries(found.filter(([, path]) => path !== undefined)) };
}
