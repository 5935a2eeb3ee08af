// Tracks the values in a box's own settings file that the replicated state does not have yet: changes during a
// cut or by an observer's token, edits by hand, and what a joining box had. The mark is in the file, so it
// outlasts a restart.

import { isSameSettingValue, type OwnSettings } from "#config/index.ts";
import type { Signed } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { ReceivingParts } from "./receiving.ts";
import { isUsedByObserver, openSetting } from "./setting-secrets.ts";
import { familyOf, type SettingsInState, sharedSettings, siteSettings } from "./settings-in-state.ts";

export const listUnsent = ({ changed }: OwnSettings): string[] =>
  sharedSettings.flatMap(({ name }) => (changed[name]?.unsent ? name : []));

export function markUnsent(
  own: OwnSettings,
  names: readonly string[],
  { at, by, byUser }: Signed & { readonly at: number },
): OwnSettings {
  const change = { revision: own.revision, at, by, ...defined({ byUser }), unsent: true } as const;
  return { ...own, changed: { ...own.changed, ...Object.fromEntries(names.map((name) => [name, change])) } };
}

export function markSent(own: OwnSettings, names: readonly string[]): OwnSettings {
  const changed = { ...own.changed };
  for (const [name, { unsent: _sent, checksum: _checksum, ...change }] of Object.entries(changed))
    if (names.includes(name)) changed[name] = change;
  return { ...own, changed };
}

/**
 * Adds the rest of each setting's family, so that a box never mixes its own mail server with the site's account.
 * Leaves out local settings, those of the --config file, and the secrets that an observer is not given.
 */
export function listWithFamilies(
  { box, settings, isObserver }: ReceivingParts,
  state: SettingsInState,
  names: readonly string[],
): string[] {
  const { own, fixed } = settings;
  const related = new Set(names.flatMap(familyOf));
  return sharedSettings.flatMap(({ name }) => {
    const stored = state.findOverride(box, name) ?? state.find("site", name);
    const isWithheld =
      isObserver && stored && !isUsedByObserver(state, stored) && own.values[name] === undefined;
    return related.has(name) && !fixed.has(name) && (names.includes(name) || !isWithheld) ? name : [];
  });
}

/** Lists the site settings of which a joining box has saved another value. */
export function listJoiningValues({ settings, secrets }: ReceivingParts, state: SettingsInState): string[] {
  const { own, fixed } = settings;
  return siteSettings.flatMap((setting) => {
    const { name } = setting;
    const [value, ofSite] = [own.values[name], state.find("site", name)];
    if (value === undefined || fixed.has(name) || state.mayBring(setting)) return [];
    return isSameSettingValue(name, value, ofSite && openSetting(state, secrets, ofSite)) ? [] : name;
  });
}
