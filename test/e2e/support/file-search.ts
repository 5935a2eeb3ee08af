// Searches the files of a box, which may be running.
import { createReadStream, readdirSync, readFileSync } from "node:fs";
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

/**
 * Lists the different texts of up to `maxTextLength` characters that match the pattern in any file below
 * `data`. It reads in pieces, because the links between the boxes may run through this process: a search of
 * etcd's files in one go stops them until the boxes are cut off. A text that lies across two pieces is listed
 * whole, and may also be listed in part.
 */
export async function listTextsInFiles(data: string, pattern: RegExp): Promise<string[]> {
  const texts = new Set<string>();
  for (const entry of readdirSync(data, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    let window = "";
    for await (const piece of readPiecesUnlessGone(join(entry.parentPath, entry.name))) {
      window = window.slice(-maxTextLength) + piece;
      for (const text of window.match(pattern) ?? []) texts.add(text);
    }
  }
  return [...texts];
}

const maxTextLength = 200;

async function* readPiecesUnlessGone(path: string): AsyncIterable<string> {
  try {
    yield* createReadStream(path, { encoding: "latin1", highWaterMark: 1 << 20 });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
  }
}
