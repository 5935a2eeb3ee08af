// Loads layered settings files: parses the YAML with line numbers, migrates it to the current version,
// validates it against the schema and cross-checks it. An unknown name is an error; an empty section has its
// defaults.
import { type Document, isMap, isNode, isPair, isScalar, LineCounter, type Pair } from "yaml";
import { crossCheckSettings } from "./cross-checks.ts";
import {
  buildProblem,
  type ConfigProblem,
  type SettingsSource,
  toConfigProblems,
  valueAt,
} from "./error-messages.ts";
import { expandYaml, maxYamlLength, parseYamlInSteps } from "./limited-yaml.ts";
import { migrate } from "./migrations.ts";
import { type Config, configSchema, configVersion } from "./schema.ts";
import { finishSteps, type Steps } from "./steps.ts";
import { fieldsOf, formatSettingPath, type Path, schemaAt } from "./walk.ts";

/** The version assumed for a file that states none. */
const firstVersion = 1;

export interface SettingsFile {
  readonly text: string;
  readonly name: string;
  /** Top-level YAML keys that are not settings, but metadata stored by the code that writes the file. */
  readonly notes?: readonly string[];
}

/** A setting's value, with the file and the line that it comes from. */
export interface SettingOrigin {
  /** Value as it is in the file. */
  readonly value: unknown;
  readonly file: string;
  /** Line number, from 1. */
  readonly line: number;
}

export interface LayeredConfig {
  readonly config: Config;
  /** The settings that some file sets, by name; a later file wins. */
  readonly written: ReadonlyMap<string, SettingOrigin>;
  /** The settings that each file sets, by name, with one map per file. */
  readonly each: readonly ReadonlyMap<string, SettingOrigin>[];
  /** The files' metadata (`SettingsFile.notes`), by name. */
  readonly notes: Readonly<Record<string, unknown>>;
}

/** Loads one settings file with defaults filled in, or returns all of its problems. */
export function loadConfig(text: string, fileName: string): Config | readonly ConfigProblem[] {
  const loaded = loadLayers([{ text, name: fileName }]);
  return "config" in loaded ? loaded.config : loaded;
}

/** A file that a caller passes again is not parsed again. */
const parsedFiles = new WeakMap<SettingsFile, ParsedFile | readonly ConfigProblem[]>();

/** Loads settings files in layers: a setting in a later file wins. A list counts as one setting. */
export const loadLayers = (files: readonly SettingsFile[]): LayeredConfig | readonly ConfigProblem[] =>
  finishSteps(loadLayersInSteps(files));

export function* loadLayersInSteps(
  files: readonly SettingsFile[],
): Steps<LayeredConfig | readonly ConfigProblem[]> {
  const each: Map<string, SettingOrigin>[] = [];
  const places = new Map<string, SettingsSource>();
  const notes: Record<string, unknown> = {};
  const problems: ConfigProblem[] = [];
  let last: SettingsSource = { file: files.at(-1)?.name ?? "", lineOf: () => 1 };
  for (const file of files) {
    const parsedFile = parsedFiles.get(file) ?? (yield* parseSettingsFile(file));
    parsedFiles.set(file, parsedFile);
    if (!("given" in parsedFile)) {
      problems.push(...parsedFile);
      continue;
    }
    const { given, place, noted } = parsedFile;
    Object.assign(notes, noted);
    last = place;
    const written = new Map<string, SettingOrigin>();
    each.push(written);
    for (const path of settingPaths) {
      const value = valueAt(given, path);
      if (value === undefined) continue;
      const name = formatSettingPath(path);
      written.set(name, { value, file: file.name, line: place.lineOf(path) });
      places.set(name, place);
    }
  }
  if (problems.length > 0) return problems;
  yield;
  const written = new Map(each.flatMap((item) => [...item]));
  const config = configSchema.parse(mergeSettings(written));
  const placeOf = (path: Path): SettingsSource =>
    places.get(formatSettingPath(settingPaths.find((item) => isBelow(path, item)) ?? [])) ?? last;
  const contradictions = sortByLine(crossCheckSettings(config, placeOf));
  return contradictions.length > 0 ? contradictions : { config, written, each, notes };
}

/** The settings of a box that has no settings file: all defaults. */
export const defaultConfig: Config = configSchema.parse({});

/** The paths of all settings. Sections are expanded; a list counts as one setting. */
const settingPaths: readonly Path[] = pathsOf([]);

function pathsOf(path: Path): Path[] {
  const fields = fieldsOf(schemaAt(path) ?? configSchema);
  return fields === undefined ? [path] : Object.keys(fields).flatMap((step) => pathsOf([...path, step]));
}

