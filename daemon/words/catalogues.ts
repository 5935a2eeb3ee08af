// All translation catalogues. In the browser, `webui/shared/languages/catalogues.ts` replaces this file so that only
// one language is loaded.
import { en, type Key } from "./en.ts";
import { fr } from "./fr.ts";
import { readLanguageFile } from "./language-files.ts";
import { type FullLanguage, type Language, locales } from "./languages.ts";
import type { Catalogue, Text } from "./shape.ts";

export const catalogues: Readonly<Record<FullLanguage, Readonly<Record<Key, Text>>>> = { fr, en };

const loaded = new Map<Language, Catalogue>(Object.entries(catalogues));

/** Returns the texts that a language has. Its file is read when somebody first needs it. */
export function catalogueOf(language: Language): Catalogue {
  const tag = locales[language];
  if (tag !== undefined && !loaded.has(language)) loaded.set(language, readLanguageFile(tag));
  return loaded.get(language) ?? {};
}
