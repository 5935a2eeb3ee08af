// Finds the programs and files on this machine that conversion to PDF needs. It is separate from the
// conversion code, which only inspector processes load.
import { constants, existsSync, realpathSync } from "node:fs";
import { access } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type DocumentFormat, officeFormats, xpsFormat } from "#domain/jobs/document.ts";
import { findProgram, findSandbox, hasScratch, type Sandbox } from "#runtime/sandbox.ts";

/** Font of Debian's fonts-dejavu-core. */
export const textFont = "/usr/share/fonts/truetype/dejavu/DejaVuSansMono.ttf";

/** The folder of Carlito and Caladea. */
export const crosextraFolder = "/usr/share/fonts/truetype/crosextra";

/**
 * The converters to PDF that this machine has: the full path for each document format. It can be serialised
 * as JSON.
 */
export interface PdfConverters {
  readonly sandbox: Sandbox;
  readonly found: Readonly<Partial<Record<DocumentFormat, string>>>;
  /** Full path of poppler's converter from PDF to PostScript, if installed. */
  readonly pdftops?: string | undefined;
  /** Set if LibreOffice lacks its part for equations. */
  readonly lacksMath?: boolean;
}

interface Requirements {
  /** A format needs an external `program`, a data `file`, or neither. */
  readonly program?: string;
  readonly file?: string;
  /** A file that must be in the program's folder. */
  readonly part?: string;
  /**
   * The program opens files that a document names, so it may run only in a sandbox that hides the box's
   * files.
   */
  readonly curious?: true;
}

/** The library in LibreOffice's program folder that reads a format. Debian packages each one separately. */
const libreOfficeLibraryFor = (format: DocumentFormat): string =>
  /spreadsheet/.test(format) ? "libsclo.so" : /presentation/.test(format) ? "libsdlo.so" : "libswlo.so";

/**
 * Says whether a LibreOffice library is installed, by following the program's symlink to its folder and
 * looking there. If LibreOffice is packaged differently, so that this folder has no `soffice.bin`, every
 * library is assumed to be present.
 */
function hasLibreOfficeLibrary(program: string, part: string): boolean {
  const folder = dirname(realpathSync(program));
  return existsSync(join(folder, part)) || !existsSync(join(folder, "soffice.bin"));
}

const requirementsByFormat: Readonly<Partial<Record<DocumentFormat, Requirements>>> = {
  ...Object.fromEntries(
    officeFormats.map((format) => [
      format,
      { program: "soffice", curious: true, part: libreOfficeLibraryFor(format) } as const,
    ]),
  ),
  "application/postscript": { program: "gs" },
  "image/heic": { program: "heif-convert" },
  "image/bmp": { program: "gm" },
  "image/png": {},
  "image/gif": {},
  "image/tiff": {},
  "image/webp": {},
  [xpsFormat]: { program: "xpstopdf" },
  "text/plain": { file: textFont },
  // Formats below are converted only for printers that do not take them.
  "image/jpeg": {},
  "image/pwg-raster": {},
  "image/urf": {},
};

/**
 * Finds the programs and files that convert each format to PDF. Programs are used only if the sandbox can
 * limit their temporary files.
 */
export async function findPdfConverters(sandbox: Sandbox): Promise<PdfConverters> {
  const find = async ({ program, file, part, curious }: Requirements): Promise<string | undefined> => {
    if (curious && sandbox.bubblewrap === undefined) return undefined;
    if (program !== undefined) {
      const path = hasScratch(sandbox) ? await findProgram(program) : undefined;
      return path !== undefined && part !== undefined && !hasLibreOfficeLibrary(path, part)
        ? undefined
        : path;
    }
    if (file === undefined) return "";
    return access(file, constants.R_OK).then(
      () => file,
      () => undefined,
    );
  };
  const found = await Promise.all(
    Object.entries(requirementsByFormat).map(async ([format, each]) => [format, await find(each)] as const),
  );
  return {
    sandbox,
    found: Object.fromEntries(found.filter(([, path]) => path !== undefined)),
    pdftops: await findProgram("pdftops"),
    lacksMath: (await listMissingOfficePackages()).includes("libreoffice-math"),
  };
}

/** Debian's packages for office documents, each with a library of LibreOffice or a font that it installs. */
const officePackageFiles = {
  "fonts-crosextra-caladea": `${crosextraFolder}/Caladea-Regular.ttf`,
  "fonts-crosextra-carlito": `${crosextraFolder}/Carlito-Regular.ttf`,
  "fonts-liberation": "/usr/share/fonts/truetype/liberation/LiberationSans-Regular.ttf",
  "fonts-noto-color-emoji": "/usr/share/fonts/truetype/noto/NotoColorEmoji.ttf",
  "fonts-urw-base35": "/usr/share/fonts/opentype/urw-base35/NimbusSans-Regular.otf",
  "libreoffice-calc": "libsclo.so",
  "libreoffice-impress": "libsdlo.so",
  "libreoffice-math": "libsmlo.so",
  "libreoffice-writer": "libswlo.so",
} as const;
export type OfficePackage = keyof typeof officePackageFiles;

/** Lists what an installed LibreOffice lacks. A machine without it takes no office documents, and lacks nothing. */
export async function listMissingOfficePackages(): Promise<string[]> {
  return (await findProgram("soffice")) === undefined ? [] : listPackagesForOffice();
}

/** Lists the packages that this machine would need to print every office document as it was laid out. */
export async function listPackagesForOffice(): Promise<string[]> {
  const [program, { bubblewrap }] = await Promise.all([findProgram("soffice"), findSandbox()]);
  const isPresent = (file: string): boolean =>
    file.startsWith("/") ? existsSync(file) : program !== undefined && hasLibreOfficeLibrary(program, file);
  return [
    ...(bubblewrap === undefined ? ["bubblewrap"] : []),
    ...Object.entries(officePackageFiles).flatMap(([name, file]) => (isPresent(file) ? [] : name)),
  ];
}
