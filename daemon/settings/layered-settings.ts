// A running box's settings, layered from its own settings file, then the --config file, then command-line
// flags. All changes, from the console, the first-run wizard or certificates, go through `change`.
// The own file holds the local settings, and a copy of those in the replicated state (`shared-settings.ts`).

import assert from "node:assert";
import { basename, join } from "node:path";
import {
  type Config,
  type ConfigProblem,
  formatOwnSettings,
  formatSettingValue,
  type LayeredConfig,
  type Listen,
  liveSettingNames,
  loadLayers,
  loadLayersInSteps,
  noOwnSettings,
  type OwnSettings,
  readChangeHistory,
  type Setting,
  type SettingsFile,
  settings,
} from "#config/index.ts";
import { type Actor, type Signed, signerOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { finishInTurns, yieldToEventLoop } from "#runtime/event-loop.ts";
import { Fault } from "#runtime/faults.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import {
  listChanged,
  listSettingsFiles,
  parseValues,
  setIn,
  settingIn,
  withChanges,
  withFormer,
} from "./own-values.ts";
import { findStrayPasswords, isTrustStray, trustSetting } from "./server-passwords.ts";
import {
  encryptStoredSettings,
  ownSettingsFileName,
  readOptional,
  readOwnSettings,
  unreadableFault,
  writeOwnSettings,
} from "./settings-file.ts";

/** The listen addresses that can be given as command-line flags. */
export type ListenFlags = Readonly<Partial<Record<"http" | "https" | "ipp" | "ipps", Listen>>>;

export interface SettingsSources {
  readonly data: string;
  /** The path of the --config file, which is never written. */
  readonly file?: string;
  readonly flags: ListenFlags;
  /** Validates settings beyond their schema. `running` are the settings that they would replace. */
  readonly judge: (config: Config, running?: Config) => readonly SettingProblem[];
  /** Set if the last change was rolled back: why the box could not start with it. */
  readonly undone?: string;
  /** In the model of another box: where its --config file sets each setting. */
  readonly fixedAt?: ReadonlyMap<string, string>;
}

export interface SettingProblem {
  readonly setting: string;
  readonly sentence: string;
  readonly why?: ConfigProblem["why"];
}

export type SettingSource = "default" | "box" | "file" | "flag";

export interface SettingState extends Setting {
  /** The value as written, or "" if there is none. A secret's value is never returned. */
  readonly text: string;
  readonly source: SettingSource;
  /** Where the value is fixed, such as "quoin.yaml:12" or "--http". */
  readonly where?: string;
  /** True if the setting was changed but needs a restart to take effect. */
  readonly waits: boolean;
  readonly changed?: Signed & { readonly at: number };
}

export interface SettingsChange extends Signed {
  /** The new text of each setting, or null to reset it to its default. */
  readonly values: Readonly<Record<string, string | null>>;
  /**
   * The revision of the settings that the person making this change last saw. The change is refused if it
   * touches a setting that has changed since that revision. If absent, no such check is made.
   */
  readonly since?: number;
  /** When the change was made, in ms since 1970. */
  readonly at: number;
  /** The box whose settings are meant, if not this one. */
  readonly box?: BoxId;
}

interface Sharing {
  change(request: SettingsChange): Promise<SettingsRefusal | undefined>;
}

/** A valid content of the box's own file. */
interface LoadedOwn {
  readonly text: string;
  readonly loaded: LayeredConfig;
}

export type SettingsRefusal = Refusal & { readonly problems?: readonly SettingProblem[] };

/**
 * Validates the settings and returns the problems, each prefixed with the name of the file that causes it.
 */
const listProblems = ({ config, written }: LayeredConfig, { judge }: SettingsSources): string[] =>
  judge(config).map(({ setting, sentence }) =>
    [written.get(setting)?.file, sentence].filter((part) => part !== undefined).join(": "),
  );

/**
 * Reads the box's own settings file and the --config file. Throws a config-invalid Fault that lists every
 * problem and how to fix it.
 */
