// The name of each language in that language. `webui/catalogue-parts.ts` replaces this file by its result,
// because a browser is slow to load the names.
import { allLanguages, type Language } from "../../../daemon/words/index.ts";

function nameLanguage(language: Language): string {
  const name = new Intl.DisplayNames(language, { type: "language" }).of(language) ?? language;
  return name.charAt(0).toLocaleUpperCase(language) + name.slice(1);
}

export const languageNames: Readonly<Record<Language, string>> = Object.fromEntries(
  allLanguages.map((language) => [language, nameLanguage(language)]),
);
