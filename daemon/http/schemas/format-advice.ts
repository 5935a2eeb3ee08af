// Says what to type instead of a text that has the wrong format: by an example, or by the characters to leave out.
import type { z } from "zod";
import { type Language, say } from "#words/index.ts";

const examplesByFormat: Readonly<Record<string, string>> = {
  date: "2030-09-01",
  url: "https://www.example.org",
};

/** By the field's name. An example is given only where it fits the field's pattern. */
const examplesByField: Readonly<Record<string, string>> = {
  accounts: "706000",
  address: "ldaps://ldap.example.org",
  at: "02:00",
  attributes: "mail, uid",
  country: "FR",
  currency: "EUR",
  domain: "example.org",
  domains: "example.org",
  fingerprint: `${"5F:".repeat(31)}5F`,
  from: "08:00",
  month: "2030-09",
  otherDomains: "example.org",
  productId: "0c27",
  servers: "files.example.org",
  siren: "123456789",
  to: "18:00",
  vendorId: "0c27",
};

/** Returns undefined if the issue is not about a format, or if there is nothing better than the usual advice. */
export function adviseOnFormat(language: Language, issue: z.core.$ZodIssue): string | undefined {
  if (issue.code !== "invalid_format") return undefined;
  const like = (example: string): string => say(language, "mistake.like", { example });
  const usual = examplesByFormat[issue.format];
  if (usual !== undefined) return like(usual);
  const [, source, flags] = /^\/(.*)\/(\w*)$/.exec(issue.pattern ?? "") ?? [];
  if (issue.format !== "regex" || source === undefined) return undefined;
  const pattern = new RegExp(source, flags);
  const example = examplesByField[String(issue.path.findLast((part) => typeof part === "string"))];
  if (example !== undefined && pattern.test(example)) return like(example);
  if (!pattern.test("a")) return undefined;
  const strays = [...new Set(issue.input?.slice(0, maxInspected))].filter(
    (each) => !pattern.test(`a${each}`),
  );
  const visible = strays.filter((each) => !/[\s\p{C}]/u.test(each));
  if (visible.length > 0) return say(language, "mistake.without", { characters: visible.join(" ") });
  return strays.length > 0 ? say(language, "mistake.spaces") : undefined;
}

/** A request may hold a long text, and each of its characters costs a match. */
const maxInspected = 200;