export async function readSettings(sources: SettingsSources): Promise<BoxSettings> {
  const { text: own, unreadable } = await readOwnSettings(sources.data);
  const configText = sources.file === undefined ? undefined : await readOptional(sources.file);
  if (sources.file !== undefined && configText === undefined)
    throw unreadableFault(sources.file, "there is no such file");
  const given = sources.file === undefined ? undefined : { name: sources.file, text: configText ?? "" };
  const files = listSettingsFiles(sources, own, given);
  const loaded = loadLayers(files);
  const problems =
    "config" in loaded ? listProblems(loaded, sources) : loaded.map(({ sentence }) => sentence);
  if (problems.length > 0 || !("config" in loaded)) {
    const path = join(sources.data, ownSettingsFileName);
    const remedy =
      own === undefined
        ? []
        : [
            `The box wrote ${path} itself: mend it there, or move it away and the box has its defaults or the shared settings.`,
          ];
    throw new Fault(
      "config-invalid",
      [
        ...problems,
        ...(problems.some((problem) => problem.includes(ownSettingsFileName)) ? remedy : []),
      ].join("\n"),
      {
        retry: "never",
      },
    );
  }
  return new BoxSettings(sources, loaded, { ...defined({ own, given }), unreadable });
}

/** The contents of the box's own file and the --config file at startup. */
interface SettingsTexts {
  readonly own?: string;
  readonly given?: SettingsFile;
  readonly unreadable?: readonly string[];
}

/** The settings in force, and the changes that wait for the next start. */
export class BoxSettings {
  /** Settings with which the box runs. */
  readonly config: Config;
  readonly undone: string | undefined;
  /** Saved secrets that were missing at startup, because the key that encrypted them is lost. */
  readonly unreadable: readonly string[];
  readonly #sources: SettingsSources;
  /** The --config file as read at startup. Later edits take effect only after a restart. */
  readonly #configFile: SettingsFile | undefined;
  #ownText: string | undefined;
  #latest: LayeredConfig;
  /** The content of the box's own settings file, without the changes that wait for the next start. */
  #inForce: { readonly text: string | undefined; readonly settings: OwnSettings };
  #listed: { readonly of: LayeredConfig; readonly states: readonly SettingState[] } | undefined;
  #sharing: Sharing | undefined;
  #isClosed = false;
  readonly #enqueue = createSerialQueue();
  readonly #followers: ((changed: readonly string[]) => Promise<unknown>)[] = [];

  constructor(
    sources: SettingsSources,
    loaded: LayeredConfig,
    { own, given, unreadable = [] }: SettingsTexts,
  ) {
    this.unreadable = unreadable;
    this.#sources = sources;
    this.#configFile = given;
    this.#ownText = own;
    this.#latest = loaded;
    this.config = loaded.config;
    this.#inForce = { text: own, settings: this.own };
    this.undone = sources.undone;
  }

  /** The last known-good content of the box's own file: as at startup, plus the changes already in effect. */
  get startedWith(): string | undefined {
    return this.#inForce.text;
  }

