// Searches the files of a box, which may be running.
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

function readUnlessGone(path: string): string {
  try {
    return readFileSync(path, "latin1");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return "";
    throw error;
  }
}

/** Lists the files below `data` that contain one of the texts, sorted by their relative paths. */
export const listFilesWith = (data: string, texts: readonly string[]): string[] =>
  readdirSync(data, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(data, join(entry.parentPath, entry.name)))
    .filter((path) => {
      const content = readUnlessGone(join(data, path));
      return texts.some((text) => content.includes(text));
    })
    .sort();

/** Lists the different texts that match the pattern in any file below `data`. */
export const listTextsInFiles = (data: string, pattern: RegExp): string[] => [
  ...new Set(
    readdirSync(data, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .flatMap((entry) => readUnlessGone(join(entry.parentPath, entry.name)).match(pattern) ?? []),
  ),
];
