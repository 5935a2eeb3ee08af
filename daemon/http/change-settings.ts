// Changes settings for a request, and words a refusal in the caller's language.
import { type Setting, writtenText } from "../../config/index.ts";
import type { Refusal } from "../domain/refusal.ts";
import type { SettingProblem, SettingsChange, SettingState } from "../settings.ts";
import { settingProblem, settingText, type SettingText, valueText } from "../words/settings.ts";
import { type Language, say } from "../words/index.ts";
import { refuseFields } from "./problems.ts";
import type { Core } from "../core.ts";

/** Says no in words, beside the field it is about. */
export async function changeSettings(
  deps: Core,
  asked: Omit<SettingsChange, "at">,
  language: Language,
): Promise<Refusal | undefined> {
  const { settings, clock, log } = deps;
  const shared = observes(deps) ? Object.keys(asked.values).filter(isShared) : [];
  if (shared.length > 0)
    return refuseFields(shared.map((field) => ({ field, detail: say(language, "settings.fixed.cluster") })));
  const refused = await settings.change({ ...asked, at: clock.now() });
  if (refused?.misfits)
    return refuseFields(refused.misfits.map((misfit) => told(language, settings.list(), misfit)));
  if (refused)
    return { ...refused, with: { ...refused.with, setting: labelOf(settings.list(), refused, language) } };
  log.info("settings changed", {
    settings: Object.keys(asked.values),
    by: asked.by,
    revision: settings.revision,
  });
  return undefined;
}

const labelOf = (all: readonly SettingState[], refused: Refusal, language: Language): string => {
  const setting = all.find(({ name }) => name === refused.with?.["setting"]);
  return setting === undefined ? "" : said(setting, language).label;
};

export const observes = ({ accounting, box }: Core): boolean =>
  accounting.query({ name: "box", id: box })?.role === "observer";

/** Notifications are the same at all boxes: the ledger holds them. */
export const isShared = (name: string): boolean => name.startsWith("messages.");

export function said(setting: Setting, language: Language): SettingText {
  const { entry } = setting;
  const bound = (n: number): string => valueText(language, entry.kind, writtenText(n, entry));
  return settingText(
    language,
    setting,
    "least" in entry ? { least: bound(entry.least), most: bound(entry.most) } : { least: "", most: "" },
  );
}

/** A misfit deep in a list is shown beside the list. */
function told(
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
  // Values inside a list have only the schema's own sentence.
  if (why.code === "value" && path !== setting.name) return { field: setting.name, detail: sentence };
  const { mustBe } = said(setting, language);
  const least = valueText(language, setting.entry.kind, why.with?.["least"] ?? "");
  const facts = {
    ...why.with,
    mustBe,
    least,
    example: valueText(language, setting.entry.kind, setting.example),
  };
  return { field: setting.name, detail: settingProblem(language, why.code, facts) };
}
