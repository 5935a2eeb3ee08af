// Builds problem documents (RFC 9457) from refusals, faults and bugs. `code` is for programs, and `detail`
// for people.

import type { z } from "zod";
import { defined } from "#domain/defined.ts";
import type { FaultCode, RetryHint } from "#domain/fault-code.ts";
import { namePattern } from "#domain/ids.ts";
import { type AnyFacts, badInput, isRefusedAs, type Refusal, refuse } from "#domain/refusal.ts";
import { isDiskFull, isFault } from "#runtime/faults.ts";
import type { Key } from "#words/en.ts";
import { toUpperStart } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { adviseOnInput } from "#words/problems/advice.ts";
import { faultHttpStatus, faultSentence } from "#words/problems/faults.ts";
import { describeInvalidValue, refusalSentence } from "#words/problems/refusal-sentence.ts";
import { refusalHttpStatus } from "#words/problems/refusals.ts";
import { fill, isKey } from "#words/say.ts";
import { adviseOnFormat } from "./schemas/format-advice.ts";
import { toObstaclesField } from "./schemas/obstacle-views.ts";
import type { ObstacleView } from "./schemas/obstacles.ts";
import { unroundedNumber } from "./schemas/shapes.ts";

export interface Problem {
  readonly type: string;
  readonly title: string;
  readonly status: number;
  readonly detail: string;
  /** What a page shows, if `detail` names a field or an actor as only the API does. */
  readonly sentence?: string;
  /** What is wrong with the field `with.field`, for a form that names the field itself. */
  readonly fieldDetail?: string;
  /** What to type into that field instead, as a sentence that a form shows under it. */
  readonly advice?: string;
  /**
   * The machine-readable error code: the name of the refusal or fault, or `not-authenticated`,
   * `not-authorized` or `no-such-route`.
   */
  readonly code: string;
  readonly kind: "refusal" | "fault";
  /** For a technical failure (`kind` is "fault"), whether and when retrying the request can help. */
  readonly retry?: RetryHint;
  readonly with?: AnyFacts;
  /** Every invalid field of the request, each with its message. */
  readonly errors?: readonly { readonly field: string; readonly detail: string }[];
  /** For a refused release, everything that keeps the job from printing. */
  readonly obstacles?: readonly ObstacleView[];
}

/** The refusal of a release, with all that stands in its way. */
export type WholeRefusal = Refusal & { readonly obstacles?: readonly Refusal[] };

export const problemType = "application/problem+json";

/** The currency and time zone with which messages are formatted. */
export interface Site {
  readonly currency: string;
  readonly zone: string;
}

/** A refusal that lists several invalid fields, each with its message. */
export type FieldsRefusal = Refusal<"bad-input"> & { readonly errors: NonNullable<Problem["errors"]> };

/** Builds a `bad-input` refusal for several fields. The first field, which people know as `label`, supplies the main message. */
export const refuseFields = (errors: FieldsRefusal["errors"], label?: string): FieldsRefusal => ({
  ...badInput(errors[0]?.field ?? "", errors[0]?.detail ?? "", defined({ label })),
  errors,
});

/**
 * Says what to type instead, without the API's name of the field, such as `rules.0.when.size`, and without the English
 * of the HTTP server. `sentence` is for a page that cannot tell which of its fields is meant, and so adds a label.
 */
function rephraseBadInput(
  language: Language,
  refusal: Refusal,
  currency: string,
  formatAdvice?: string,
): Pick<Problem, "sentence" | "fieldDetail" | "advice"> {
  if (!isRefusedAs(refusal, "bad-input")) return {};
  const { field, detail, label = labelField(language, field ?? "") } = refusal.with ?? {};
  if (!field || field === "request") return { sentence: say(language, "mistake.other") };
  const advice = formatAdvice ?? adviseOnInput(language, refusal, currency);
  // The detail `choice` comes with the title that an administrator gave to a job's field.
  const title = detail === "choice" ? field : label;
  return {
    sentence: title ? say(language, "mistake.named", { label: toUpperStart(title), advice }) : advice,
    advice,
    ...defined({ fieldDetail: describeInvalidValue(language, refusal, currency) }),
  };
}

function labelField(language: Language, field: string): string | undefined {
  const name = field.split(".").findLast((part) => !/^\d+$/.test(part)) ?? "";
  const dashed = name.replace(/(?<=[a-z])(?=[A-Z])/g, "-").toLowerCase();
  const key = [`field.${field}`, `field.${name}`, `audit.field.${name}`, `audit.label.${dashed}`].find(isKey);
  return key && fill(language, key, {});
}

/**
 * Builds the HTTP error body (application/problem+json) for a refused request, with its status and a message
 * in the reader's language.
 */
export const refusalProblem = (language: Language, refusal: Refusal, { currency, zone }: Site): Problem => ({
  type: `urn:quoin:refusal:${refusal.refused}`,
  title: refusal.refused,
  status: refusalHttpStatus(refusal.refused),
  detail: refusalSentence(language, refusal, currency, zone),
  ...rephraseBadInput(language, refusal, currency),
  code: refusal.refused,
  kind: "refusal",
  ...(refusal.with ? { with: refusal.with } : {}),
  ...("errors" in refusal ? { errors: (refusal as FieldsRefusal).errors } : {}),
  ...toObstaclesField({ currency, zone }, (refusal as WholeRefusal).obstacles, language),
});

