// Finds the values that somebody edited by hand in a box's own settings file. A value can also differ from the
// replicated state just because the box was off when it changed there.
import { isSameSettingValue } from "#config/index.ts";
import { checksumOf } from "./own-values.ts";
import type { ReceivingParts } from "./receiving.ts";
import { openSetting } from "./setting-secrets.ts";
import { familyOf, type SettingsInState, sharedSettings } from "./settings-in-state.ts";

/**
 * A value was edited if it no longer has the checksum with which the box wrote it. One without a checksum, such as
 * a secret, was edited if it differs although the file records the state's latest change of it. A secret that is
 * missing may only be unreadable, and does not count.
 */
export function listHandEdits({ box, settings, secrets }: ReceivingParts, state: SettingsInState): string[] {
  const report = state.reportOf(box);
  if (!report || settings.undone !== undefined) return [];
  const { own, fixed } = settings;
  const isAlone = state.worksAlone(box);
  const isWrittenAnew = own.revision === 0 && (isAlone || Object.keys(own.changed).length === 0);
  const knowsLatest = (name: string): boolean =>
    fixed.has(name) || (own.changed[name]?.at ?? 0) === (state.resolve(box, name)?.at ?? 0);
  return sharedSettings
    .map(({ name }) => name)
    .filter((name) => {
      if (fixed.has(name) || report.refused.includes(name) || own.changed[name]?.unsent) return false;
      const found = state.resolve(box, name);
      const [written, stored] = [own.values[name], found && openSetting(state, secrets, found)];
      if (found?.isSealed && (written === undefined || stored === undefined)) return false;
      if (written === undefined && !own.changed[name]) return false;
      if (isSameSettingValue(name, written, stored)) return false;
      const checksum = own.changed[name]?.checksum;
      if (checksum !== undefined) return checksum !== checksumOf(written);
      const isSameChange = (own.changed[name]?.revision ?? 0) === (found?.revision ?? 0);
      return isWrittenAnew || (isSameChange && familyOf(name).every(knowsLatest));
    });
}