  get revision(): number {
    return readChangeHistory(this.#latest.notes).revision;
  }

  /** The settings including changes that wait for a restart. */
  get wanted(): Config {
    return this.#latest.config;
  }

  /** Says whether a change waits for the next start. */
  get waits(): boolean {
    return this.waiting.length > 0;
  }

  get waiting(): string[] {
    return settings.flatMap((setting) => (this.#waits(setting) ? setting.name : []));
  }

  get judge(): SettingsSources["judge"] {
    return this.#sources.judge;
  }

  /** What the --config file sets, by name. */
  get fixed(): ReadonlyMap<string, { readonly value: unknown; readonly where: string }> {
    const written = (this.#configFile && this.#latest.each.at(-1)) ?? [];
    return new Map(
      [...written].map(([name, { value, file, line }]) => [
        name,
        { value, where: `${basename(file)}:${line}` },
      ]),
    );
  }

  /** Returns a setting's value as its file has it, without defaults. */
  writtenValue(name: string): unknown {
    return this.#latest.written.get(name)?.value;
  }

  /** The list is kept until the next change, because writing a hundred terminals as text takes long. */
  list(): readonly SettingState[] {
    if (this.#listed?.of !== this.#latest) this.#listed = { of: this.#latest, states: this.#listStates() };
    return this.#listed.states;
  }

  #listStates(): readonly SettingState[] {
    const { changed } = readChangeHistory(this.#latest.notes);
    return settings.map((setting) => {
      const { name } = setting;
      const last = changed[name];
      return {
        ...setting,
        ...this.#describeValue(setting),
        waits: this.#waits(setting),
        ...(last === undefined
          ? {}
          : { changed: { at: last.at, by: last.by, ...defined({ byUser: last.byUser }) } }),
      };
    });
  }

  /**
   * Registers a listener that gets the names of the changed settings. It is awaited before `change` resolves.
   */
  follow(listener: (changed: readonly string[]) => Promise<unknown>): void {
    this.#followers.push(listener);
  }

  /** Applies a change atomically and resolves once it is on disk. Changes run one at a time. */
  change(request: SettingsChange): Promise<SettingsRefusal | undefined> {
    return this.#sharing ? this.#sharing.change(request) : this.changeOwn(request);
  }

  shareThrough(sharing: Sharing): void {
    this.#sharing = sharing;
  }

  /** Changes only this box's own file. */
  changeOwn(request: SettingsChange): Promise<SettingsRefusal | undefined> {
    return this.#enqueue(async () => {
      const checked = await this.check(request);
      return isRefusal(checked) ? checked : void (await this.#store(checked, false));
    });
  }

  /** Replaces the box's own file, or returns why the box could not work with that content. */
  replaceOwn(own: OwnSettings, isStarting: boolean): Promise<readonly SettingProblem[]> {
    return this.#enqueue(async () => {
      const next = await this.#load(own, isStarting ? undefined : this.config);
      if (!("loaded" in next)) return next;
      // A password in the --config file stays with its server.
      const strays = findStrayPasswords(this.wanted, next.loaded.config, []).filter(({ setting }) =>
        this.fixed.has(setting),
      );
      if (strays.length === 0 && !this.#isClosed) await this.#store(next, isStarting);
      return strays.map(({ setting }) => ({ setting, sentence: "it was given for another server" }));
    });
  }

  /** Stops writing received settings to the file, which the next start of the box may already be reading. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.#enqueue(async () => undefined);
  }

  /** Encrypts the secrets in the box's own file, now and at every later change. */
  encryptSecrets(): Promise<void> {
    return this.#enqueue(() => encryptStoredSettings(this.#sources.data));
  }

  /** Empties the name in each record of who changed a setting for which `isErased` is true. */
  forgetAuthors(isErased: (by: Actor, at: number) => boolean): Promise<void> {
    const forget = (own: OwnSettings): OwnSettings => ({
      ...own,
      changed: Object.fromEntries(
        Object.entries(own.changed).map(([name, change]) => [
          name,
          isErased(signerOf(change), change.at) ? { ...change, by: "" } : change,
        ]),
      ),
    });
    return this.#enqueue(async () => {
      const before = this.own;
      if (!Object.values(before.changed).some((change) => change.by && isErased(signerOf(change), change.at)))
        return;
      const text = formatOwnSettings(forget(before));
      const loaded = await finishInTurns(
        loadLayersInSteps(listSettingsFiles(this.#sources, text, this.#configFile)),
      );
      assert("config" in loaded, "the settings are valid whoever changed them");
      await writeOwnSettings(this.#sources.data, text);
      this.#ownText = text;
      this.#latest = loaded;
      const inForce = forget(this.#inForce.settings);
      this.#inForce = { text: this.#inForce.text && formatOwnSettings(inForce), settings: inForce };
    });
  }

  /** Validates a change without making it. `values` includes what it resets on the way; `own` is the new file. */
  async check(
    request: SettingsChange,
  ): Promise<(LoadedOwn & Pick<OwnSettings, "values"> & { own: OwnSettings }) | SettingsRefusal> {
    const { values, since, by, byUser, at } = request;
    const names = Object.keys(values);
    const before = this.own;
    const changeProblems = names.flatMap((name) => this.#findChangeProblems(name));
    if (changeProblems.length > 0) return refuseFields(changeProblems);
    const revision = before.revision + 1;
    const conflicting = names.find(
      (name) =>
        since !== undefined && (since > before.revision || (before.changed[name]?.revision ?? 0) > since),
    );
    if (conflicting !== undefined)
      return refuse("settings-changed", { setting: conflicting, by: before.changed[conflicting]?.by ?? "" });
    const changed = withChanges(before.changed, names, { revision, at, by, ...defined({ byUser }) });
    const parsed = await finishInTurns(parseValues(values));
    const own = { revision, changed, values: defined({ ...before.values, ...parsed }) };
    const next = await this.#load(own, this.config);
    if (!("loaded" in next)) return refuseFields(next);
    const { loaded } = next;
    const [stray] = findStrayPasswords(this.#latest.config, loaded.config, names);
    if (stray) {
      const { setting, isRemoved } = stray;
      // A password is deleted with its server, or it would be sent to the next server that is set.
      if (isRemoved) return this.check({ ...request, values: { ...values, [setting]: null } });
      return refuseFields([{ setting, sentence: "", why: { code: "type-again" } }]);
    }
    if (!names.includes(trustSetting) && isTrustStray(this.#latest.config, loaded.config))
      return this.check({ ...request, values: { ...values, [trustSetting]: null } });
    return { ...next, values: parsed, own };
  }

  async #load(own: OwnSettings, running: Config | undefined): Promise<LoadedOwn | readonly SettingProblem[]> {
    await yieldToEventLoop();
    const text = formatOwnSettings(own);
    // With a hundred terminals, writing the settings takes a whole time slice.
    await yieldToEventLoop();
    const loaded = await finishInTurns(
      loadLayersInSteps(listSettingsFiles(this.#sources, text, this.#configFile)),
    );
    if (!("config" in loaded)) return loaded;
    const problems = this.judge(loaded.config, running);
    return problems.length > 0 ? problems : { text, loaded };
  }

  async #store({ text, loaded }: LoadedOwn, isStarting: boolean): Promise<void> {
    const before = this.own;
    await writeOwnSettings(this.#sources.data, text);
    this.#ownText = text;
    this.#latest = loaded;
    for (const { name, path } of settings)
      if (isStarting || liveSettingNames.has(name)) setIn(this.config, path, settingIn(loaded.config, path));
    const { own, waiting } = this;
    const inForce = withFormer(own, this.#inForce.settings, waiting);
    this.#inForce = { text: waiting.length === 0 ? text : formatOwnSettings(inForce), settings: inForce };
    const names = listChanged(before, own);
    if (names.length > 0) for (const listener of this.#followers) await listener(names);
  }

  /** The content of the box's own file. */
  get own(): OwnSettings {
    if (this.#ownText === undefined) return noOwnSettings;
    const values = Array.from(this.#latest.each[0] ?? [], ([name, { value }]) => [name, value]);
    return { ...readChangeHistory(this.#latest.notes), values: Object.fromEntries(values) };
  }

  #describeValue({
    name,
    entry,
    secret,
    standard,
  }: Setting): Pick<SettingState, "text" | "source" | "where"> {
    const flag = this.#flag(name);
    if (flag !== undefined)
      return {
        text: formatSettingValue(flag, entry),
        source: "flag",
        where: `--${name.replace("listen.", "")}`,
      };
    const written = this.#latest.written.get(name);
    if (written === undefined) return { text: secret ? "" : standard, source: "default" };
    const text = secret ? "" : formatSettingValue(written.value, entry);
    const where = this.#sources.fixedAt?.get(name) ?? this.fixed.get(name)?.where;
    return where === undefined ? { text, source: "box" } : { text, source: "file", where };
  }

  #findChangeProblems(name: string): SettingProblem[] {
    const setting = settings.find((each) => each.name === name);
    if (setting === undefined)
      return [{ setting: name, sentence: "", why: { code: "unknown", with: { name } } }];
    const { source, where = "" } = this.#describeValue(setting);
    return source === "file" || source === "flag"
      ? [{ setting: name, sentence: "", why: { code: "fixed", with: { where } } }]
      : [];
  }

  #waits({ name, path }: Setting): boolean {
    if (this.#flag(name) !== undefined) return false;
    return (
      JSON.stringify(settingIn(this.config, path)) !== JSON.stringify(settingIn(this.#latest.config, path))
    );
  }

  #flag(name: string): Listen | undefined {
    return name.startsWith("listen.")
      ? this.#sources.flags[name.replace("listen.", "") as keyof ListenFlags]
      : undefined;
  }
}

const refuseFields = (problems: readonly SettingProblem[]): SettingsRefusal => ({
  ...refuse("bad-input", { field: problems[0]?.setting ?? "" }),
  problems,
});
