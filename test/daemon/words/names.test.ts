// Tests that the catalogues give one thing one name.
import assert from "node:assert/strict";
import { test } from "node:test";
import { catalogueOf } from "#words/catalogues.ts";
import { settings as englishSettings } from "#words/en/settings.ts";
import { settings as frenchSettings } from "#words/fr/settings.ts";
import { listWordings } from "./stray-words.ts";

/** Each thing's name, and the other names that a writer is tempted to give it. */
const names = {
  en: {
    "price list": /price profile/i,
    "standard prices": /(general|default) prices/i,
    head: /(?<!-)\bmanagers?\b/i,
    "free pages":
      /offered (colour )?(pages?|sheets|amount)|pages? (was |were )?offered|^offered\b(?! by the establishment)/i,
    "e-mail": /(?<!Manage )\bemails?\b|\bby mail\b|(?<!-)\bmail(s| address)\b/i,
    "two-step sign-in": /two-factor|\b(a|the|People's) second factor/i,
    "secure connection": /(encrypt the|encrypted) pages|pages? (is|are) not encrypted/i,
    "local reserve": /^set aside there/i,
    payment: /top-up/i,
  },
  fr: {
    tarif: /profil de prix|grille tarifaire/i,
    "crédit offert": /dotation/i,
    identifiant: /(?<![=-])\blogins?\b/i,
    fax: /télécopie/i,
    "e-mail": /courriel|(?<![-/])\bmails?\b/i,
    "connexion en deux étapes": /\b(un|le) second facteur|deux facteurs/i,
    "connexion sécurisée":
      /chiffre[rz] les pages(?! offertes)|pages? (n\S* (est|sont) pas |n'est pas )?chiffrée/i,
    "dossier personnel": /répertoire personnel/i,
    paiement: /rechargement/i,
  },
} as const;

/** The synonyms by which the console's search finds an act, and options that list keywords to type. */
const keywords = /^admin\.find\.[\w-]+$|^cli\.option\.(columns|finds|when|then)$/;

for (const [language, settings] of [
  ["en", englishSettings],
  ["fr", frenchSettings],
] as const)
  test(`no text in ${language} calls a thing by a second name`, () => {
    const faults = [...Object.entries(catalogueOf(language)), ...Object.entries(settings)]
      .filter(([key]) => !keywords.test(key))
      .flatMap(([key, text]) =>
        Object.entries(names[language])
          .filter(([, other]) => listWordings(text).some((wording) => other.test(wording)))
          .map(([name]) => `${key}: say “${name}”`),
      );
    assert.deepEqual(faults, []);
  });
