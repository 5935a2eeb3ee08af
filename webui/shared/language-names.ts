// The name of each language in that language.
import { allLanguages, type Language } from "../../daemon/words/index.ts";

function nameLanguage(language: Language): string {
  const name = new Intl.DisplayNames(language, { type: "language" }).of(language) ?? language;
  return name.charAt(0).toLocaleUpperCase(language) + name.slice(1);
}

export const languageNames: Readonly<Record<Language, string>> = Object.fromEntries(
  allLanguages.map((language) => [language, nameLanguage(language)]),
);

export const toLanguageOption = (value: Language): { value: Language; label: string } => ({
  value,
  label: languageNames[value] ?? value,
});
