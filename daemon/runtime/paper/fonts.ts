// Finds a font for each character of a generated PDF: Roboto, which has Latin, Greek and Cyrillic, or else one of
// the machine's fonts.
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Font, openSync } from "fontkit";

export const mainFont = "Roboto";

const mainFiles = {
  normal: fileURLToPath(import.meta.resolve("@expo-google-fonts/roboto/400Regular/Roboto_400Regular.ttf")),
  bold: fileURLToPath(import.meta.resolve("@expo-google-fonts/roboto/500Medium/Roboto_500Medium.ttf")),
};
const systemFolders = ["/usr/share/fonts/", "/usr/local/share/fonts/"];
/** The files that are tried first, in this order. The Debian package depends on them. */
const preferredFiles = [
  /^NotoSans-Regular/,
  /^NotoSans(Arabic|Hebrew)-Regular/,
  /^wqy-microhei/,
  /^NotoSans(?!Symbols|Math)\w+(?<!UI)-Regular/,
  /^Noto\w+-Regular/,
  /^DroidSansFallback/,
  /^DejaVuSans\./,
];

function listSystemFonts(): string[] {
  const list = (folder: string): string[] => {
    try {
      return readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => join(folder, name));
    } catch {
      return [];
    }
  };
  const rank = (path: string): number =>
    [...preferredFiles, /./].findIndex((pattern) => pattern.test(basename(path)));
  return systemFolders
    .flatMap(list)
    .filter(
      (path) =>
        /\.(ttf|otf|ttc)$/i.test(path) && !/bold|italic|oblique|light|thin|black/i.test(basename(path)),
    )
    .toSorted((a, b) => rank(a) - rank(b) || a.localeCompare(b));
}

interface FontSource {
  readonly file: string;
  /** The font's name in a file with several. */
  readonly name?: string;
}

interface OpenFont {
  readonly font: Font;
  readonly source: FontSource;
}

type Weight = "normal" | "bold";
type UsedFont = { readonly font: Font } & Readonly<Record<Weight, FontSource>>;

/** Returns undefined for a damaged file, and for a font of pictures, which a PDF cannot embed. */
function openFont(path: string): OpenFont | undefined {
  try {
    const file = openSync(path);
    const font = "fonts" in file ? (file.fonts[0] as Font) : file;
    const { glyf, "CFF ": cff, COLR, CBDT, sbix } = font.directory.tables;
    if (!(glyf ?? cff) || (COLR ?? CBDT ?? sbix)) return undefined;
    return { font, source: "fonts" in file ? { file: path, name: font.postscriptName } : { file: path } };
  } catch {
    return undefined;
  }
}

/** Joiners, direction marks and variation selectors need no glyph. */
const hasGlyphs = (font: Font, cluster: string): boolean =>
  Array.from(cluster).every(
    (character) =>
      /[\p{Cf}\p{Variation_Selector}\n\r\t]/u.test(character) ||
      font.hasGlyphForCodePoint(character.codePointAt(0) ?? 0),
  );

/** The fonts of one document. Files are read only when a character needs them. */
export class PdfFonts {
  /** The fonts that were found so far, by their names. */
  readonly #used = new Map<string, UsedFont>().set(mainFont, {
    font: (openFont(mainFiles.normal) as OpenFont).font,
    normal: { file: mainFiles.normal },
    bold: { file: mainFiles.bold },
  });
  readonly #opened = new Map<string, OpenFont | undefined>();
  readonly #fontOf = new Map<string, string | undefined>();
  #files: readonly string[] | undefined;

  has(name: string, cluster: string): boolean {
    return hasGlyphs((this.#used.get(name) as UsedFont).font, cluster);
  }

  sourceOf(name: string, weight: Weight): FontSource {
    return (this.#used.get(name) as UsedFont)[weight];
  }

  /** Returns the name of the first font that has a letter and all its marks. */
  find(cluster: string): string | undefined {
    if (!this.#fontOf.has(cluster))
      this.#fontOf.set(cluster, this.has(mainFont, cluster) ? mainFont : this.#search(cluster));
    return this.#fontOf.get(cluster);
  }

  #search(cluster: string): string | undefined {
    this.#files ??= listSystemFonts();
    for (const path of this.#files) {
      if (!this.#opened.has(path)) this.#opened.set(path, openFont(path));
      const opened = this.#opened.get(path);
      if (!opened || !hasGlyphs(opened.font, cluster)) continue;
      if (!this.#used.has(path)) {
        const boldPath = path.replace("-Regular.", "-Bold.");
        const bold = (boldPath === path ? undefined : openFont(boldPath)) ?? opened;
        this.#used.set(path, { font: opened.font, normal: opened.source, bold: bold.source });
      }
      return path;
    }
    return undefined;
  }
}
