// Reads settings files, one over the other: YAML with positions, brought to the newest form, judged by the schema and as a whole. An
// unknown name is an error; an empty section has its defaults.
import { type Document, isMap, isNode, isPair, isScalar, LineCounter, type Pair, parseDocument } from "yaml";
import { acrossSettings } from "./cross-checks.ts";
import { migrate } from "./migrations.ts";
import { type ConfigProblem, type SettingsSource, problem, problemsOf, valueAt } from "./problems.ts";
import { type Config, configSchema, configVersion } from "./schema.ts";
import { at, fieldsOf, type Path, pathText } from "./walk.ts";

/** A hundred terminals with all their devices are 40 kB. */
const mostCharacters = 1_000_000;
/** A file that names no version was written for this one. */
const firstVersion = 1;
/** Limit on aliases: with them a short YAML text can expand without end. */
const mostAliases = 100;

export interface SettingsFile {
  readonly text: string;
  readonly name: string;
  /** Names at its top that are none of the schema's: what its writer notes about itself. */
  readonly notes?: readonly string[];
}

/** Source of a value. */
export interface SettingOrigin {
  /** Value as it is in the file. */
  readonly value: unknown;
  readonly file: string;
  /** Line number, from 1. */
  readonly line: number;
}

export interface LayeredConfig {
  readonly config: Config;
  /** Values by the name of the setting, only of those in a file. */
  readonly written: ReadonlyMap<string, SettingOrigin>;
  /** Values of each file by itself. */
  readonly each: readonly ReadonlyMap<string, SettingOrigin>[];
  /** Notes of the files about themselves, by name. */
  readonly notes: Readonly<Record<string, unknown>>;
}

/** Loads the settings with every default in its place, or all problems of the file. */
export function loadConfig(text: string, fileName: string): Config | readonly ConfigProblem[] {
  const loaded = loadLayers([{ text, name: fileName }]);
  return "config" in loaded ? loaded.config : loaded;
}

/** Loads settings files, one over the other: a setting of a later file wins. A list is one setting. */
export function loadLayers(files: readonly SettingsFile[]): LayeredConfig | readonly ConfigProblem[] {
  const each: Map<string, SettingOrigin>[] = [];
  const places = new Map<string, SettingsSource>();
  const notes: Record<string, unknown> = {};
  const problems: ConfigProblem[] = [];
  let last: SettingsSource = { file: files.at(-1)?.name ?? "", lineOf: () => 1 };
  for (const file of files) {
    const read = readOne(file);
    if (!("given" in read)) {
      problems.push(...read);
      continue;
    }
    const { given, place, noted } = read;
    Object.assign(notes, noted);
    last = place;
    const written = new Map<string, SettingOrigin>();
    each.push(written);
    for (const path of settingPaths) {
      const value = valueAt(given, path);
      if (value === undefined) continue;
      const name = pathText(path);
      written.set(name, { value, file: file.name, line: place.lineOf(path) });
      places.set(name, place);
    }
  }
  if (problems.length > 0) return problems;
  const written = new Map(each.flatMap((one) => [...one]));
  const config = configSchema.parse(merged(written));
  const placeOf = (path: Path): SettingsSource =>
    places.get(pathText(settingPaths.find((one) => isBelow(path, one)) ?? [])) ?? last;
  const contradictions = inOrder(acrossSettings(config, placeOf));
  return contradictions.length > 0 ? contradictions : { config, written, each, notes };
}

/** The settings of a box without a file. */
export const defaults: Config = configSchema.parse({});

/** Sections are walked into, lists are one setting each. */
const settingPaths: readonly Path[] = pathsOf([]);

function pathsOf(path: Path): Path[] {
  const fields = fieldsOf(at(path) ?? configSchema);
  return fields === undefined ? [path] : Object.keys(fields).flatMap((step) => pathsOf([...path, step]));
}

const isBelow = (path: Path, above: Path): boolean => above.every((step, index) => path[index] === step);

function merged(written: ReadonlyMap<string, SettingOrigin>): Record<string, unknown> {
  const all: Record<string, unknown> = {};
  for (const path of settingPaths) {
    const found = written.get(pathText(path));
    if (found === undefined) continue;
    const section = path.slice(0, -1).reduce<Record<string, unknown>>((inner, step) => {
      inner[step] ??= {};
      return inner[step] as Record<string, unknown>;
    }, all);
    section[path.at(-1) ?? ""] = found.value;
  }
  return all;
}

interface GivenValue {
  readonly given: unknown;
  readonly place: SettingsSource;
  readonly noted: Readonly<Record<string, unknown>>;
}

/** Spaces that do not break, where word processors and web pages put them around names; and the line ends of old Macs. */
const typed = (text: string): string =>
  text
    .replaceAll(/\r(?!\n)/g, "\n")
    .replaceAll(/^[ \u00a0\u202f]+/gm, (indent) => " ".repeat(indent.length))
    .replaceAll(/^([ -]*[A-Za-z]+:)[\u00a0\u202f]/gm, "$1 ");

/** One file by itself: what it says, or every value that does not fit. */
function readOne({ text, name, notes = [] }: SettingsFile): GivenValue | readonly ConfigProblem[] {
  const lines = new LineCounter();
  const nowhere: SettingsSource = { file: name, lineOf: () => 1 };
  if (text.length > mostCharacters)
    return [
      problem(
        nowhere,
        [],
        `This file has ${text.length} characters.`,
        "A settings file is a few pages: is it the right file?",
      ),
    ];
  const document = parseDocument(typed(text), { lineCounter: lines, prettyErrors: false, logLevel: "error" });
  const faults = [...document.errors, ...document.warnings];
  if (faults.length > 0) {
    return faults.map(({ message, pos }) =>
      problem(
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
      problem(
        place,
        ["version"],
        `This file has version ${version}; this box reads versions up to ${configVersion}.`,
        "Upgrade the box, or take the file that was made for it.",
      ),
    ];
  }
  migrate(document, typeof version === "number" ? version : firstVersion);
  return judged(document, place, notes);
}

function judged(
  document: Document,
  place: SettingsSource,
  notes: readonly string[],
): GivenValue | readonly ConfigProblem[] {
  let given: unknown;
  try {
    given = document.toJS({ maxAliasCount: mostAliases });
  } catch {
    return [
      problem(
        place,
        [],
        "This file repeats itself through too many aliases (*name).",
        "Write the settings out.",
      ),
    ];
  }
  const noted: Record<string, unknown> = {};
  if (isMap(document.contents)) {
    const all = given as Record<string, unknown>;
    for (const note of notes) {
      noted[note] = all[note];
      delete all[note];
    }
  }
  const parsed = configSchema.safeParse(given);
  return parsed.success ? { given, place, noted } : inOrder(problemsOf(parsed.error, given, place));
}

const inOrder = (problems: ConfigProblem[]): ConfigProblem[] => problems.sort((a, b) => a.line - b.line);

/** Offset of a setting; where it is absent, that of its nearest present parent. */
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