const isBelow = (path: Path, above: Path): boolean => above.every((step, index) => path[index] === step);

function mergeSettings(written: ReadonlyMap<string, SettingOrigin>): Record<string, unknown> {
  const all: Record<string, unknown> = {};
  for (const path of settingPaths) {
    const found = written.get(formatSettingPath(path));
    if (found === undefined) continue;
    const section = path.slice(0, -1).reduce<Record<string, unknown>>((inner, step) => {
      inner[step] ??= {};
      return inner[step] as Record<string, unknown>;
    }, all);
    section[path.at(-1) ?? ""] = found.value;
  }
  return all;
}

interface ParsedFile {
  readonly given: unknown;
  readonly place: SettingsSource;
  readonly noted: Readonly<Record<string, unknown>>;
}

/**
 * Replaces non-breaking spaces with ordinary ones, because text pasted from a word processor or web page can
 * have them around setting names. Also converts old Mac line endings (CR) to LF.
 */
const normalizeWhitespace = (text: string): string =>
  text
    .replaceAll(/\r(?!\n)/g, "\n")
    .replaceAll(/^[ \u00a0\u202f]+/gm, (indent) => " ".repeat(indent.length))
    .replaceAll(/^([ -]*[A-Za-z]+:)[\u00a0\u202f]/gm, "$1 ");

/** Parses and validates one file; returns its content, or all of its problems. */
function* parseSettingsFile({
  text,
  name,
  notes = [],
}: SettingsFile): Steps<ParsedFile | readonly ConfigProblem[]> {
  const lines = new LineCounter();
  const wholeFile: SettingsSource = { file: name, lineOf: () => 1 };
  if (text.length > maxYamlLength)
    return [
      buildProblem(
        wholeFile,
        [],
        `This file has ${text.length} characters.`,
        "A settings file is a few pages: is it the right file?",
      ),
    ];
  const document = yield* parseYamlInSteps(normalizeWhitespace(text), lines);
  const faults = [...document.errors, ...document.warnings];
  if (faults.length > 0) {
    return faults.map(({ message, pos }) =>
      buildProblem(
        { file: name, lineOf: () => lines.linePos(pos[0]).line },
        [],
        `This is not YAML as Quoin reads it: ${firstLine(message)}.`,
        "Mend this line; two spaces indent, a text with : or # stands in quotes.",
      ),
    );
  }
  const place: SettingsSource = {
    file: name,
    lineOf: (path) => lines.linePos(offsetOf(document, path)).line,
  };
  const version =
    document.contents !== null && isMap(document.contents) ? document.get("version") : undefined;
  if (typeof version === "number" && version > configVersion) {
    return [
      buildProblem(
        place,
        ["version"],
        `This file has version ${version}; this box reads versions up to ${configVersion}.`,
        "Upgrade the box, or take the file that was made for it.",
      ),
    ];
  }
  migrate(document, typeof version === "number" ? version : firstVersion);
  yield;
  return validateDocument(document, place, notes);
}

function validateDocument(
  document: Document,
  place: SettingsSource,
  notes: readonly string[],
): ParsedFile | readonly ConfigProblem[] {
  const expanded = expandYaml(document);
  if (!expanded) {
    return [
      buildProblem(
        place,
        [],
        "This file repeats itself through too many aliases (*name).",
        "Write the settings out.",
      ),
    ];
  }
  const content = expanded.values;
  const noted: Record<string, unknown> = {};
  if (isMap(document.contents)) {
    const all = content as Record<string, unknown>;
    for (const note of notes) {
      noted[note] = all[note];
      delete all[note];
    }
  }
  const parsed = configSchema.safeParse(content);
  return parsed.success
    ? { given: content, place, noted }
    : sortByLine(toConfigProblems(parsed.error, content, place));
}

const sortByLine = (problems: ConfigProblem[]): ConfigProblem[] => problems.sort((a, b) => a.line - b.line);

/**
 * Returns the position of a setting in the YAML text. If the setting is absent, returns the position of its
 * nearest enclosing section that is present.
 */
function offsetOf(document: Document, path: Path): number {
  for (let length = path.length; length > 0; length--) {
    const parent = length === 1 ? document.contents : document.getIn(path.slice(0, length - 1), true);
    const key = path[length - 1];
    const pair: Pair | undefined = isMap(parent)
      ? parent.items.find((item) => isPair(item) && isScalar(item.key) && item.key.value === key)
      : undefined;
    const node = pair?.key ?? document.getIn(path.slice(0, length), true);
    if (isNode(node) && node.range) return node.range[0];
  }
  return document.contents?.range?.[0] ?? 0;
}

const firstLine = (message: string): string => (message.split("\n")[0] ?? "").replace(/[.:\s]+$/, "");
