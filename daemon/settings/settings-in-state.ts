// Reads the settings of the replicated state, and says which stored value holds at which box.
// At a box, its --config file comes first, then its overrides of site settings, then the site's values.
import { type Setting, settings } from "#config/index.ts";
import type { BoxRecord } from "#domain/boxes/box.ts";
import { withDistinctNames } from "#domain/boxes/box-names.ts";
import {
  fileLayerOf,
  type SettingsHead,
  type SettingsLayer,
  type SettingsReport,
  type StoredSetting,
  type StoredSettings,
} from "#domain/boxes/stored-settings.ts";
import type { BoxId } from "#domain/ids.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";

export const sharedSettings: readonly Setting[] = settings.filter(({ scope }) => scope !== "local");
export const siteSettings: readonly Setting[] = settings.filter(({ scope }) => scope === "site");

/** The settings of one of these sections only make sense together, such as a server and its password. */
const familySections = /^(mail(\.\w+)?|mailToPrint|snmp|library|registration|visits)$/;

/** The site's settings, in the groups that are taken from a box or left as a whole. */
export const families: readonly (readonly string[])[] = Array.from(
  Map.groupBy(siteSettings, ({ name, section }) =>
    familySections.test(section) && name !== "mail.anomalies" ? section : name,
  ).values(),
  (family) => family.map(({ name }) => name),
);

export const familyOf = (name: string): readonly string[] =>
  families.find((family) => family.includes(name)) ?? [name];

/** The cluster decides by one value of these settings, so an override is listed but has no effect. */
export const isDecidedBySite = (name: string): boolean => name === "timeZone" || name.startsWith("messages.");

export interface FoundSetting extends StoredSetting {
  readonly name: string;
  readonly layer: SettingsLayer;
}

/** Caches the records that it reads, so a new instance is needed after every change of the state. */
export class SettingsInState {
  readonly head: SettingsHead;
  readonly #records: Pick<StateReader, "get" | "scan">;
  readonly #layers = new Map<SettingsLayer, StoredSettings["entries"]>();

  constructor(records: Pick<StateReader, "get" | "scan">) {
    this.#records = records;
    this.head = records.get(keys.settingsHead) ?? { revision: 0 };
  }

  /** The boxes whose values count: not those that are gone, or that nobody waits for. */
  get members(): BoxRecord[] {
    return withDistinctNames(this.#records.scan("/q/box/")).filter(
      ({ removed, awaited, passedOver, declaredDead }) => !(removed || awaited || passedOver || declaredDead),
    );
  }

  worksAlone(box: BoxId): boolean {
    return this.#records.get(keys.box(box))?.role === undefined;
  }

  reportOf(box: BoxId): SettingsReport | undefined {
    return this.#records.get(keys.settingsReport(box));
  }

  find(layer: SettingsLayer, name: string): FoundSetting | undefined {
    const entries = this.#layers.get(layer) ?? this.#records.get(keys.settings(layer))?.entries ?? {};
    this.#layers.set(layer, entries);
    const entry = entries[name];
    return entry && { ...entry, name, layer };
  }

  /** Returns the encrypted value of a secret. Observers do not store these, and get undefined. */
  ciphertextOf({ layer, name }: FoundSetting): string | undefined {
    return this.#records.get(keys.settingSecrets(layer))?.[name];
  }

  /** Whether the site has a value in this setting's family. Until then, boxes keep those from before the upgrade. */
  isSetBySite(name: string): boolean {
    return familyOf(name).some((each) => this.find("site", each));
  }

  /**
   * Whether a box's first report may include its value of this setting. Values of site settings are collected
   * only at the upgrade; those of a box that joins later become overrides.
   */
  mayBring({ name, scope }: Setting): boolean {
    return scope === "box" || !(this.head.isCompared || this.isSetBySite(name));
  }

  /** Finds the value that holds at a box unless its file has one. */
  resolve(box: BoxId, name: string): FoundSetting | undefined {
    const override = this.findOverride(box, name);
    if (override) return override;
    const ofSite = this.find("site", name);
    return this.isSetBySite(name) && ofSite?.fileOf !== box ? ofSite : this.find(box, name);
  }

  /** Finds the value that a box has in place of the site's. */
  findOwn(box: BoxId, name: string): FoundSetting | undefined {
    return (
      this.find(fileLayerOf(box), name) ??
      (this.isSetBySite(name) ? this.findOverride(box, name) : this.find(box, name))
    );
  }

  /** Finds a box's override of a site setting, unless somebody has since chosen one value for all boxes. */
  findOverride(box: BoxId, name: string): FoundSetting | undefined {
    const own = this.find(box, name);
    return own?.isOverride && own.revision > (this.head.chosenAt?.[name] ?? 0) ? own : undefined;
  }
}
