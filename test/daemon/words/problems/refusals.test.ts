// Tests that every refusal and fault has a status code for each protocol. Each must also have a message for
// the user that says whether anything was printed or charged.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";
import type { ReleaseRefusal } from "#domain/jobs/release-refusals.ts";
import { money } from "#domain/money/money.ts";
import {
  addFacts,
  type FactName,
  isRefusedAs,
  type Refusal,
  type RefusalCode,
  refuse,
} from "#domain/refusal.ts";
import type { Flag } from "#domain/refusal-facts.ts";
import { catalogueOf } from "#words/catalogues.ts";
import { en, type Key, type Words } from "#words/en.ts";
import { allLanguages } from "#words/languages.ts";
import { faultHttpStatus, faultIppStatus, faultSentence, faults } from "#words/problems/faults.ts";
import { ippStatuses, type RefusalRules } from "#words/problems/refusal-entry.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import {
  refusalHttpStatus,
  refusalIppStatus,
  type refusalRules,
  refusals,
} from "#words/problems/refusals.ts";
import { isKey, languages } from "#words/say.ts";
import type { Catalogue, Placeholders } from "#words/shape.ts";

const codes = Object.keys(refusals) as RefusalCode[];
const normalizeSpaces = (text: string): string => text.replace(/[\u00a0\u202f]/g, " ");
const placeholdersOf = (text: Catalogue[string]): string[] => {
  const forms = typeof text === "string" ? text : Object.values(text).join("");
  return [...new Set(Array.from(forms.matchAll(/\{(\w+)\}/g), (match) => match[1] ?? ""))].sort();
};

test("in every language, an error message shows only the facts that it needs, and each error has a message that needs none", () => {
  for (const code of codes) {
    const { sentences } = refusals[code];
    assert.deepEqual(sentences.at(-1)?.needs, [], `${code} has a sentence that needs nothing`);
    for (const { needs, key } of sentences)
      for (const language of allLanguages) {
        const shown = placeholdersOf(catalogueOf(language)[key] ?? "");
        assert.deepEqual(
          shown.filter((fact) => !needs.some((need) => need === fact)),
          [],
          `${language}: ${key}`,
        );
      }
  }
});

/** The facts that a message needs, but does not show. */
type Unshown<Code extends RefusalCode> = (typeof refusalRules)[Code] extends { more: infer More }
  ? {
      [Suffix in keyof More & string]: More[Suffix] extends readonly (infer Fact)[]
        ? Exclude<Fact, Placeholders<Words[`refused.${Code}.${Suffix}` & Key]>>
        : never;
    }[keyof More & string]
  : never;

test("a wrong fact does not compile", () => {
  // A message shows every fact that it needs, unless the fact only chooses the message.
  type Choosing = FactName<Flag> | "barsPrinting" | "isEmpty" | "long" | "parts" | "purse";
  const onlyChoose: { [Code in RefusalCode]: Unshown<Code> }[RefusalCode] extends Choosing ? true : never =
    true;
  const missing = money(100);
  const wrong = [
    // @ts-expect-error The code needs facts.
    refuse("box-silent"),
    // @ts-expect-error `left` is missing.
    refuse("budget-reached", { name: "Maths", missing }),
    // @ts-expect-error A number is not money.
    refuse("account-limit-reached", { missing: 100 }),
    // @ts-expect-error A fact is misspelt.
    refuse("account-limit-reached", { missing, lend: missing }),
    // @ts-expect-error A fact is misspelt in a spread.
    refuse("account-limit-reached", { missing, ...defined({ lend: missing }) }),
    // @ts-expect-error The code has no facts.
    refuse("box-cut-off", { name: "hall" }),
    // @ts-expect-error The fact is another code's.
    addFacts(refuse("price-changed", { total: missing }), { missing }),
  ];
  const read = (refusal: Refusal) => [
    // @ts-expect-error No code has this fact.
    refusal.with?.mising,
    // @ts-expect-error This code does not have it.
    isRefusedAs(refusal, "price-changed") && refusal.with.missing,
  ];
  // @ts-expect-error The message needs a fact that its code lacks.
  ({ named: ["names"] }) satisfies RefusalRules["box-silent"]["more"];
  // @ts-expect-error The message would show missing pages as money.
  ({ missing: ["missing"] }) satisfies RefusalRules["quota-reached"]["more"];
  // @ts-expect-error A release cannot give a refusal whose reason is not in its table.
  refuse("voucher-unknown") satisfies ReleaseRefusal;
  assert.ok(onlyChoose && wrong.map(read));
});

