// Turns a change of settings, or the choice of one box's values, into what the replicated state is to write.
import { formatSettingValue, type OwnSettings, type Setting } from "#config/index.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { TextCipher } from "#runtime/crypto/text-encryption.ts";
import { stripUrlCredentials } from "#runtime/logs/log.ts";
import type { SettingWrite } from "#state/decide/boxes/settings.ts";
import type { BoxSettings, SettingsChange, SettingsRefusal } from "./layered-settings.ts";
import { toSettingWrite } from "./setting-secrets.ts";
import { type FoundSetting, familyOf, type SettingsInState, siteSettings } from "./settings-in-state.ts";
import { buildServerModel, isOfServer, listNotMeantFor } from "./settings-model.ts";

export interface SharedWrites {
  readonly ofSite: readonly SettingWrite[];
  readonly ofBox: readonly SettingWrite[];
  readonly currency?: string;
  readonly isChoice?: true;
}

interface Target {
  readonly box: BoxId;
  readonly settings: BoxSettings;
}

/** Validates a change as the target box would, and encrypts its secrets. Local settings are left out. */
export async function planChange(
  state: SettingsInState,
  key: TextCipher,
  { box, settings }: Target,
  request: SettingsChange,
): Promise<SharedWrites | SettingsRefusal> {
  const atBox = await settings.check(request);
  if (isRefusal(atBox)) return atBox;
  // A password or port that is typed for a box's own mail server must not reach the site's.
  const staysAtBox = (name: string): boolean =>
    familyOf(name).some((other) => other !== name && state.findOverride(box, other));
  const forSite = Object.entries(request.values).filter(([name]) => !staysAtBox(name));
  const atSite = await checkSiteSecrets(state, { ...request, values: Object.fromEntries(forSite) });
  if (isRefusal(atSite)) return atSite;
  const values = { ...atSite.values, ...atBox.values };
  const listWrites = (scope: Setting["scope"]): SettingWrite[] =>
    settings.list().flatMap((before) => {
      if (before.scope !== scope || !Object.hasOwn(values, before.name)) return [];
      const value = values[before.name];
      const text = value === undefined ? before.standard : formatSettingValue(value, before.entry);
      return { ...toSettingWrite(before, value, key), ...defined({ audit: describeChange(before, text) }) };
    });
  const { changed = [], overrides = [] } = Object.groupBy(listWrites("site"), ({ setting }) =>
    staysAtBox(setting) ? "overrides" : "changed",
  );
  // If the site has no values of a family yet, it also takes the box's others, with which the change was checked.
  const related = new Set(changed.flatMap(({ setting }) => familyOf(setting)));
  const taken = [...related].filter((name) => !Object.hasOwn(values, name) && !state.isSetBySite(name));
  const { currency } = atBox.loaded.config;
  return {
    ofSite: [...changed, ...listCopies(state, box, taken)],
    ofBox: [...listWrites("box"), ...overrides.map(asOverride)],
    ...(currency === settings.wanted.currency ? {} : { currency }),
  };
}

const asOverride = (write: SettingWrite): SettingWrite => ({ ...write, isOverride: true });

/**
 * Plans the writes for values that are already in the box's own file, and so need no check. Only a box that works
 * alone changes the site's settings this way; in a cluster they become its overrides.
 */
export function planUnsent(
  state: SettingsInState,
  key: TextCipher,
  { box, settings }: Target,
  names: readonly string[],
): SharedWrites {
  const { values } = settings.own;
  const listWrites = (scope: Setting["scope"]): SettingWrite[] =>
    settings.list().flatMap((after) => {
      if (after.scope !== scope || !names.includes(after.name)) return [];
      const [value, stored] = [values[after.name], state.resolve(box, after.name)];
      const before = { ...after, text: formatStored(after, stored) };
      const audit = value === undefined && !stored ? undefined : describeChange(before, after.text);
      return { ...toSettingWrite(after, value, key), ...defined({ audit }) };
    });
  const [ofSite, ofBox] = [listWrites("site"), listWrites("box")];
  return state.worksAlone(box)
    ? { ofSite, ofBox }
    : { ofSite: [], ofBox: [...ofBox, ...ofSite.map(asOverride)] };
}

/** Checks a change against the site's passwords, which the box may lack: none may go to another server. */
async function checkSiteSecrets(
  state: SettingsInState,
  { values, by, at }: SettingsChange,
): Promise<Pick<OwnSettings, "values"> | SettingsRefusal> {
  const ofServers = Object.entries(values).filter(([name]) => isOfServer(name));
  if (ofServers.length === 0) return { values: {} };
  return (await buildServerModel(state)).check({ values: Object.fromEntries(ofServers), by, at });
}

/** Settles a difference: the site takes `box`'s values of a setting's family, or without a box keeps its own. */
export async function planChoice(
  state: SettingsInState,
  setting: string,
  box: BoxId | undefined,
): Promise<SharedWrites | Refusal> {
  const owners = box ? [box] : state.members.map(({ id }) => id);
  if (!siteSettings.some(({ name }) => name === setting) || !owners.some((id) => state.findOwn(id, setting)))
    return refuse("bad-input", { field: "setting" });
  const copies = box ? listCopies(state, box, familyOf(setting)) : [];
  if (copies.length === 0)
    return { ofSite: [{ setting, from: "site", audit: "" }], ofBox: [], isChoice: true };
  const copied = new Map(copies.map((copy) => [copy.setting, copy.from]));
  const { config } = await buildServerModel(state, (name) => state.find(copied.get(name) ?? "site", name));
  const dropped = (await listNotMeantFor(state, config)).filter((name) => !copied.has(name));
  return {
    ofSite: [...copies, ...dropped.map((name) => ({ setting: name, audit: "" }))],
    ofBox: [],
    isChoice: true,
  };
}

/** Lists the writes that copy a box's own values of the named settings to the site. */
const listCopies = (state: SettingsInState, box: BoxId, names: readonly string[]): SettingWrite[] =>
  siteSettings.flatMap((setting) => {
    const own = names.includes(setting.name) && state.findOwn(box, setting.name);
    if (!own) return [];
    const before = { ...setting, text: formatStored(setting, state.find("site", setting.name)) };
    return {
      setting: setting.name,
      from: own.layer,
      audit: describeChange(before, formatStored(setting, own)) ?? "",
    };
  });

/** Writes a stored value as a person would type it. A secret has no text. */
export function formatStored({ secret, standard, entry }: Setting, found: FoundSetting | undefined): string {
  if (secret) return "";
  return found?.value === undefined ? standard : formatSettingValue(found.value, entry);
}

/**
 * Describes a change for the ledger; undefined if there is none. The values of secrets, and of lists, which may
 * hold some, are left out.
 */
export function describeChange(
  before: Setting & { readonly text: string },
  text: string,
): string | undefined {
  if (before.secret) return "";
  if (before.text === text) return undefined;
  return before.entry.kind === "list" ? "" : stripUrlCredentials(`${before.text || "∅"} → ${text || "∅"}`);
}
