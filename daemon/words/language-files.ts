// Finds and reads the files in `languages/`. For the pages, `webui/catalogue-parts.ts` replaces this file.
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Catalogue } from "./shape.ts";

const folder = join(import.meta.dirname, "languages");

/** The names of the files, which are BCP 47 tags such as `es` or `pt-PT`. */
export const languageFileTags: readonly string[] = readdirSync(folder)
  .filter((name) => name.endsWith(".json"))
  .map((name) => basename(name, ".json"))
  .sort();

export const readLanguageFile = (tag: string): Catalogue =>
  JSON.parse(readFileSync(join(folder, `${tag}.json`), "utf8"));
