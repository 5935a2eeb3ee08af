// Writes the box's own settings file: an ordinary settings file plus metadata on who last changed each
// setting. Each edit states the revision of the file that it was based on. The edit is refused only if a
// setting that it touches has changed since that revision.
import { type Document, stringify } from "yaml";
import { z } from "zod";
import { parseYamlInSteps } from "./limited-yaml.ts";
import { configVersion } from "./schema.ts";
import { settings } from "./settings.ts";
import { finishSteps, type Steps } from "./steps.ts";

/**
 * Top-level keys of the box's own settings file that are not settings: the file's revision, and who last
 * changed each setting.
 */
export const ownMetadataKeys = ["revision", "changed"] as const;

export interface Change {
  readonly revision: number;
  /** ms since 1970. */
  readonly at: number;
  readonly by: string;
  /** The id of the person whose login is `by`. */
  readonly byUser?: string;
  /** The change was made in this file only, and has yet to be sent to the replicated state. */
  readonly unsent?: true;
  /** The checksum of the value that the box received, by which it recognises a later edit by hand. */
  readonly checksum?: number;
}

export interface OwnSettings {
  /** The settings file's revision, which grows by one with every change. */
  readonly revision: number;
  /** The last change of each setting, including settings that were reset to their default. */
  readonly changed: Readonly<Record<string, Change>>;
  /** Values by the name of the setting, as they were written. */
  readonly values: Readonly<Record<string, unknown>>;
}

export const noOwnSettings: OwnSettings = { revision: 0, changed: {}, values: {} };

const changeHistorySchema = z.object({
  revision: z.int().min(0),
  changed: z.record(
    z.string(),
    z.object({
      revision: z.int(),
      at: z.int(),
      by: z.string(),
      byUser: z.string().exactOptional(),
      unsent: z.literal(true).exactOptional(),
      checksum: z.int().exactOptional(),
    } satisfies Record<keyof Change, z.ZodType>),
  ),
});

/**
 * Reads the change history from the file's metadata. If a manual edit has broken it, the history is empty and
 * the settings still load.
 */
export function readChangeHistory(
  notes: Readonly<Record<string, unknown>>,
): Pick<OwnSettings, "revision" | "changed"> {
  const parsed = changeHistorySchema.safeParse({ changed: {}, ...notes });
  return parsed.success ? parsed.data : { revision: 0, changed: {} };
}

const fileHeader = `# Written by the box: its local settings, and its copy of those that the boxes share.
# Change them in the console or with quoin settings; a file given with --config wins over them.
`;

/**
 * Writes the box's own settings as YAML, in the order of the schema, with their revision and who changed
 * them.
 */
export function formatOwnSettings({ revision, changed, values }: OwnSettings): string {
  const file: Record<string, unknown> = { version: configVersion };
  for (const { name, path } of settings) {
    if (values[name] === undefined) continue;
    const section = path.slice(0, -1).reduce<Record<string, unknown>>((inner, step) => {
      inner[step] ??= {};
      return inner[step] as Record<string, unknown>;
    }, file);
    section[path.at(-1) ?? ""] = values[name];
  }
  // After a rollback, a retired setting's change without its value would look like a reset by hand.
  const known = Object.entries(changed).filter(([name]) => settings.some((each) => each.name === name));
  return fileHeader + stringify({ ...file, revision, changed: Object.fromEntries(known) });
}

/**
 * Converts text typed into a form to the setting's type. Text that cannot be converted is returned unchanged,
 * for the schema to reject.
 */
export const parseTypedValue = (name: string, typed: string): unknown =>
  finishSteps(parseTypedValueInSteps(name, typed));

export function* parseTypedValueInSteps(name: string, typed: string): Steps<unknown> {
  const setting = settings.find((each) => each.name === name);
  const text = typed.trim();
  switch (setting?.entry.kind) {
    case "yes":
      return text === "true" ? true : text === "false" ? false : text;
    case "whole":
    case "size":
    case "duration":
      return /^-?\d{1,15}(\.\d+)?$/.test(text) ? Number(text) : text;
    case "list": {
      // Accept names separated by commas or semicolons; parse anything else as YAML.
      if (/^[\w.@\\-]+(\s*[,;]\s*[\w.@\\-]+)*$/.test(text))
        return text.split(/[,;]/).map((each) => each.trim());
      const document = yield* parseYamlInSteps(text);
      return document.errors.length > 0 || document.warnings.length > 0 ? text : toPlainValue(document);
    }
    default:
      return text;
  }
}

function toPlainValue(document: Document): unknown {
  try {
    return document.toJS({ maxAliasCount: 0 });
  } catch {
    return document.toString();
  }
}
