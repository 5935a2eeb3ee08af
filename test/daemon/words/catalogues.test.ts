// Tests that the French and English message catalogues have the same keys, placeholders and plurals, and no
// untranslated text.
import assert from "node:assert/strict";
import { test } from "node:test";
import { en, type Key } from "#words/en.ts";
import { fr } from "#words/fr.ts";
import { fill, languageOf, say } from "#words/say.ts";
import type { Text } from "#words/shape.ts";
import { namePlaceholders } from "./language-check.ts";

const keys = Object.keys(en) as Key[];
const english: Readonly<Record<Key, Text>> = en;
const french: Readonly<Record<Key, Text>> = fr;

const forms = (text: Text): string[] => (typeof text === "string" ? [text] : [text.one, text.other]);

test("the French and English message catalogues have the same keys", () => {
  assert.deepEqual(Object.keys(fr).sort(), Object.keys(en).sort());
  assert.ok(keys.length > 100, "the catalogues are read, not empty");
});

test("every message has the same placeholders and plural forms in both languages", () => {
  for (const key of keys) {
    assert.equal(typeof french[key], typeof english[key], `${key} is plural in one language only`);
    assert.deepEqual(namePlaceholders(french[key]), namePlaceholders(english[key]), key);
  }
});

test("no user-facing text is empty, untrimmed, has a word in all capitals or has a stray brace", () => {
  for (const text of [
    ...keys.flatMap((key) => forms(english[key])),
    ...keys.flatMap((key) => forms(french[key])),
  ]) {
    assert.equal(text, text.trim());
    assert.notEqual(text, "");
    assert.doesNotMatch(text.replace(/\{\w+\}/g, ""), /[{}]/);
    assert.doesNotMatch(
      text,
      /\b(?!(?:JPEG|XLSX|ACME|HMAC|HTTP|JSON|CUPS|SNMP|LDAP|SAML|SCIM|SMTP|IMAP|SIECLE|FOLIO|SIREN|VLAN|YAML)\b)[A-ZÉÈÀ]{4,}\b/,
      `all capitals: ${text}`,
    );
  }
});

test('French messages say "boîtier", never "box"', () => {
  for (const text of keys.flatMap((key) => forms(french[key])))
    assert.doesNotMatch(text, /\b(la|une|cette) box\b/i);
});

test("no full sentence is left untranslated", () => {
  const same = keys.filter(
    (key) =>
      /^(refused|fault|review)\./.test(key) &&
      !/^\{\w+\}$/.test(String(english[key])) &&
      JSON.stringify(french[key]) === JSON.stringify(english[key]),
  );
  assert.deepEqual(same, []);
});

test("French puts a no-break space before its double punctuation, so that a line never begins with it", () => {
  for (const key of keys) assert.doesNotMatch(fill("fr", key, {}), / [:;!?»]|« /, key);
  assert.equal(
    say("fr", "refused.already-exists.named", { kind: "file", name: "a : b" }).split(".")[0],
    "Ce nom est déjà pris\u00a0: file «\u00a0a : b\u00a0»",
  );
});

test("the user's first supported language is chosen, with English as the fallback", () => {
  assert.equal(languageOf("en-US,en;q=0.9"), "en");
  assert.equal(languageOf("de-DE, EN_gb, fr"), "en");
  assert.equal(languageOf("fr-ca"), "fr");
  assert.equal(languageOf("de, nl"), "en");
  assert.equal(languageOf(undefined), "fr");
});

test("a placeholder's value is never expanded again, and a missing value stays visible", () => {
  assert.equal(
    say("en", "refused.price-changed.total", { total: "{until}" }).startsWith("The price is now {until}."),
    true,
  );
  assert.match(fill("en", "refused.locked.until", {}), /\{until\}/);
  assert.match(fill("en", "refused.locked.until", Object.create({ until: "noon" })), /\{until\}/);
});

test("the sentence of an audit row uses only the values that it is given", () => {
  const given = { by: "", subject: "", other: "", detail: "" };
  const withGap = keys.filter((key) => key.startsWith("audit.act.") && fill("en", key, given).includes("{"));
  assert.deepEqual(withGap, []);
});
