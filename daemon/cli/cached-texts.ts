// Loads the French and English texts of a command that runs from the sources. They lie in some 300 modules,
// which take a third of a command's time, so a copy of them is kept in one file until one of them changes.
import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { dirname } from "node:path";

interface TextCache {
  /** When each module of texts last changed, by its URL. */
  readonly sources: Readonly<Record<string, number | undefined>>;
  readonly catalogues: Readonly<Record<string, object>>;
}

const wordsFolder = new URL("../words/", import.meta.url).href;

const changedAt = (url: string): number | undefined =>
  statSync(new URL(url), { throwIfNoEntry: false })?.ctimeMs;

/** Has to run before anything imports the texts. Later imports then find them loaded. */
export async function loadTextsThroughCache(file: string): Promise<void> {
  const cached = readCurrentCache(file);
  const sources: Record<string, number | undefined> = {};
  const hooks = registerHooks({
    load(url, context, next) {
      if (url.startsWith("file:")) sources[url] = changedAt(url);
      const language = /^(\w+)\.ts$/.exec(url.replace(wordsFolder, ""))?.[1] ?? "";
      const texts = cached?.catalogues[language];
      if (texts === undefined) return next(url, context);
      // The module is filled below, which is quicker than compiling its texts.
      return { format: "module", source: `export const ${language} = {};`, shortCircuit: true };
    },
  });
  const { catalogues } = await import("#words/catalogues.ts").finally(() => hooks.deregister());
  if (cached === undefined) saveCache(file, { sources, catalogues });
  else
    for (const [language, texts] of Object.entries(catalogues))
      Object.assign(texts, cached.catalogues[language]);
}

function readCurrentCache(file: string): TextCache | undefined {
  try {
    const cache: TextCache = JSON.parse(readFileSync(file, "utf8"));
    const sources = Object.entries(cache.sources);
    // A copy of a checkout brings the cache of the original along.
    const isOwn = sources.some(([url]) => url.startsWith(wordsFolder));
    return isOwn && sources.every(([url, at]) => changedAt(url) === at) ? cache : undefined;
  } catch {
    return undefined;
  }
}

function saveCache(file: string, cache: TextCache): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    // A command that meets a half-written file cannot parse it, and reads the modules.
    writeFileSync(file, JSON.stringify(cache));
  } catch {
    // In a checkout that is read-only, a command is only slower.
  }
}
