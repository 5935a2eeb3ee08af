// Finds fonts of this machine for a letter, with fontconfig.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { confine, type Sandbox } from "../../../runtime/sandbox.ts";

export interface FontFile {
  readonly path: string;
  /** Index of the font in a file with several. */
  readonly index: number;
}

/** Its caches are there already; making them anew for hundreds of fonts takes seconds. */
const limits = { addressBytes: 512 * 1024 * 1024, cpuSeconds: 10, fileBytes: 1024 * 1024, openFiles: 256 };

/** Font folders of Linux; an inspector may read nothing else. */
export const fontFolders = ["/usr/share/fonts/", "/usr/local/share/fonts/"] as const;

/** Usual font, of the same package as the font of text: it has Hebrew letters and many symbols. */
const usual = "/usr/share/fonts/truetype/dejavu/DejaVuSans.ttf";

/** Fonts that may have a letter, the best first. */
export function* fontsFor(sandbox: Sandbox, codePoint: number, language: string): Generator<FontFile> {
  if (existsSync(usual)) yield { path: usual, index: 0 };
  yield* fontsWith(sandbox, codePoint, language);
}

/** Upright ones of ordinary weight, first those for the language in question. None where fontconfig is not installed. */
function fontsWith(sandbox: Sandbox, codePoint: number, language: string): readonly FontFile[] {
  const found = (pattern: string): FontFile[] => {
    const [command = "", ...args] = confine(
      sandbox,
      "fc-list",
      ["-f", "%{file}\t%{index}\t%{style}\n", pattern],
      { limits, nested: true },
    );
    return execFileSync(command, args, { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] })
      .split("\n")
      .map((line) => line.split("\t"))
      .filter(
        ([path = "", , style = ""]) =>
          fontFolders.some((folder) => path.startsWith(folder)) &&
          /^(?:Regular|Book|Roman|Medium|Normal)?(?:,|$)/i.test(style),
      )
      .map(([path = "", index]) => ({ path, index: Number(index) & 0xffff }))
      .toSorted((a, b) => a.path.localeCompare(b.path));
  };
  try {
    const letter = `:charset=${codePoint.toString(16)}`;
    return [...found(`${letter}:lang=${language}`), ...found(letter)];
  } catch {
    return [];
  }
}
