// Splits the catalogues for the pages: the sentences of a first view come with it, the others right after it.
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Plugin } from "vite";
import { en } from "../daemon/words/en.ts";
import { fr } from "../daemon/words/fr.ts";

const catalogues = { fr, en } as const;
const all = Object.keys(en);

/** Serves `daemon/words/fr.ts?first=portal` and `daemon/words/fr.ts?rest=portal`. */
export function catalogueParts(): Plugin {
  return {
    name: "quoin-catalogue-parts",
    load(id) {
      const [, language, part, face = ""] = /daemon\/words\/(fr|en)\.ts\?(first|rest)=(\w+)$/.exec(id) ?? [];
      if (language === undefined) return null;
      const { first, rest } = keysOf(face);
      const words = catalogues[language as keyof typeof catalogues] as Readonly<Record<string, unknown>>;
      const wanted = (part === "first" ? first : rest).map((key) => [key, words[key]]);
      return `export const words = ${JSON.stringify(Object.fromEntries(wanted))};`;
    },
  };
}

/** Keys that a face can say: those of the sources that its first view imports, and all others of the same subjects. */
export function keysOf(face: string): {
  readonly first: readonly string[];
  readonly rest: readonly string[];
} {
  const main = join(import.meta.dirname, face, "main.tsx");
  const first = new Set([...sourcesOf(main, findStaticImports).values()].flatMap(keysIn));
  const subjects = new Set([...sourcesOf(main, findAllImports).values()].flatMap(keysIn).map(subjectOf));
  return {
    first: [...first].sort(),
    rest: all.filter((key) => subjects.has(subjectOf(key)) && !first.has(key)),
  };
}

const subjectOf = (key: string): string => key.split(".", 1)[0] ?? key;

/** Finds the keys that a source names whole, or begin as a template of it does: `money.${kind}`. */
export function keysIn(source: string): string[] {
  const whole = [...source.matchAll(/"([\w.-]+)"/g)]
    .map(([, key]) => key ?? "")
    .filter((key) => Object.hasOwn(en, key));
  const begun = [...source.matchAll(/`([\w-]+\.[\w.-]*)\$\{/g)].flatMap(([, start]) =>
    all.filter((key) => key.startsWith(start ?? "")),
  );
  return [...whole, ...begun];
}

/** An import or re-export of one of our files, on one line or several, unless it is of types only. */
const staticImport = /^(?:import|export) (?!type\b)(?:[^;"]*\bfrom )?"(\.[^"]+\.tsx?)"/gm;
const dynamicImport = /\bimport\(\s*"(\.[^"]+\.tsx?)"/g;

const findPaths = (source: string, pattern: RegExp): string[] =>
  [...source.matchAll(pattern)].map(([, path = ""]) => path);

/** Finds the files that a browser loads together with this source. */
export const findStaticImports = (source: string): string[] => findPaths(source, staticImport);

/** Finds those files, and the ones that the source loads later. */
export const findAllImports = (source: string): string[] => [
  ...findStaticImports(source),
  ...findPaths(source, dynamicImport),
];

/** A page's sources, as one leads to the next; the catalogues themselves say nothing. */
function sourcesOf(
  file: string,
  findImports: (source: string) => readonly string[],
  seen = new Map<string, string>(),
): ReadonlyMap<string, string> {
  if (seen.has(file)) return seen;
  const source = readFileSync(file, "utf8");
  seen.set(file, source);
  for (const to of findImports(source)) {
    const next = join(dirname(file), to);
    if (!/\/words\/(fr|en)\b|catalogues\.ts$/.test(next)) sourcesOf(next, findImports, seen);
  }
  return seen;
}
