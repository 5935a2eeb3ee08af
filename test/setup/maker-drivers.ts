// Extracts vendors' PPD files from Debian's openprinting-ppds, which is a single Python program with all of
// them in one archive.
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { toolPath } from "./tools.ts";

/**
 * Script that unpacks the archive once. The program's own `cat` unpacks it again for each file, which takes
 * seconds.
 */
const openArchive = `
import base64, lzma, re, runpy, sys
index = runpy.run_path(sys.argv[1])["load"]()
archive = lzma.LZMAFile(__import__("io").BytesIO(base64.b64decode(index.pop("ARCHIVE"))))
`;

const list = `${openArchive}
for name in sorted(index, key=lambda name: index[name][0]):
    archive.seek(index[name][0])
    text = archive.read(index[name][1])
    if all(re.search(pattern.encode(), text) for pattern in sys.argv[2:]): print(name)
`;

const unpack = `${openArchive}
for number, name in sorted(enumerate(sys.argv[3:]), key=lambda wanted: index[wanted[1]][0]):
    archive.seek(index[name][0])
    open(f"{sys.argv[2]}/{number}.ppd", "wb").write(archive.read(index[name][1]))
`;

const prefix = "0/ppd/openprinting/";

const run = (script: string, ...args: readonly string[]) =>
  promisify(execFile)("python3", ["-c", script, toolPath("openprinting-ppds") ?? "", ...args], {
    maxBuffer: 16 * 1024 * 1024,
  });

/**
 * Lists the drivers whose text matches all patterns. Their names start with the make, such as
 * `Ricoh/PS/Ricoh-MP_C3004_PS.ppd`.
 */
export async function listMakerDrivers(...patterns: readonly RegExp[]): Promise<readonly string[]> {
  const lines = (await run(list, ...patterns.map(({ source }) => source))).stdout.trim().split("\n");
  return lines.map((line) => line.slice(prefix.length)).toSorted();
}

/** Writes the drivers into a directory and returns their paths. */
export async function unpackMakerDrivers(
  names: readonly string[],
  directory: string,
): Promise<readonly string[]> {
  await run(unpack, directory, ...names.map((name) => prefix + name));
  return names.map((_, number) => join(directory, `${number}.ppd`));
}
