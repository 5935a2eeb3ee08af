// The name of each language in that language. `webui/catalogue-parts.ts` replaces this file by its result,
// because a browser is slow to load the names.
import { allLanguages, type Language } from "../../../daemon/words/index.ts";
import { nameLanguage } from "../../../daemon/words/language-name.ts";

export const languageNames: Readonly<Record<Language, string>> = Object.fromEntries(
  allLanguages.map((language) => [language, nameLanguage(language)]),
);
