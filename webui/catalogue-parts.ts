// Vite plugin that splits each language's translations per app. The texts that the app's first screen needs
// load with the page, and the rest load right after.
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Plugin } from "vite";
import { catalogueOf } from "../daemon/words/catalogues.ts";
import { en } from "../daemon/words/en.ts";
import { languageFileTags } from "../daemon/words/language-files.ts";
import { allLanguages, type Language, languages } from "../daemon/words/languages.ts";
import { languageNames } from "./shared/languages/language-names.ts";

export const allKeys = Object.keys(en);

/**
 * Creates the Vite plugin that splits the translations of one app. The module `words:first/fr` has the French
 * texts for its first screen, and `words:rest/fr` the others.
 */
export function catalogueParts(app: string): Plugin {
  let keys: ReturnType<typeof splitCatalogueKeys> | undefined;
  return {
    name: "quoin-catalogue-parts",
    resolveId: { filter: { id: /^words:/ }, handler: (id) => id },
    load(id) {
      if (id.endsWith("/words/language-files.ts"))
        return `export const languageFileTags = ${JSON.stringify(languageFileTags)};`;
      if (id.endsWith("/shared/languages/language-names.ts"))
        return `export const languageNames = ${JSON.stringify(languageNames)};`;
      if (id.endsWith("/shared/languages/catalogue-loaders.ts"))
        return `export const catalogueLoaders = { ${(app === "admin" ? languages : allLanguages).map(writeLoaders).join()} };`;
      const [, part, language] = /^words:(first|rest)\/(\w+)$/.exec(id) ?? [];
      if (language === undefined) return null;
      keys ??= splitCatalogueKeys(app);
      return writeWords(language, part === "first" ? keys.first : keys.rest);
    },
  };
}

export const writeWords = (language: Language, keys: readonly string[]): string =>
  `export const words = ${JSON.stringify(pickTexts(language, keys))};`;

const writeLoaders = (language: Language): string =>
  `${language}: { first: () => import("words:first/${language}"), rest: () => import("words:rest/${language}") }`;

/** Returns the texts of these keys by language: those that `language` has, and the others in English. */
function pickTexts(language: Language, keys: readonly string[]): Record<Language, object> {
  const keysByLanguage = Map.groupBy(keys, (key) => (key in catalogueOf(language) ? language : "en"));
  return Object.fromEntries(
    [...keysByLanguage].map(([each, itsKeys]) => [
      each,
      Object.fromEntries(itsKeys.map((key) => [key, catalogueOf(each)[key]])),
    ]),
  );
}

/**
 * Returns the translation keys of one app (admin, portal or kiosk), in two parts. `first` holds the
 * translation keys named in the source files that the app imports statically. `rest` holds all other
 * translation keys whose first segment (such as `admin` in `admin.name`) the app uses.
 */
export function splitCatalogueKeys(app: string): {
  readonly first: readonly string[];
  readonly rest: readonly string[];
} {
  const first = new Set(
    [...collectSources(mainOf(app), findStaticImports).values()].flatMap(findCatalogueKeys),
  );
  // A kind of place may have its own wording of a text, under `KEY@KIND`.
  for (const key of allKeys) if (first.has(key.replace(/@\w+$/, ""))) first.add(key);
  const prefixes = new Set(readAppSources(app).flatMap(findCatalogueKeys).map(prefixOf));
  return {
    first: [...first].sort(),
    rest: allKeys.filter((key) => prefixes.has(prefixOf(key)) && !first.has(key)),
  };
}

const mainOf = (app: string): string => join(import.meta.dirname, app, "main.tsx");

/** Returns the text of every source file of an app. */
export const readAppSources = (app: string): string[] => [
  ...collectSources(mainOf(app), findAllImports).values(),
];

const prefixOf = (key: string): string => key.split(".", 1)[0] ?? key;

/**
 * Finds the translation keys that a source file names, either in full or through a template prefix such as
 * `money.${kind}`, and those that `labelled`, `optionsOf` and a table's `empty` derive.
 */
export function findCatalogueKeys(source: string): string[] {
  const literalKeys = [...source.matchAll(/"([\w.-]+)"/g)]
    .map(([, key]) => key ?? "")
    .filter((key) => Object.hasOwn(en, key));
  const templateKeys = [...source.matchAll(/`([\w-]+\.[\w.-]*)\$\{/g)].flatMap(([, start]) =>
    allKeys.filter((key) => key.startsWith(start ?? "")),
  );
  const hints = [...source.matchAll(/(?:labelled\(|empty=)"([\w.-]+)"/g)].map(([, key]) => `${key}.hint`);
  const options = [...source.matchAll(/optionsOf\(\s*"([\w.-]+)"/g)].flatMap(([, prefix]) =>
    allKeys.filter((key) => key.startsWith(`${prefix}.`)),
  );
  return [...literalKeys, ...templateKeys, ...hints.filter((key) => Object.hasOwn(en, key)), ...options];
}

/**
 * Matches an import or re-export of one of our files, on one line or several, unless it imports only types.
 */
const staticImport = /^(?:import|export) (?!type\b)(?:[^;"]*\bfrom )?"([.#][^"]+\.tsx?)"/gm;
const dynamicImport = /\bimport\(\s*"([.#][^"]+\.tsx?)"/g;

const findPaths = (source: string, pattern: RegExp): string[] =>
  [...source.matchAll(pattern)].map(([, path = ""]) => path);

/** Finds the files that a browser loads together with this source. */
export const findStaticImports = (source: string): string[] => findPaths(source, staticImport);

/** Finds all files that a source imports, including those that it loads lazily. */
export const findAllImports = (source: string): string[] => [
  ...findStaticImports(source),
  ...findPaths(source, dynamicImport),
];

/** A path that begins with `#` starts at webui/ if it names one of its folders, and else at daemon/. */
function resolveImport(file: string, path: string): string {
  if (!path.startsWith("#")) return join(dirname(file), path);
  const isOwn = /^#(admin|help|kiosk|portal|shared)\//.test(path);
  return join(import.meta.dirname, isOwn ? "" : "../daemon", path.slice(1));
}

/** Reads a source file and all that it imports, recursively, skipping the catalogues themselves. */
function collectSources(
  file: string,
  findImports: (source: string) => readonly string[],
  sources = new Map<string, string>(),
): ReadonlyMap<string, string> {
  if (sources.has(file)) return sources;
  const source = readFileSync(file, "utf8");
  sources.set(file, source);
  for (const importPath of findImports(source)) {
    const next = resolveImport(file, importPath);
    if (!/\/words\/(fr|en)\b|catalogues\.ts$/.test(next)) collectSources(next, findImports, sources);
  }
  return sources;
}