test("the over-quota message has a singular form, and suggests printing fewer pages only if some quota remains", () => {
  const sentenceFor = (pages: number) =>
    refusalSentence("en", { refused: "quota-reached", with: { pages } }, "EUR");
  assert.deepEqual([2, 1, 0].map(sentenceFor), [
    "You have 2 pages left. Print fewer pages.",
    "You have 1 page left. Print fewer pages.",
    "The quota is used up for now.",
  ]);
});

test("an empty budget does not suggest printing fewer pages", () => {
  const sentenceFor = (facts: { allowsCredit?: Flag }) =>
    refusalSentence(
      "en",
      refuse("budget-reached", { name: "Maths", left: money(0), missing: money(1), ...facts }),
      "EUR",
    );
  assert.deepEqual([{}, { allowsCredit: 1 } as const].map(sentenceFor), [
    "The budget of “Maths” is used up. Ask at the front desk.",
    "The budget of “Maths” is used up. You can pay yourself.",
  ]);
});

test("every error message belongs to exactly one registered code", () => {
  const usedKeys = [
    ...codes.flatMap((code) => refusals[code].sentences.map(({ key }) => key)),
    ...Object.keys(faults).map((code) => `fault.${code}`),
  ];
  const written = Object.keys(en).filter((key) => /^(refused|fault)\./.test(key));
  assert.deepEqual(usedKeys.toSorted(), written.toSorted());
});

