// Joins the daemon and the packages that every start reads into a few files: reading 1,300 files costs a box half a second and 20 MB.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import http from "node:http";
import { createRequire } from "node:module";
import { dirname, extname, join, relative, sep } from "node:path";
import { pathToFileURL } from "node:url";

interface Plugin {
  readonly name: string;
  readonly resolveId?: (
    id: string,
    importer: string | undefined,
    how: { readonly kind: string },
  ) => object | undefined;
  readonly load?: (id: string) => string | undefined;
  readonly transform?: (code: string, file: string) => { code: string } | undefined;
}

interface Bundler {
  rolldown(options: object): Promise<{ write(output: object): Promise<unknown>; close(): Promise<void> }>;
}

/** Packages that every start reads; they bring their own along. The others stay apart: some look for files beside their own. */
const everyStart = /^(fastify|pino|ws|yaml|yargs|zod)(\/|$)/;

const isApart = (id: string, importer = ""): boolean =>
  id !== "node:http" &&
  (id.startsWith("node:") || !(/^[./]/.test(id) || importer.includes("node_modules") || everyStart.test(id)));

/**
 * Writes `main.js` and its parts into the folder, and answers its path. `entry` is the daemon's main file inside `root`. Its threads and helper
 * programs are joined in the same way; other files stay where they are. `others`: further entries that share its parts, by name.
 */
export async function joinProgram(
  root: string,
  entry: string,
  folder: string,
  others: Readonly<Record<string, string>> = {},
): Promise<string> {
  const bundler = createRequire(join(import.meta.dirname, "../webui/package.json")).resolve("rolldown");
  const { rolldown } = (await import(pathToFileURL(bundler).href)) as Bundler;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const helpers = new Map<string, string>();
  const write = async (input: Readonly<Record<string, string>>): Promise<void> => {
    const plugins = [helperPrograms(root, helpers), placesOfSources(root, folder), httpAlone];
    const joined = await rolldown({
      input,
      cwd: root,
      platform: "node",
      external: isApart,
      plugins,
      logLevel: "silent",
    });
    await joined.write({
      dir: folder,
      format: "esm",
      entryFileNames: "[name].js",
      chunkFileNames: "[name]-[hash].js",
      comments: false,
    });
    await joined.close();
  };
  await write({ main: join(root, entry), ...others });
  // Apart from the daemon, whose start would read what they share from more files. Sorted: they are found in another order each time.
  await write(Object.fromEntries([...helpers].sort()));
  for (const file of readdirSync(folder)) writePlainLetters(join(folder, file));
  return join(folder, "main.js");
}

/** Notes the threads and helper programs that a source starts, by name, and has them started from beside the joined files. */
const helperPrograms = (root: string, helpers: Map<string, string>): Plugin => ({
  name: "helper-programs",
  transform: (code, file) => {
    if (!file.startsWith(root + sep) || !code.includes("import.meta.url")) return undefined;
    return {
      code: code.replaceAll(/new URL\("\.\/([\w-]+)\.[jt]s", import\.meta\.url\)/g, (_, name: string) => {
        helpers.set(name, join(dirname(file), `${name}${extname(file)}`));
        return `new URL("./${name}.js", ${ownAddress})`;
      }),
    };
  },
});

/** Address of the joined file, which `placesOfSources` leaves as it is. */
const ownAddress = 'import.meta["url"]';

/** Names the place of a source in it, from the folder of the joined files. */
const placesOfSources = (root: string, folder: string): Plugin => ({
  name: "places-of-sources",
  transform: (code, file) => {
    if (!file.startsWith(root + sep) || !code.includes("import.meta.")) return undefined;
    const place = JSON.stringify(relative(folder, dirname(file)));
    const name = JSON.stringify(relative(folder, file));
    return {
      code: code
        .replaceAll("import.meta.dirname", `(import.meta.dirname + "/" + ${place})`)
        .replaceAll("import.meta.url", `new URL(${name}, import.meta.url).href`),
    };
  },
});

/** Takes Node's HTTP module without its getters: an import reads them all, and one loads a second HTTP client, at 40 ms a start. */
const httpAlone: Plugin = {
  name: "http-alone",
  resolveId: (id, _importer, { kind }) => {
    if (id !== "node:http") return undefined;
    return kind === "require-call" ? { id, external: true } : { id: "\0http" };
  },
  load: (id) => {
    if (id !== "\0http") return undefined;
    const parts = Object.entries(Object.getOwnPropertyDescriptors(http)).flatMap(([name, { get }]) =>
      get ? [] : [name],
    );
    return `export const { ${parts.join(", ")} } = process.getBuiltinModule("node:http");`;
  },
};

/** Writes other letters than ASCII as escapes: with one such letter V8 keeps a whole file at two bytes a letter. */
function writePlainLetters(file: string): void {
  const escaped = (letter: string): string => `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`;
  writeFileSync(file, readFileSync(file, "utf8").replaceAll(/[^\0-\x7f]/g, escaped));
}
