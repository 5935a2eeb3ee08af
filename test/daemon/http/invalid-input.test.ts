// Violates every rule of every route's schema, and reads what a form would show for it.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { z } from "zod";
import { contract } from "#contract.ts";
import { badInput } from "#domain/refusal.ts";
import { invalidProblem, refusalProblem } from "#http/error-responses.ts";
import type { Route } from "#http/route.ts";
import { en } from "#words/en.ts";
import { languages } from "#words/languages.ts";
import { validatorPhrases } from "./validator-phrases.ts";

const site = { currency: "EUR", zone: "UTC" };
const wrongValues = [
  undefined,
  "",
  "é ,=:%/@",
  "a".repeat(5000),
  -1e14,
  1e14,
  0.5,
  [],
  Array(201).fill(1),
  {},
];

interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
}

/** Builds a value that has `wrong` in each field at the given depth. */
function fillIn({ properties, items, anyOf = [] }: Schema, wrong: unknown, depth: number): unknown {
  if (depth === 0) return wrong;
  if (items) return [fillIn(items, wrong, depth - 1)];
  if (anyOf[0]) return fillIn(anyOf[0], wrong, depth);
  if (!properties) return wrong;
  return Object.fromEntries(
    Object.entries(properties).map(([name, field]) => [name, fillIn(field, wrong, depth - 1)]),
  );
}

/** One issue for each field's name and kind of violation. */
function listViolations(): z.core.$ZodIssue[] {
  const issues = new Map<string, z.core.$ZodIssue>();
  for (const { params, body } of Object.values<Route>(contract))
    for (const part of [params, body]) {
      const schema = part?.toJSONSchema({ io: "input", unrepresentable: "any" }) as Schema | undefined;
      for (const depth of schema ? [1, 2, 3] : [])
        for (const wrong of wrongValues)
          for (const issue of part?.safeParse(fillIn(schema ?? {}, wrong, depth), { reportInput: true }).error
            ?.issues ?? [])
            issues.set(`${issue.path.findLast((name) => typeof name === "string")} ${issue.message}`, issue);
    }
  return [...issues.values()].filter(({ path }) => path.length > 0);
}

const adviseOn = (issue: z.core.$ZodIssue, language: "en" | "fr"): string =>
  invalidProblem(language, { issues: [issue] } as z.ZodError, site).advice ?? "";

const isSentence = (advice: string): boolean =>
  /^[\p{Lu}\d“«{/]\S* \S/u.test(advice.replace(/\s/g, " ")) && !validatorPhrases.test(advice);

test("every violation of a route's schema has a sentence that says what to type", () => {
  const violations = listViolations();
  assert.ok(violations.length > 1000, `only ${violations.length} violations`);
  const faults = violations.flatMap((issue) =>
    languages.flatMap((language) => {
      const advice = adviseOn(issue, language);
      // A text of the right type that breaks a rule of its own gets more than the general sentence.
      const isVague = /^(too_|invalid_format)/.test(issue.code) && advice === en["mistake.other"];
      return isSentence(advice) && !isVague && !advice.includes("{")
        ? []
        : [`${issue.path.join(".")}: ${advice}`];
    }),
  );
  assert.deepEqual(faults, []);
});

test("a wrong format is answered with an example, or with the characters to leave out", () => {
  const advise = (route: keyof typeof contract, part: "body" | "params", input: object) => {
    const { error } = (contract[route] as Route)[part]?.safeParse(input, { reportInput: true }) ?? {};
    return error && invalidProblem("en", error, site).advice;
  };
  assert.equal(
    advise("PATCH /api/v1/me", "body", { email: "a b" }),
    "Type an e-mail address, like name@example.org",
  );
  assert.equal(
    advise("PUT /api/v1/groups/{name}", "params", { name: "a,b=c" }),
    "Type it without these characters: , =",
  );
});

test("a script still reads the field's name, while a page reads what to type", () => {
  const { detail, advice, with: facts } = refusalProblem("en", badInput("pages", "too-big", { n: 6 }), site);
  assert.deepEqual(
    [facts?.field, detail, advice],
    ["pages", "“pages” isn't valid: 6 or less.", "The last page is 6. Type pages up to 6."],
  );
});
