// Tests the languages that are one file each, and which language a reader gets.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";
import { money } from "#domain/money/money.ts";
import { formatAmount, formatDay, formatMoney } from "#words/format.ts";
import { allLanguages, languages, say, sayAt } from "#words/index.ts";
import { languageFileTags, readLanguageFile } from "#words/language-files.ts";
import { chooseLanguage, chooseRequestLanguage, type Place } from "#words/offered-languages.ts";
import { listMistakes } from "./language-check.ts";
import { listPublicKeys } from "./public-keys.ts";

const placeWith = (language: string, offered?: readonly string[]): Place => ({
  config: { language },
  accounting: { query: () => defined({ languages: offered }) },
});

test("each language has one file, with keys and placeholders of the English catalogue", () => {
  assert.equal(allLanguages.length, languages.length + languageFileTags.length);
  for (const tag of languageFileTags) {
    assert.deepEqual(Intl.PluralRules.supportedLocalesOf(tag), [tag]);
    assert.deepEqual({ [tag]: listMistakes(tag, readLanguageFile(tag)) }, { [tag]: [] });
  }
});

test("every text that the public reads exists in every language", () => {
  const publicKeys = listPublicKeys();
  const missing = languageFileTags.flatMap((tag) => {
    const catalogue = readLanguageFile(tag);
    return publicKeys.filter((key) => !(key in catalogue)).map((key) => `${tag}: ${key}`);
  });
  assert.deepEqual(
    missing,
    [],
    `Translate these in daemon/words/languages/. If only operators read one, say so in public-keys.ts:\n${missing.join("\n")}`,
  );
});

test("the public texts are found on every page, display, paper and mail of the public, and not in the console", () => {
  const publicKeys = listPublicKeys();
  const samples = {
    portal: "portal.history",
    "small window": "window.confirm",
    "print room's order": "order.binding.none",
    "terminal with keys": "keys.list",
    "terminal without scripts": "scriptless.card",
    "notice for old browsers": "old-browser.notice",
    "mail to a visitor": "mail.visit.code",
    "file of personal data": "privacy.file.profile",
  };
  assert.deepEqual(
    Object.entries(samples).filter(([, key]) => !publicKeys.includes(key)),
    [],
  );
  assert.ok(!publicKeys.includes("first-run.locale"));
});

test("an unknown key, a wrong placeholder and a plural form that the language lacks are named", () => {
  const pages = { "offer.left.pages": { one: "{n} strona", few: "{n} strony", other: "{n} stron" } };
  assert.deepEqual(listMistakes("pl", pages), []);
  assert.deepEqual(listMistakes("de", { ...pages, gone: "Weg", "pay.add": "{Betrag} aufladen" }), [
    'offer.left.pages: the forms can be one, other, and "other" is required',
    "gone: English has no such key",
    "pay.add: the placeholders must be {amount}",
  ]);
});

test("what a language lacks comes in English", () => {
  assert.equal(say("es", "page.close"), "Cerrar");
  assert.equal(say("es", "first-run.locale"), say("en", "first-run.locale"));
  assert.equal(sayAt("school", "de", "budget.each.year"), "pro Schuljahr");
  assert.equal(sayAt("school", "de", "till.title"), say("en", "till.title@school"));
});

test("plurals, numbers, money and dates follow the file's tag", () => {
  assert.equal(say("de", "offer.left.pages", { n: 1 }), "1 Seite");
  assert.equal(say("it", "offer.left.pages", { n: 1_000_000 }), "1.000.000 pagine");
  assert.equal(say("pt", "offer.left.pages", { n: 0 }), "0 páginas", "as in Portugal, unlike Brazil");
  assert.equal(formatMoney("pt", money(1_500), "EUR"), "0,15\u00a0€");
  assert.equal(formatAmount("es", 50_000), "5,00");
  assert.equal(formatDay("de", 0, "UTC"), "1. Januar 1970");
});

test("a browser gets the first of its languages that the place has, else English", () => {
  const place = placeWith("fr", ["fr", "es", "de"]);
  for (const [header, language] of [
    ["es-MX,es;q=0.9,en;q=0.8", "es"],
    ["it, DE-ch, es", "de"],
    ["fr;q=0.2, de; Q=0.7, es;q=0.5", "de"],
    ["es;q=0, de;q=0.1", "de"],
    ["es;q=much, de", "de"],
    ["it-IT,it;q=0.9", "en"],
  ])
    assert.equal(chooseRequestLanguage(place, header), language, header);
  assert.equal(chooseRequestLanguage(placeWith("fr"), "pt-BR"), "pt");
  assert.equal(chooseRequestLanguage(placeWith("en", ["en"]), "fr"), "fr", "the console keeps French");
});

test("only a browser that asks for no language gets the place's own", () => {
  for (const header of [undefined, "", "*"]) {
    assert.equal(chooseRequestLanguage(placeWith("fr"), header), "fr");
    assert.equal(chooseRequestLanguage(placeWith("en", ["it", "en"]), header), "it");
  }
});

test("a stored language whose file this box lacks is passed over", () => {
  assert.equal(chooseLanguage(placeWith("en", ["xx", "de"]), { language: "xx" }), "de");
  assert.equal(chooseLanguage(placeWith("en"), { language: "xx" }), "en");
});
