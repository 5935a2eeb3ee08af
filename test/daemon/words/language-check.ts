// Compares the file of a language with the English catalogue.
import { catalogueOf } from "#words/catalogues.ts";
import type { Catalogue } from "#words/shape.ts";

type Text = Catalogue[string];

const listForms = (text: Text): string[] => (typeof text === "string" ? [text] : Object.values(text));

/** Names the placeholders of all forms together, because a singular may omit its count: "one job". */
export const namePlaceholders = (text: Text): string =>
  [...new Set(listForms(text).flatMap((form) => form.match(/\{\w+\}|[{}]/g) ?? []))].sort().join(" ");

/** Lists what is wrong in the texts that a language's file has, one line for each key. */
export const listMistakes = (tag: string, catalogue: Catalogue): string[] =>
  Object.entries(catalogue).flatMap(([key, text]) => {
    const mistake = findMistake(tag, text, catalogueOf("en")[key]);
    return mistake === undefined ? [] : [`${key}: ${mistake}`];
  });

function findMistake(tag: string, text: Text, english: Text | undefined): string | undefined {
  if (english === undefined) return "English has no such key";
  if (listForms(text).some((form) => form === "" || form !== form.trim())) return "empty or untrimmed";
  if (namePlaceholders(text) !== namePlaceholders(english))
    return `the placeholders must be ${namePlaceholders(english) || "none"}`;
  if (typeof text === "string") return undefined;
  const categories: readonly string[] = new Intl.PluralRules(tag).resolvedOptions().pluralCategories;
  const forms = Object.keys(text);
  return forms.includes("other") && forms.every((form) => categories.includes(form))
    ? undefined
    : `the forms can be ${categories.join(", ")}, and "other" is required`;
}
