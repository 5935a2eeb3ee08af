// Builds the web pages if their sources have changed, and prints nothing otherwise. `--quick` makes the same
// pages with the lightest compression, because the strongest takes longer than all the rest. It also leaves the
// check against the lowest browsers to `npm test`.
import { createHash } from "node:crypto";
import { glob, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzipSync } from "node:zlib";

const root = join(import.meta.dirname, "..");
const isQuick = process.argv.includes("--quick");
/** Holds the hash of the sources, with a suffix after a quick build. */
const stampFile = join(import.meta.dirname, "dist", ".stamp");
/** Globs of the files that the pages are built from. */
const sources = [
  "webui/**/*.{ts,tsx,css,html,svg,webmanifest,json,md,webp}",
  "daemon/words/**/*.{ts,json}",
  "daemon/features/**/*.{en,fr}.ts",
  "daemon/domain/**/*.ts",
  "daemon/features/*/{codes,routes}.ts",
  "daemon/features/*/{routes,rules,words}/**/*.ts",
  "daemon/http/schemas/*.ts",
  // The manual lists the commands and the settings, and holds the changelog.
  "daemon/**/{cli.ts,cli/**/*.ts}",
  "config/**/*.ts",
  "CHANGELOG.md",
];

const sourceHash = await hashSources();
const stamp = await readFile(stampFile, "utf8").catch(() => "");
const wantedStamp = isQuick ? `${sourceHash} quick` : sourceHash;
if (stamp !== wantedStamp && stamp !== sourceHash) {
  process.stderr.write("quoin: building the pages (only this once)\n");
  if (!stamp.startsWith(sourceHash)) await buildPages();
  await Promise.all([compressAssets(), isQuick || checkBrowsers()]);
  await writeFile(stampFile, wantedStamp);
}

async function buildPages(): Promise<void> {
  const [{ build }, { buildConfigOf, pages }, { buildHelp }] = await Promise.all([
    import("vite"),
    import("./vite.config.ts"),
    import("./help/build-help.ts"),
  ]);
  for (const page of pages) await build(buildConfigOf(page));
  await buildHelp(join(import.meta.dirname, "dist"));
}

async function checkBrowsers(): Promise<void> {
  const { checkPages } = await import("./browsers/check/check-pages.ts");
  const missing = checkPages(join(import.meta.dirname, "dist"));
  if (missing.length > 0)
    throw new Error(
      `The pages use what their lowest browsers lack. See docs/pages.md.\n${missing.join("\n")}`,
    );
}

/**
 * Precompresses scripts and styles, so that the box need not do it for each response. Fonts are already
 * compressed.
 */
async function compressAssets(): Promise<void> {
  const assets = join(import.meta.dirname, "dist", "assets");
  const names = await Array.fromAsync(glob("*.{js,css}", { cwd: assets }));
  const params = { [constants.BROTLI_PARAM_QUALITY]: isQuick ? 1 : constants.BROTLI_MAX_QUALITY };
  await Promise.all(
    names.map(async (name) => {
      const file = join(assets, name);
      const bytes = await readFile(file);
      await writeFile(`${file}.gz`, gzipSync(bytes, { level: isQuick ? 1 : 9 }));
      await writeFile(`${file}.br`, await promisify(brotliCompress)(bytes, { params }));
    }),
  );
}

async function hashSources(): Promise<string> {
  const hash = createHash("sha256");
  const files = (
    await Array.fromAsync(glob(sources, { cwd: root, exclude: ["webui/dist/**", "webui/node_modules/**"] }))
  ).sort();
  for (const file of files)
    hash
      .update(file)
      .update("\0")
      .update(await readFile(join(root, file)));
  return hash.digest("hex");
}
