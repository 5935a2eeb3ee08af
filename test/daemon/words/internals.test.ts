// Tests that texts, refusals, stored reasons and actors reach a reader without the product's internals.

import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { actorOfKey, programNames } from "#domain/access/actor.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { explainFinding } from "#features/diagnosis/explanation.ts";
import { refusalProblem, refuseFields } from "#http/error-responses.ts";
import { nameActor } from "#words/actors.ts";
import { catalogueOf } from "#words/catalogues.ts";
import { settings as englishSettings } from "#words/en/settings.ts";
import type { FindingCode } from "#words/finding-codes.ts";
import { settings as frenchSettings } from "#words/fr/settings.ts";
import { allLanguages } from "#words/index.ts";
import { describeStoredReason } from "#words/stored-reason.ts";
import { findInternals, listWordings } from "./stray-words.ts";

const technical = [
  // Only the command line, a program or the machine's own screen gets these.
  /^(cli|stick|print-server)\.|^door\.(not-authenticated|no-such-route)$/,
  /^(detail\.(new-price|job|backup-foreign)|fault\.not-running|discovery\.moved\.command)$/,
  // A title of Settings › Advanced.
  /^settings\.group\.system$/,
  // The steps on a Linux computer.
  /^trust\.linux\.steps$/,
];

test("no text in any language has a setting's key, a route, a command, or English inside French", () => {
  const faults = allLanguages.flatMap((language) =>
    Object.entries(catalogueOf(language))
      .filter(([key]) => !technical.some((pattern) => pattern.test(key)))
      .flatMap(([key, text]) => {
        const [, code] = /^doctor\.(.+)\.remedy$/.exec(key) ?? [];
        return listWordings(text)
          .map((wording) =>
            code ? explainFinding(language, { code: code as FindingCode, remedy: wording }) : wording,
          )
          .flatMap((shown) => findInternals(shown, language).map((found) => `${language} ${key}: ${found}`));
      }),
  );
  assert.deepEqual(faults, []);
});

test("no setting's label or hint has another setting's key, a route or a command", () => {
  const faults = Object.entries({ fr: frenchSettings, en: englishSettings }).flatMap(([language, settings]) =>
    Object.entries(settings)
      // The settings of etcd stand under Advanced.
      .filter(([name]) => !name.startsWith("cluster."))
      .flatMap(([, texts]) => listWordings(texts))
      .filter((text) => findInternals(text, language).length > 0),
  );
  assert.deepEqual(faults, []);
});

test("the search for internals finds each kind", () => {
  for (const text of [
    "Réglez listen.ldaps.",
    "timedatectl set-ntp",
    "POST /jobs",
    "visit-12053449",
    "hall/simulated-coins",
    "par api",
    "Motif : import undone",
  ])
    assert.equal(findInternals(text, "fr").length, 1, text);
  assert.deepEqual(findInternals("Quoin a une clé d'API.", "fr"), []);
});

test("every reason that the daemon writes in English is read in French", () => {
  const written =
    /(?:\breason(?::| =)|Reason =) "(\w+ [\w ]+)"|(?:closeUser\(|name: "(?:cancel-job|remove-box)").*[,:] "([\w -]+)"/g;
  const reasons = globSync(
    join(import.meta.dirname, "../../../daemon/{boxes,domain,features,offline,printing,state}/**/*.ts"),
  )
    .flatMap((file) => [...readFileSync(file, "utf8").matchAll(written)])
    .map(([, phrase, word = ""]) => phrase ?? word);
  assert.ok(reasons.length > 15, "the code is read");
  assert.deepEqual(
    [...reasons, "replaced by north"].filter((reason) => describeStoredReason("fr", reason) === reason),
    [],
  );
  assert.equal(describeStoredReason("fr", "left his card"), "left his card");
});

test("programs, keys and boxes are named in words, and a person by name", () => {
  for (const by of programNames) assert.match(nameActor("fr", { by }), /^[LU]\S+ /);
  assert.equal(nameActor("en", { by: actorOfKey("lists") }, "within"), "the key “lists”");
  assert.equal(nameActor("en", { by: "01a2c51b-c710-73f8-ab03-2f5452198d2e" }), "The box");
  assert.equal(nameActor("en", { by: "ada", byName: "Ada King" }, "within"), "Ada King");
});

test("a page names an invalid field by its label, and a program by its path", () => {
  const problemOf = (refusal: Refusal) => refusalProblem("en", refusal, { currency: "EUR", zone: "UTC" });
  const nested = problemOf(badInput("rules.0.printers.2", "whole-number"));
  assert.equal(nested.detail, "“rules.0.printers.2” isn't valid: a whole number.");
  assert.equal(nested.sentence, "Printers: Type a whole number.");
  assert.match(problemOf(badInput("mailBytes", "missing")).sentence ?? "", /^Largest scan by e-mail/);
  const unlabelled = problemOf(badInput("ldap.groupBase", "too-long", { n: 9 }));
  assert.deepEqual(
    [unlabelled.with?.field, unlabelled.sentence, unlabelled.fieldDetail],
    ["ldap.groupBase", "Type 9 characters at most.", "9 characters at most"],
  );
  assert.match(problemOf(badInput("request", "Body is too large")).sentence ?? "", /^This can't be used/);
  const setting = refuseFields([{ field: "terminals", detail: "Rename one." }], "Devices");
  assert.equal(problemOf(setting).detail, "“Devices” isn't valid: Rename one.");
});

test("a field that nobody has labelled never reaches a page by its name, in any language", () => {
  for (const language of allLanguages)
    for (const field of ["zyxWvu", "rules.0.zyxWvu", "zyxWvu.2"])
      for (const refusal of [badInput(field, "missing"), badInput(field, "")]) {
        const { detail, sentence = detail } = refusalProblem(language, refusal, {
          currency: "EUR",
          zone: "UTC",
        });
        assert.match(detail, /zyxWvu/);
        assert.doesNotMatch(sentence, /zyx|\{/i);
      }
});
