// Tests the catalogues' style: short sentences, no needless "nothing was …" statements, and no unidiomatic
// phrases.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";

/** Maximum words per sentence. Errors get more, because they also give the remedy. */
const maxWordsFor = (key: string): number => (/^(refused|fault|detail|reason)\./.test(key) ? 20 : 15);

/** Phrases that are grammatical but unidiomatic. */
const unidiomatic = {
  en: /\b(whoever|stands|meanwhile|any more)\b/i,
  fr: /\b(qui l'a|ce qui est rendu|ce qui a été rendu|(de lui|d'elle|d'eux|d'elles)-mêmes?)(?![\p{L}-])/iu,
} as const;

/**
 * Matches needless statements that nothing happened, such as "Nothing was changed". Such a statement is
 * allowed only about printing or money ("Nothing was charged").
 */
const needless = {
  en: /\bnothing (?:\w+ )*?(?:was|is|has been) (?:changed|done|saved|stored|lost|kept|made)\b/i,
  fr: /\brien (?:[\p{L}']+ )*?n'(?:en )?(?:a été|est|a) (?:encore )?(?:modifié|changé|fait|enregistré|perdu|gardé)(?!\p{L})/iu,
} as const;

type Language = keyof typeof unidiomatic;

function faults(language: Language, key: string, text: string): string[] {
  const sentences = text.split(/(?<=[.!?…]»?)\s+/u);
  const long = sentences
    .filter((sentence) => wordsIn(sentence) > maxWordsFor(key))
    .map((sentence) => `${wordsIn(sentence)} words: ${sentence}`);
  const needlessPhrase = needless[language].exec(text)?.[0];
  const odd = unidiomatic[language].exec(text)?.[0];
  return [
    ...long,
    ...(needlessPhrase ? [`reports what did not happen: ${needlessPhrase}`] : []),
    ...(odd ? [`nobody says: ${odd}`] : []),
  ];
}

const wordsIn = (sentence: string): number =>
  sentence.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;

/** Returns every text of a catalogue file with its key, at any depth. */
function textsOf(value: unknown, key = ""): [string, string][] {
  if (typeof value === "string") return [[key, value.replaceAll(/\[\[|\]\]/g, "")]];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) =>
    textsOf(inner, key === "" ? name : `${key}.${name}`),
  );
}

for (const language of ["fr", "en"] as const) {
  const folder = new URL(`../../../daemon/words/${language}/`, import.meta.url);
  // The JSON file holds the API's reference, which is written for programmers.
  for (const file of readdirSync(folder).filter((name) => name.endsWith(".ts")))
    test(`the messages in ${language}/${file} follow the style rules`, async () => {
      const texts = Object.values((await import(new URL(file, folder).href)) as object).flatMap((words) =>
        textsOf(words),
      );
      assert.ok(texts.length > 0, "the file holds texts");
      assert.deepEqual(
        texts.flatMap(([key, text]) => faults(language, key, text).map((fault) => `${key}: ${fault}`)),
        [],
      );
    });
}

test("the style check of user messages flags overlong hints and banned phrases, but accepts similar valid sentences", () => {
  const long =
    "one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen.";
  assert.equal(faults("en", "page.hint", long).length, 1);
  assert.deepEqual(faults("en", "refused.any", long), []);
  assert.equal(faults("en", "refused.any", "That name is taken. Nothing was changed.").length, 1);
  assert.equal(faults("fr", "refused.any", "Ce nom est pris. Rien n'a été modifié.").length, 1);
  assert.deepEqual(faults("fr", "refused.any", "Le prix a changé. Rien n'a été imprimé ni débité."), []);
  assert.equal(faults("en", "page.hint", "Your code stands here.").length, 1);
  assert.equal(faults("fr", "page.hint", "Cette page se recharge d'elle-même.").length, 1);
  assert.deepEqual(faults("fr", "page.hint", "Choisissez vous-même votre code."), []);
});
