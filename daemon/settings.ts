// Settings of a running box: the file that it writes itself, under the file of --config, under the command line. The only place that changes
// settings; console, first run and certificates call `change`.
import { readFile, rename } from "node:fs/promises";
import { basename, join } from "node:path";
import {
  changesOf,
  type Config,
  type ConfigProblem,
  type LayeredConfig,
  type Listen,
  loadLayers,
  noOwnSettings,
  type OwnSettings,
  ownNotes,
  ownText,
  type Setting,
  settings,
  type SettingsFile,
  takenAtOnce,
  typedValue,
  writtenText,
} from "../config/index.ts";
import { defined } from "./domain/defined.ts";
import { type Refusal, refuse } from "./domain/refusal.ts";
import { Fault } from "./runtime/faults.ts";
import { replaceFile } from "./runtime/files.ts";
import { decodeText } from "./runtime/text.ts";

/** Name of the box's own settings file, in the data directory. */
export const ownName = "settings.yaml";
/** Name of the settings with which the box could not start. */
const refusedName = "settings.refused.yaml";

/** Settings that the command line may name. */
export type Flags = Readonly<Partial<Record<"http" | "https" | "ipp" | "ipps", Listen>>>;

export interface SettingsSources {
  readonly data: string;
  /** File of --config; never written. */
  readonly file?: string;
  readonly flags: Flags;
  /** Checks settings beyond their schema; `running`: those they would replace. */
  readonly judge: (config: Config, running?: Config) => readonly SettingProblem[];
  /** Reason why the box could not start with the last change. */
  readonly undone?: string;
}

export interface SettingProblem {
  readonly setting: string;
  readonly sentence: string;
  readonly why?: ConfigProblem["why"];
}

export type SettingSource = "default" | "box" | "file" | "flag" | "cluster";

export interface SettingState extends Setting {
  /** Value as a person wrote it; "" where it has none. A secret's is never given out. */
  readonly text: string;
  readonly source: SettingSource;
  /** Place where it is fixed: "quoin.yaml:12", "--http". */
  readonly where?: string;
  /** Changed, and not yet in effect. */
  readonly waits: boolean;
  readonly changed?: { readonly at: number; readonly by: string };
}

export interface SettingsChange {
  /** Setting → typed text; null: its default. */
  readonly values: Readonly<Record<string, string | null>>;
  /** The revision that was looked at; a setting changed since then is refused. Absent: any revision. */
  readonly since?: number;
  readonly by: string;
  /** ms since 1970. */
  readonly at: number;
}

export type SettingsRefusal = Refusal & { readonly misfits?: readonly SettingProblem[] };

/** Each with the file that says so. */
const misfitsOf = ({ config, written }: LayeredConfig, { judge }: SettingsSources): string[] =>
  judge(config).map(({ setting, sentence }) =>
    [written.get(setting)?.file, sentence].filter((part) => part !== undefined).join(": "),
  );

/** Reads the box's own settings file and that of --config. Throws Fault config-invalid with every problem and what to do. */
export async function readSettings(asked: SettingsSources): Promise<BoxSettings> {
  const own = await textOf(join(asked.data, ownName));
  const given = asked.file === undefined ? undefined : await textOf(asked.file);
  if (asked.file !== undefined && given === undefined) throw unreadable(asked.file, "there is no such file");
  const files = layers(asked, own, given);
  const loaded = loadLayers(files);
  const problems = "config" in loaded ? misfitsOf(loaded, asked) : loaded.map(({ sentence }) => sentence);
  if (problems.length > 0 || !("config" in loaded)) {
    const path = join(asked.data, ownName);
    const remedy =
      own === undefined
        ? []
        : [`The box wrote ${path} itself: mend it there, or move it away and the box has its defaults.`];
    throw new Fault(
      "config-invalid",
      [...problems, ...(problems.some((problem) => problem.includes(ownName)) ? remedy : [])].join("\n"),
      {
        retry: "never",
      },
    );
  }
  return new BoxSettings(asked, loaded, { ...defined({ own, given }) });
}

/** Restores the settings that the box ran with; those it could not start with stay beside them. false: they are the same. */
export async function undoSettings(data: string, before: string | undefined): Promise<boolean> {
  const file = join(data, ownName);
  const now = await textOf(file);
  if (now === before || now === undefined) return false;
  await rename(file, join(data, refusedName));
  if (before !== undefined) await replaceFile(file, before);
  return true;
}

