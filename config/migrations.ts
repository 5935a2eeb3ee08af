// Migrations of the settings file's format, described as data. A file in an older format is migrated in
// memory and never rewritten. Values are migrated one by one, so that error messages can still give line
// numbers in the original file. A file without a version counts as version 1.
import { type Document, isMap, isSeq } from "yaml";
import type { Path } from "./walk.ts";

/** A settings path in which `*` matches every item of a list. In `to`, `*` stands for the same item. */
type Pattern = readonly string[];

export type MigrationStep =
  { readonly move: Pattern; readonly to: Pattern } | { readonly drop: Pattern; readonly because: string };

export interface Migration {
  /** The file format version that this migration starts from. It upgrades a file to the next version. */
  readonly from: number;
  readonly steps: readonly MigrationStep[];
}

/** Only append to this list, so that files of any age stay readable. The first version is 1. */
export const migrations: readonly Migration[] = [];

/**
 * Settings that no longer exist, each with its step in CHANGELOG.md. A file that names one still loads, and the
 * line has no effect. The file's version stays, because the previous release must read it after a failed update.
 */
export const retiredSettings: readonly string[] = [
  "inspect.engine",
  "listen.plainIpp",
  "listen.plainPages",
  "mailToPrint.onlyEncrypted",
  "people.strictSenders",
  "scans.strictOwners",
];

/** Migrates a parsed settings file from version `from` to the newest, in place. */
export function migrate(document: Document, from: number, list: readonly Migration[] = migrations): void {
  for (const path of retiredSettings.map((name) => name.split(".")))
    if (document.hasIn(path)) document.deleteIn(path);
  for (const migration of [...list].sort((a, b) => a.from - b.from)) {
    if (migration.from < from) continue;
    for (const step of migration.steps) applyStep(document, step);
  }
  if (isMap(document.contents) && document.has("version"))
    document.set("version", Math.max(from, ...list.map((step) => step.from + 1)));
}

function applyStep(document: Document, step: MigrationStep): void {
  for (const path of findMatchingPaths(document, "move" in step ? step.move : step.drop)) {
    const node = document.getIn(path, true);
    document.deleteIn(path);
    if (!("move" in step)) continue;
    const indices = path.filter((part) => typeof part === "number");
    const to = step.to.map((part) => (part === "*" ? (indices.shift() ?? 0) : part));
    if (!document.hasIn(to)) document.setIn(to, node); // a value already written in the new form wins
  }
}

function findMatchingPaths(document: Document, pattern: Pattern, prefix: Path = []): Path[] {
  const [part, ...rest] = pattern;
  if (part === undefined) return document.hasIn(prefix) ? [prefix] : [];
  if (part !== "*") return findMatchingPaths(document, rest, [...prefix, part]);
  const list = document.getIn(prefix, true);
  return isSeq(list)
    ? list.items.flatMap((_, index) => findMatchingPaths(document, rest, [...prefix, index]))
    : [];
}
