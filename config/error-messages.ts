// Describes problems of a settings file as sentences: file, line, what was found, what it must be, and what
// to write.
import type { z } from "zod";
import { fieldsOf, findDescription, formatSettingPath, type Path, schemaAt } from "./walk.ts";

export interface ConfigProblem {
  readonly file: string;
  /** Line number, from 1. */
  readonly line: number;
  /** The setting's name, such as "spool.holdHours"; empty if the problem concerns the whole file. */
  readonly setting: string;
  /** The complete message, in English. */
  readonly sentence: string;
  /** The problem as a code, for translation. If absent, only `sentence` describes it. */
  readonly why?: ProblemReason;
}

/**
 * The kind of problem found in the settings. The code `value` means that a value is invalid, and `unknown`
 * means that there is no setting of that name. The other codes are for problems that involve several
 * settings.
 */
export interface ProblemReason {
  readonly code:
    | "value"
    | "unknown"
    | "at-least"
    | "twice"
    | "simulated"
    | "snmp-password"
    | "oauth-plain"
    | "type-again"
    | "fixed"
    | "currency";
  readonly with?: Readonly<Record<string, string>>;
}

export interface SettingsSource {
  readonly file: string;
  /** The line of a setting, or of its nearest present parent. */
  readonly lineOf: (path: Path) => number;
}

/**
 * Describes a problem with one setting, in a sentence that names the file and line, what is wrong, and how to
 * fix it.
 */
export function buildProblem(
  { file, lineOf }: SettingsSource,
  path: Path,
  description: string,
  remedy: string,
  reason?: ProblemReason,
): ConfigProblem {
  const line = lineOf(path);
  return {
    file,
    line,
    setting: formatSettingPath(path),
    sentence: `${file}:${line}: ${description} ${remedy}`,
    ...(reason === undefined ? {} : { why: reason }),
  };
}

/** The most issues, and the most unknown keys in each, that are described. */
const maxIssues = 100;

/** Converts zod's issues to problems, one for each issue or unknown key. */
export function toConfigProblems(
  error: z.core.$ZodError,
  input: unknown,
  place: SettingsSource,
): ConfigProblem[] {
  return error.issues.slice(0, maxIssues).flatMap((issue) => {
    const path = issue.path.filter((step) => typeof step !== "symbol");
    if (issue.code === "unrecognized_keys")
      return issue.keys.slice(0, maxIssues).map((key) => unknownSettingProblem(place, path, key));
    return [wrongValueProblem(place, path, valueAt(input, path))];
  });
}

function unknownSettingProblem(place: SettingsSource, parent: Path, key: string): ConfigProblem {
  const path = [...parent, key];
  const schema = schemaAt(parent);
  const names = Object.keys((schema && fieldsOf(schema)) ?? {});
  const suggestion = findClosestName(key, names);
  const remedy =
    suggestion === undefined
      ? `Take it out, or write one of: ${names.join(", ")}.`
      : `Did you mean ${suggestion}?`;
  return buildProblem(
    place,
    path,
    `${parent.length === 0 ? "There" : `In ${formatSettingPath(parent)} there`} is no setting "${key}".`,
    remedy,
    {
      code: "unknown",
      with: { name: key },
    },
  );
}

function wrongValueProblem(place: SettingsSource, path: Path, found: unknown): ConfigProblem {
  const schema = schemaAt(path);
  const setting = schema && findDescription(schema);
  const last = path.at(-1) ?? "";
  const description =
    found === undefined
      ? `${formatSettingPath(path)} is missing`
      : `${formatSettingPath(path) || "This file"} is ${describeValue(found)}`;
  if (setting === undefined)
    return buildProblem(
      place,
      path,
      `${description}; it must hold settings by name.`,
      "See config/SETTINGS.md.",
    );
  const example = typeof last === "string" ? `${last}: ${setting.example}` : `- ${setting.example}`;
  return buildProblem(
    place,
    path,
    `${description}; it must be ${setting.mustBe}.`,
    `Write, for example, ${example}`,
    {
      code: "value",
    },
  );
}

/** Looks up a path in a parsed value; undefined where a step is missing. */
export function valueAt(value: unknown, path: Path): unknown {
  return path.reduce<unknown>(
    (inner, step) => (inner as Record<string | number, unknown> | null | undefined)?.[step],
    value,
  );
}

/** Longer values are truncated, so that they do not drown out the message. */
const maxValueLength = 60;

function describeValue(value: unknown): string {
  if (value === null) return "empty";
  if (Array.isArray(value)) return "a list";
  if (typeof value === "object") return "a group of settings";
  const text = JSON.stringify(value) ?? String(value);
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text;
}

/** The largest edit distance at which a name is still suggested; beyond it a guess would mislead. */
const maxDistance = (word: string): number => Math.max(1, Math.floor(word.length / 3));

function findClosestName(word: string, names: readonly string[]): string | undefined {
  const [best] = names
    .filter((name) => Math.abs(word.length - name.length) <= maxDistance(name))
    .map((name) => ({ name, distance: editDistance(word.toLowerCase(), name.toLowerCase()) }))
    .filter(({ distance, name }) => distance <= maxDistance(name))
    .sort((a, b) => a.distance - b.distance);
  return best?.name;
}

/** Levenshtein distance: how many letters must be inserted, deleted or changed. */
function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (const [i, letter] of [...a].entries()) {
    const next = [i + 1];
    for (const [j, other] of [...b].entries()) {
      next.push(
        Math.min((next[j] ?? 0) + 1, (row[j + 1] ?? 0) + 1, (row[j] ?? 0) + (letter === other ? 0 : 1)),
      );
    }
    row = next;
  }
  return row[b.length] ?? 0;
}