/**
 * Builds the problem document for a thrown error. Anything but a Fault is a bug: the log gets the details,
 * and the caller only a general message.
 */
export function faultProblem(language: Language, error: unknown): Problem {
  const code = faultCodeOf(error);
  return {
    type: `urn:quoin:fault:${code}`,
    title: code,
    status: faultHttpStatus(code),
    detail: faultSentence(language, code),
    code,
    kind: "fault",
    retry: isFault(error) ? error.retry : code === "store-unavailable" ? "later" : "never",
  };
}

function faultCodeOf(error: unknown): FaultCode {
  if (isFault(error)) return error.code;
  if (isDiskFull(error)) return "disk-full";
  // The store throws this at a request that is still being served when the box stops or restarts.
  return error instanceof Error && error.name === "Unavailable" ? "store-unavailable" : "bug";
}

/**
 * Builds the HTTP error body (application/problem+json) for input that does not fit its schema, with a
 * message for each invalid field.
 */
export function invalidProblem(language: Language, error: z.ZodError, site: Site): Problem {
  const [first = refuse("bad-input"), ...others] = error.issues.map(issueToRefusal);
  const errors = [first, ...others].map((refusal) => ({
    field: refusal.with?.field ?? "request",
    detail: fill(language, `detail.${refusal.with?.detail ?? "other"}` as Key, refusal.with ?? {}),
  }));
  const formatAdvice = error.issues[0] && adviseOnFormat(language, error.issues[0]);
  return {
    ...refusalProblem(language, first, site),
    ...rephraseBadInput(language, first, site.currency, formatAdvice),
    errors,
  };
}

/** Converts a zod issue to a `bad-input` refusal, in the same form as the domain's own refusals. */
function issueToRefusal(issue: z.core.$ZodIssue): Refusal<"bad-input"> {
  const path = [...issue.path, ...(issue.code === "unrecognized_keys" ? issue.keys.slice(0, 1) : [])];
  return refuse("bad-input", { field: path.join(".") || "request", ...describeIssue(issue) });
}

function describeIssue(issue: z.core.$ZodIssue): { detail: string; n?: number; options?: string } {
  switch (issue.code) {
    case "too_small":
      return { detail: boundDetails[issue.origin]?.[0] ?? "too-small", n: Number(issue.minimum) };
    case "too_big":
      return { detail: boundDetails[issue.origin]?.[1] ?? "too-big", n: Number(issue.maximum) };
    case "invalid_type":
      if (issue.input === undefined) return { detail: "missing" };
      return { detail: issue.expected === "int" || issue.expected === "number" ? "whole-number" : "other" };
    case "invalid_format":
      if (issue.format === "email") return { detail: "email" };
      if (issue.pattern === String(namePattern)) return { detail: "name" };
      if (issue.pattern === String(unroundedNumber)) return { detail: "rounded-number" };
      return { detail: detailByField[fieldPathOf(issue)] ?? "characters" };
    case "invalid_value":
      return { detail: "options", options: issue.values.map(String).join(", ") };
    case "unrecognized_keys":
      return { detail: "unknown" };
    default:
      return { detail: detailByField[fieldPathOf(issue)] ?? "other" };
  }
}

/** Returns an issue's field path without array indexes, so that all entries of a list count as one field. */
const fieldPathOf = ({ path }: z.core.$ZodIssue): string =>
  path.filter((part) => typeof part === "string").join(".");

/** Fields with a specific error message, which explains the expected format better than the generic one. */
const detailByField: Readonly<Record<string, string>> = {
  job: "job",
  code: "digits",
  pin: "digits",
  keys: "keys",
  trustedComputers: "network",
};

const boundDetails: Readonly<Record<string, readonly [least: string, most: string]>> = {
  string: ["too-short", "too-long"],
  array: ["too-few", "too-many"],
};

/** The HTTP status of each refusal that the server gives before a handler runs. */
export const accessProblemStatus = {
  "not-authenticated": 401,
  "not-authorized": 403,
  "not-allowed": 403,
  "not-a-person": 403,
  "stale-page": 403,
  "foreign-origin": 403,
  "unknown-host": 403,
  "wrong-network": 403,
  "tls-required": 403,
  "unnamed-proxy": 403,
  "second-factor-required": 403,
  "no-such-route": 404,
  "too-many-requests": 429,
  "too-many-tries": 429,
} as const;
export type AccessProblemCode = keyof typeof accessProblemStatus;

/** Builds the problem document for a request that is refused before any handler runs. */
export const accessProblem = (language: Language, code: AccessProblemCode): Problem => ({
  type: `urn:quoin:door:${code}`,
  title: code,
  status: accessProblemStatus[code],
  detail: say(language, `door.${code}`),
  code,
  kind: "refusal",
});
