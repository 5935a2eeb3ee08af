// Uses fontconfig to find installed fonts that contain a given character.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { buildConfinedCommand, type Sandbox } from "#runtime/sandbox.ts";

export interface FontFile {
  readonly path: string;
  /** Index of the font in a file with several. */
  readonly index: number;
}

/**
 * Resource limits for fontconfig's `fc-list` program. They assume that fontconfig's caches already exist,
 * because rebuilding the caches for hundreds of fonts takes seconds.
 */
const fontListLimits = {
  addressBytes: 512 * 1024 * 1024,
  cpuSeconds: 10,
  fileBytes: 1024 * 1024,
  openFiles: 256,
};

/** Linux's font folders. An inspector process may not read fonts from anywhere else. */
export const fontFolders = ["/usr/share/fonts/", "/usr/local/share/fonts/"] as const;

/**
 * The font of watermarks, and the first fallback for text. It comes in the same package as the text font
 * and adds Hebrew and many symbols.
 */
export const sansFont = "/usr/share/fonts/truetype/dejavu/DejaVuSans.ttf";

/** Yields the fonts that may contain a character, best first. */
export function* findFontsFor(sandbox: Sandbox, codePoint: number, language: string): Generator<FontFile> {
  if (existsSync(sansFont)) yield { path: sansFont, index: 0 };
  yield* queryFontconfig(sandbox, codePoint, language);
}

/** Runs `fc-list`. Empty if fontconfig is not installed. */
export function runFontList(sandbox: Sandbox, format: string, pattern = ":"): string {
  const [command = "", ...args] = buildConfinedCommand(sandbox, "fc-list", ["-f", format, pattern], {
    limits: fontListLimits,
    nested: true,
  });
  try {
    return execFileSync(command, args, {
      encoding: "utf8",
      stdio: ["ignore", "pipe", "ignore"],
      maxBuffer: 32 * 1024 * 1024,
    });
  } catch {
    return "";
  }
}

/** Lists the regular-style fonts that contain a character, those for `language` first. */
function queryFontconfig(sandbox: Sandbox, codePoint: number, language: string): readonly FontFile[] {
  const listFonts = (pattern: string): FontFile[] =>
    runFontList(sandbox, "%{file}\t%{index}\t%{style}\n", pattern)
      .split("\n")
      .map((line) => line.split("\t"))
      .filter(
        ([path = "", , style = ""]) =>
          fontFolders.some((folder) => path.startsWith(folder)) &&
          /^(?:Regular|Book|Roman|Medium|Normal)?(?:,|$)/i.test(style),
      )
      .map(([path = "", index]) => ({ path, index: Number(index) & 0xffff }))
      .toSorted((a, b) => a.path.localeCompare(b.path));
  // A colour font has pictures instead of outlines, and its characters would be blank.
  const charsetPattern = `:color=false:charset=${codePoint.toString(16)}`;
  return [...listFonts(`${charsetPattern}:lang=${language}`), ...listFonts(charsetPattern)];
}
