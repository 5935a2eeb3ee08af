// Settings as the API shows them.

import { commonSettings } from "#config/index.ts";
import type { Core } from "#core.ts";
import { signerOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import { describeSetting } from "#http/change-settings.ts";
import { byNameOf } from "#http/person-names.ts";
import { maskUrlCredentials } from "#runtime/logs/log.ts";
import type { SettingState } from "#settings/layered-settings.ts";
import { type FoundSetting, isDecidedBySite, siteSettings } from "#settings/settings-in-state.ts";
import { formatStored } from "#settings/shared-changes.ts";
import { type Language, say } from "#words/index.ts";
import { settingOptionText, settingValueText } from "#words/settings.ts";
import type { SettingsView, SettingView } from "./routes/settings.ts";

export async function buildSettingsView(
  core: Core,
  language: Language,
  box = core.box,
): Promise<SettingsView> {
  const { startedAt, sharedSettings } = core;
  const { revision } = box === core.box ? core.settings : sharedSettings.state.head;
  const states = await listStates(core, box);
  return {
    revision,
    waits: states.some(({ waits }) => waits),
    startedAt,
    settings: states.map((state) => {
      const { changed, ...view } = buildSettingView(state, language);
      if (state.source !== "file" && sharedSettings.isOverridden(state.name, box))
        view.override = isDecidedBySite(state.name) ? "unused" : "in-force";
      return changed
        ? { ...view, changed: { ...changed, ...byNameOf(core, signerOf(changed), changed.at) } }
        : view;
    }),
    boxes: sharedSettings.state.members.map(({ id, name }) => ({ id, name, here: id === core.box })),
    differences: listDifferenceViews(core, language),
  };
}

async function listStates(core: Core, box: BoxId): Promise<SettingState[]> {
  const { sharedSettings, box: here } = core;
  const { state } = sharedSettings;
  const waiting = state.reportOf(box)?.waiting ?? [];
  return (await sharedSettings.of(box)).list().flatMap((setting): SettingState | [] => {
    const { name, scope, source } = setting;
    if (box !== here) return scope === "local" ? [] : { ...setting, waits: waiting.includes(name) };
    // A secret is set even where a box does not get it, unless it was lost with the former voters.
    const found = state.resolve(box, name);
    const isSet = found?.isSealed && !found.isLost;
    return source === "default" && isSet ? { ...setting, source: "box" } : setting;
  });
}

function listDifferenceViews({ sharedSettings }: Core, language: Language): SettingsView["differences"] {
  const differences = Map.groupBy(sharedSettings.listDifferences(), ({ own }) => own.name);
  return siteSettings.flatMap((setting) => {
    const show = (found: FoundSetting | undefined): string =>
      settingValueText(language, setting.entry.kind, formatStored(setting, found)) ||
      (found?.isSealed ? "••••••••" : say(language, "settings.nothing"));
    return (differences.get(setting.name) ?? []).map(({ box, own, ofSite }) => ({
      setting: setting.name,
      box: box.id,
      boxName: box.name,
      value: show(own),
      siteValue: show(ofSite),
      ...defined({ where: own.where }),
    }));
  });
}

/**
 * A setting as the API shows it: its texts in the reader's language, its value, its default, and where the
 * value comes from.
 */
export function buildSettingView(state: SettingState, language: Language): SettingView {
  const { name, entry, standard, text, secret, scope, source, where, waits, changed } = state;
  return {
    name,
    ...describeSetting(state, language),
    example: settingValueText(language, entry.kind, state.example),
    kind: entry.kind,
    ...(entry.kind === "choice"
      ? {
          options: [...entry.options],
          optionLabels: entry.options.map((option) => settingOptionText(language, name, option)),
        }
      : {}),
    ...(commonSettings.includes(name) ? { usual: commonSettings.indexOf(name) } : {}),
    default: settingValueText(language, entry.kind, standard),
    value: settingValueText(language, entry.kind, maskUrlCredentials(text)),
    secret,
    scope,
    source,
    ...defined({ where }),
    waits,
    ...defined({ changed }),
  };
}