/** The files as they were read at the start. */
interface Texts {
  readonly own?: string;
  readonly given?: string;
}

/** The settings in force, and the changes that wait for the next start. */
export class BoxSettings {
  /** Settings with which the box runs. */
  readonly config: Config;
  readonly undone: string | undefined;
  readonly #asked: SettingsSources;
  /** The file of --config as it was at the start: what it says now counts from the next one. */
  readonly #given: string | undefined;
  #own: string | undefined;
  #now: LayeredConfig;
  /** The box's own file without the changes that wait for the next start. */
  #inForce: { readonly text: string | undefined; readonly settings: OwnSettings };
  #last: Promise<unknown> = Promise.resolve();
  readonly #followers: ((changed: readonly string[]) => Promise<unknown>)[] = [];

  constructor(asked: SettingsSources, loaded: LayeredConfig, { own, given }: Texts) {
    this.#asked = asked;
    this.#given = given;
    this.#own = own;
    this.#now = loaded;
    this.config = loaded.config;
    this.#inForce = { text: own, settings: this.#ownNow() };
    this.undone = asked.undone;
  }

  /** The box's own file with which it could start again: as it started, and with what was put in force since. */
  get startedWith(): string | undefined {
    return this.#inForce.text;
  }

  get revision(): number {
    return changesOf(this.#now.notes).revision;
  }

  /** Settings for the next start; those that are read at each use count at once. */
  get wanted(): Config {
    return this.#now.config;
  }

  /** Says whether a change waits for the next start. */
  get waits(): boolean {
    return settings.some((setting) => this.#waits(setting));
  }

  list(): readonly SettingState[] {
    const { changed } = changesOf(this.#now.notes);
    return settings.map((setting) => {
      const { name } = setting;
      const last = changed[name];
      return {
        ...setting,
        ...this.#standing(setting),
        waits: this.#waits(setting),
        ...(last === undefined ? {} : { changed: { at: last.at, by: last.by } }),
      };
    });
  }

  /** Called after each change with the names of its settings, before it is answered. */
  follow(tell: (changed: readonly string[]) => Promise<unknown>): void {
    this.#followers.push(tell);
  }

  /** Durable when it answers; all of it or nothing. One change after the other. */
  change(asked: SettingsChange): Promise<SettingsRefusal | undefined> {
    const mine = this.#last.then(() => this.#change(asked));
    this.#last = mine.catch(() => undefined);
    return mine;
  }

  async #change({ values, since, by, at }: SettingsChange): Promise<SettingsRefusal | undefined> {
    const names = Object.keys(values);
    const before = this.#ownNow();
    const misfits = names.flatMap((name) => this.#unchangeable(name));
    if (misfits.length > 0) return refuseFields(misfits);
    const revision = before.revision + 1;
    const overtaken = names.find(
      (name) =>
        since !== undefined && (since > before.revision || (before.changed[name]?.revision ?? 0) > since),
    );
    if (overtaken !== undefined)
      return refuse("settings-changed", { setting: overtaken, by: before.changed[overtaken]?.by ?? "" });
    const changed = { ...before.changed, ...changesBy(names, { revision, at, by }) };
    const text = ownText({ revision, changed, values: withValues(before.values, values) });
    const loaded = loadLayers(layers(this.#asked, text, this.#given));
    const wrong = "config" in loaded ? this.#asked.judge(loaded.config, this.config) : loaded;
    if (wrong.length > 0 || !("config" in loaded)) return refuseFields(wrong);
    await replaceFile(join(this.#asked.data, ownName), text);
    this.#own = text;
    this.#now = loaded;
    for (const { name, path } of settings)
      if (takenAtOnce.has(name)) setIn(this.config, path, settingIn(loaded.config, path));
    this.#inForce = this.#inForceAfter(values, { revision, at, by });
    for (const tell of this.#followers) await tell(names);
    return undefined;
  }

  #inForceAfter(
    values: SettingsChange["values"],
    change: OwnSettings["changed"][string],
  ): { text: string | undefined; settings: OwnSettings } {
    if (!this.waits) return { text: this.#own, settings: this.#ownNow() };
    const taken = Object.entries(values).filter(([name]) => takenAtOnce.has(name));
    if (taken.length === 0) return this.#inForce;
    const { settings: before } = this.#inForce;
    const names = taken.map(([name]) => name);
    const after: OwnSettings = {
      revision: change.revision,
      changed: { ...before.changed, ...changesBy(names, change) },
      values: withValues(before.values, Object.fromEntries(taken)),
    };
    return { text: ownText(after), settings: after };
  }

  #ownNow(): OwnSettings {
    if (this.#own === undefined) return noOwnSettings;
    const values = Array.from(this.#now.each[0] ?? [], ([name, { value }]) => [name, value]);
    return { ...changesOf(this.#now.notes), values: Object.fromEntries(values) };
  }

  #standing({ name, entry, secret, standard }: Setting): Pick<SettingState, "text" | "source" | "where"> {
    const flag = this.#flag(name);
    if (flag !== undefined)
      return { text: writtenText(flag, entry), source: "flag", where: `--${name.replace("listen.", "")}` };
    const written = this.#now.written.get(name);
    if (written === undefined) return { text: secret ? "" : standard, source: "default" };
    const text = secret ? "" : writtenText(written.value, entry);
    const isOwn = written.file === join(this.#asked.data, ownName);
    return isOwn
      ? { text, source: "box" }
      : { text, source: "file", where: `${basename(written.file)}:${written.line}` };
  }

  #unchangeable(name: string): SettingProblem[] {
    const setting = settings.find((each) => each.name === name);
    if (setting === undefined)
      return [{ setting: name, sentence: "", why: { code: "unknown", with: { name } } }];
    const { source, where = "" } = this.#standing(setting);
    return source === "file" || source === "flag"
      ? [{ setting: name, sentence: "", why: { code: "fixed", with: { where } } }]
      : [];
  }

  #waits({ name, path }: Setting): boolean {
    if (this.#flag(name) !== undefined) return false;
    return JSON.stringify(settingIn(this.config, path)) !== JSON.stringify(settingIn(this.#now.config, path));
  }

  #flag(name: string): Listen | undefined {
    return name.startsWith("listen.")
      ? this.#asked.flags[name.replace("listen.", "") as keyof Flags]
      : undefined;
  }
}

const refuseFields = (misfits: readonly SettingProblem[]): SettingsRefusal => ({
  ...refuse("bad-input", { field: misfits[0]?.setting ?? "" }),
  misfits,
});

const changesBy = (
  names: readonly string[],
  change: OwnSettings["changed"][string],
): OwnSettings["changed"] => Object.fromEntries(names.map((name) => [name, change]));

function withValues(before: OwnSettings["values"], typed: SettingsChange["values"]): OwnSettings["values"] {
  const after = { ...before };
  for (const [name, text] of Object.entries(typed)) {
    if (text === null) delete after[name];
    else after[name] = typedValue(name, text);
  }
  return after;
}

function layers(
  { data, file }: Pick<SettingsSources, "data" | "file">,
  own: string | undefined,
  given: string | undefined,
): SettingsFile[] {
  return [
    ...(own === undefined ? [] : [{ text: own, name: join(data, ownName), notes: ownNotes }]),
    ...(file === undefined || given === undefined ? [] : [{ text: given, name: file }]),
  ];
}

const settingIn = (config: Config, path: readonly (string | number)[]): unknown =>
  path.reduce<unknown>(
    (inner, step) => (inner as Record<string | number, unknown> | undefined)?.[step],
    config,
  );

function setIn(config: Config, path: readonly (string | number)[], value: unknown): void {
  const section = settingIn(config, path.slice(0, -1)) as Record<string | number, unknown>;
  section[path.at(-1) ?? ""] = value;
}

async function textOf(path: string): Promise<string | undefined> {
  const bytes = await readFile(path).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === "ENOENT" || cause.code === "ENOTDIR") return undefined;
    throw unreadable(path, cause.message, cause);
  });
  return bytes && decodeText(bytes);
}

const unreadable = (path: string, why: string, cause?: unknown): Fault =>
  new Fault("config-invalid", `The settings file ${path} cannot be read: ${why}.`, { retry: "never", cause });

/** Time zone of the site: from the settings, or the machine's own. */
export const zoneOf = ({ timeZone }: Pick<Config, "timeZone">): string =>
  timeZone ?? Intl.DateTimeFormat().resolvedOptions().timeZone;
