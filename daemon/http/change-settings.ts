// Changes settings for a request, and translates a refusal into the caller's language.

import { formatSettingValue, type Setting } from "#config/index.ts";
import type { Core } from "#core.ts";
import { signerOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { addFacts, isRefusedAs, type Refusal } from "#domain/refusal.ts";
import { credentialsMask, maskUrlCredentials } from "#runtime/logs/log.ts";
import type { SettingProblem, SettingState, SettingsChange } from "#settings/layered-settings.ts";
import { trustSetting } from "#settings/server-passwords.ts";
import { describeChange } from "#settings/shared-changes.ts";
import type { OutsideAct } from "#state/commands.ts";
import { type Language, say } from "#words/index.ts";
import { type SettingText, settingProblem, settingText, settingValueText } from "#words/settings.ts";
import { type FieldsRefusal, refuseFields } from "./error-responses.ts";
import { recordOutsideActs } from "./outside-acts.ts";

/** Changes settings. If that fails, returns a refusal with a localised message for each invalid field. */
export async function changeSettings(
  core: Core,
  change: Omit<SettingsChange, "at">,
  language: Language,
): Promise<Refusal | undefined> {
  const { settings, sharedSettings, clock, log } = core;
  const refuseSettings = (errors: FieldsRefusal["errors"]): Refusal =>
    refuseFields(errors, findSettingLabel(settings.list(), errors[0]?.field, language));
  const before = (change.box ? await sharedSettings.of(change.box) : settings).list();
  const values = withMaskedRestored(change.values, before);
  const [masked] = Object.entries(values).find(([, text]) => text?.includes(credentialsMask)) ?? [];
  if (masked !== undefined)
    return refuseSettings([{ field: masked, detail: settingProblem(language, "type-again", {}) }]);
  const refused = await settings.change({ ...change, values, at: clock.now() });
  if (refused?.problems)
    return refuseSettings(
      refused.problems.map((problem) => toFieldError(language, settings.list(), problem)),
    );
  if (isRefusedAs(refused, "setting-local", "settings-changed"))
    return addFacts(refused, {
      setting: findSettingLabel(settings.list(), refused.with.setting, language),
    });
  if (refused) return refused;
  log.info("settings changed", {
    settings: Object.keys(change.values),
    by: change.by,
    revision: settings.revision,
  });
  const acts = settings.list().flatMap((after): OutsideAct[] => {
    const old = before.find(({ name }) => name === after.name);
    const isChanged =
      Object.hasOwn(change.values, after.name) || (after.name === trustSetting && after.text === "");
    // A change in the replicated state has left its own audit row.
    if (!old || !isChanged || after.scope !== "local") return [];
    const detail = describeChange(old, after.text);
    return detail === undefined
      ? []
      : [{ act: "setting changed", subject: after.name, ...defined({ detail: detail || undefined }) }];
  });
  await recordOutsideActs(core, signerOf(change), acts);
  return undefined;
}

/** A value that comes back as it was shown, with the password of its address masked, stays as it is. */
const withMaskedRestored = (
  values: SettingsChange["values"],
  saved: readonly SettingState[],
): SettingsChange["values"] =>
  Object.fromEntries(
    Object.entries(values).map(([name, typed]) => {
      const text = saved.find((setting) => setting.name === name)?.text;
      return [name, text !== undefined && typed === maskUrlCredentials(text) ? text : typed];
    }),
  );

const findSettingLabel = (
  all: readonly SettingState[],
  key: string | number | undefined,
  language: Language,
): string => {
  const setting = all.find(({ name }) => name === key);
  return setting === undefined ? String(key ?? "") : describeSetting(setting, language).label;
};

export const isObserver = ({ accounting, box }: Core): boolean =>
  accounting.query({ name: "box", id: box })?.role === "observer";

/**
 * Whether a setting decides how people get an account or sign in, which software runs, whether simulated
 * coins count, or what is lent to a cut-off box.
 */
export const isSensitiveSetting = (name: string): boolean =>
  /^(people\.(secondFactor(ForHeads)?|recoveryByStick|domains)$|devices\.simulated$|library\.|registration\.|updates\.)|\.(overdraft|unlimited)\w+Hundredths$/.test(
    name,
  );

export function describeSetting(setting: Setting, language: Language): SettingText {
  const { entry } = setting;
  const formatBound = (n: number): string =>
    settingValueText(language, entry.kind, formatSettingValue(n, entry));
  return settingText(
    language,
    setting,
    "least" in entry
      ? { least: formatBound(entry.least), most: formatBound(entry.most) }
      : { least: "", most: "" },
  );
}

/**
 * Converts a problem found while validating the settings to an error on a form field. If a setting's value is
 * a list, a problem with one of its items is reported on the field of the whole setting.
 */
function toFieldError(
  language: Language,
  all: readonly SettingState[],
  { setting: path, sentence, why }: SettingProblem,
): { field: string; detail: string } {
  const setting = all.find(
    ({ name }) => path === name || path.startsWith(`${name}[`) || path.startsWith(`${name}.`),
  );
  if (setting === undefined || why === undefined)
    return {
      field: setting?.name ?? path,
      detail: why ? settingProblem(language, why.code, why.with ?? {}) : sentence,
    };
  // The schema describes an invalid value inside a list setting only in English.
  if (why.code === "value" && path !== setting.name)
    return {
      field: setting.name,
      detail:
        language === "fr"
          ? say(language, "setting.why.item", { path: path.slice(setting.name.length) })
          : sentence,
    };
  const { mustBe } = describeSetting(setting, language);
  const minText = settingValueText(language, setting.entry.kind, why.with?.["least"] ?? "");
  const facts = {
    ...why.with,
    mustBe,
    least: minText,
    example: settingValueText(language, setting.entry.kind, setting.example),
  };
  return { field: setting.name, detail: settingProblem(language, why.code, facts) };
}