test("every error is shown in full sentences, without its code", () => {
  for (const language of languages) {
    const texts = [
      ...codes.map((code) => refusalSentence(language, { refused: code }, "EUR")),
      ...(Object.keys(faults) as (keyof typeof faults)[]).map((code) => faultSentence(language, code)),
    ];
    for (const text of texts) {
      assert.match(text, /^\p{Lu}.*[.!?]$/su, text);
      assert.doesNotMatch(text, /[a-z]+-[a-z]+-[a-z]+|error occurred|une erreur est survenue|\{/i, text);
    }
  }
});

test("the low-credit message says how much is missing", () => {
  const refusal = refuse("account-limit-reached", { missing: money(4_000) });
  assert.equal(
    normalizeSpaces(refusalSentence("fr", refusal, "EUR")),
    "Crédit insuffisant : il manque 0,40 €.",
  );
  assert.equal(
    normalizeSpaces(refusalSentence("en", refusal, "EUR")),
    "Not enough credit. You need €0.40 more.",
  );
});

test("an error message names the printer, item or time concerned, and uses a general sentence if that detail is missing", () => {
  assert.match(
    refusalSentence("fr", refuse("document-format-not-supported", { other: "copieur-1" }), "EUR"),
    /copieur-1 peut l'imprimer/,
  );
  assert.match(
    refusalSentence("fr", refuse("document-format-not-supported", { other: "" }), "EUR"),
    /en PDF/,
  );
  assert.match(
    refusalSentence("en", refuse("no-such-thing", { kind: "price", name: "gold" }), "EUR"),
    /^There is no price list “gold”\./,
  );
  assert.match(
    refusalSentence("en", refuse("no-such-thing", { kind: "personal queue", name: "" }), "EUR"),
    /^There is no such personal address\./,
  );
  assert.match(
    refusalSentence(
      "en",
      refuse("no-such-thing", {
        kind: "device",
        name: "simulated-keypad",
        settings: "devices: { simulated: true }",
      }),
      "EUR",
    ),
    /^This terminal has no device “simulated-keypad”\..* Add devices: \{ simulated: true \} and that driver to the settings/,
  );
  assert.match(
    refusalSentence("fr", refuse("locked", { until: Date.UTC(2026, 10, 22, 13, 5) }), "EUR", "Europe/Paris"),
    /Réessayez à 14:05\./,
  );
  assert.match(
    normalizeSpaces(refusalSentence("fr", refuse("bad-input", { field: "copies", detail: "1–999" }), "EUR")),
    /^« copies » n'est pas valide : 1–999\./,
  );
});

const daemon = new URL("../../../../daemon/", import.meta.url);
const sources = readdirSync(daemon, { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith(".ts") && !name.startsWith("words/"))
  .map((name) => readFileSync(new URL(name, daemon), "utf8"));

function findInSources(pattern: RegExp): RegExpExecArray[] {
  const found = sources.flatMap((source) => [...source.matchAll(pattern)]);
  assert.ok(found.length > 15, "the code is read");
  return found;
}

test("every detail of a refusal in the code has a message, and comes with the facts that it shows", () => {
  const given = findInSources(/(?:refuse\("[\w-]+", \{[^}]*detail: |badInput\([^,;]*,\s*)"([^"]+)"([^;]*)/g);
  const wrong = given.flatMap(([, detail, rest = ""]) => {
    const key = `detail.${detail}`;
    if (!isKey(key)) return key;
    // Facts that are passed in a variable cannot be read here.
    if (/^, (\w+\)|\.\.\.)/.test(rest)) return [];
    const lacking = placeholdersOf(en[key]).filter((fact) => !new RegExp(`\\b${fact}\\b`).test(rest));
    return lacking.map((fact) => `${key} without ${fact}`);
  });
  assert.deepEqual(wrong, []);
});

test("every kind of thing that a refusal names has a translation", () => {
  const named = findInSources(/(?:notFound\(|refuse\("[\w-]+", \{\s*kind: )"([^"]+)"/g);
  const keys = new Set(named.map(([, kind = ""]) => `thing.${kind.replaceAll(" ", "-")}`));
  assert.deepEqual(
    [...keys].filter((key) => !isKey(key)),
    [],
  );
});

test("our IPP status names and numbers match another implementation's", () => {
  const theirs = createRequire(import.meta.url)("ipp").statusCodes as Record<string, number>;
  const compared = Object.entries(ippStatuses).filter(([name]) => theirs[name] !== undefined);
  assert.ok(compared.length >= 15, "the other implementation knows most of them");
  for (const [name, number] of compared) assert.equal(theirs[name], number, name);
});

test("an error with an HTTP 4xx status is a client error in IPP too, and a system failure is a server error in both", () => {
  for (const code of codes) {
    assert.ok(refusalIppStatus(code) >= 0x0400 && refusalIppStatus(code) <= 0x050c, code);
    assert.ok(refusalHttpStatus(code) >= 400 && refusalHttpStatus(code) < 600, code);
    if (refusalHttpStatus(code) < 500)
      assert.ok(refusalIppStatus(code) < 0x0500, `${code} is the client's over HTTP`);
  }
  for (const code of Object.keys(faults) as (keyof typeof faults)[]) {
    assert.ok(faultHttpStatus(code) >= 500, code);
    assert.ok(faultIppStatus(code) >= 0x0500, code);
  }
});

test("a missing right is not worded like advice to print in black", () => {
  const tell = (right: string): string =>
    refusalSentence("en", refuse("right-missing", { function: right, name: "Staff copier" }), "EUR");
  assert.equal(tell("print"), "This account isn't allowed to print on “Staff copier”.");
  assert.equal(tell("print-color"), "This account lacks the right “Print in colour” on “Staff copier”.");
});

test("a name that is taken is said without an article that depends on the kind", () => {
  const describe = (kind: "activity" | "api-key" | "group") =>
    refusalSentence("en", refuse("already-exists", { kind, name: "Club" }), "EUR");
  assert.equal(describe("activity"), "That name is taken by the activity “Club”.");
  assert.equal(describe("api-key"), "That name is taken by the API key “Club”.");
  assert.equal(describe("group"), "That name is taken by the group “Club”.");
});
