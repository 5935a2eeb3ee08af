// Settings: shown in the reader's language, changed, and taken into effect by a restart.
import { type Setting, usualSettings, writtenText } from "../../../../config/index.ts";
import { defined } from "../../../domain/defined.ts";
import type { NoticeEvent } from "../../../domain/message.ts";
import { unit } from "../../../domain/money.ts";
import type { Refusal } from "../../../domain/refusal.ts";
import type { SettingProblem, SettingsChange, SettingState } from "../../../settings.ts";
import {
  optionText,
  settingProblem,
  type SettingText,
  settingText,
  valueText,
} from "../../../words/settings.ts";
import { type Language, say } from "../../../words/index.ts";
import type { SettingsView, SettingView, settingsRoutes } from "../routes/settings.ts";
import type { Handlers } from "../../../http/handler.ts";
import { refuseFields } from "../../../http/problems.ts";
import type { SystemContext } from "../service.ts";
import type { Core } from "../../../core.ts";

export const settingsHandlers: Handlers<typeof settingsRoutes, SystemContext> = {
  "GET /api/v1/settings": (deps, { language }) => settingsView(deps, language),

  "PATCH /api/v1/settings": async (deps, { body, by, language }) => {
    return (await changeSettings(deps, { ...body, by: by.name }, language)) ?? settingsView(deps, language);
  },

  "POST /api/v1/box/restart": async (deps, { by }) => {
    const { startedAt } = deps;
    deps.log.info("a restart was asked for", { by: by.name });
    deps.restart();
    return { startedAt };
  },
};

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

async function settingsView(deps: Core, language: Language): Promise<SettingsView> {
  const { revision, waits } = deps.settings;
  const { startedAt } = deps;
  return {
    revision,
    waits,
    startedAt,
    settings: deps.settings.list().map((state) => settingView(inForce(deps, state), language)),
  };
}

const observes = ({ accounting, box }: Core): boolean =>
  accounting.ask({ name: "box", id: box })?.role === "observer";

/** Notifications are the same at all boxes: the ledger holds them. */
const isShared = (name: string): boolean => name.startsWith("messages.");

/** A shared setting as it is in force, which another box may have set; an observer cannot change it. */
function inForce(deps: Core, state: SettingState): SettingState {
  const notices = isShared(state.name) ? deps.accounting.ask({ name: "notices" }) : undefined;
  if (!notices) return state;
  const name = state.name.replace("messages.", "");
  const event = name === "creditLow" ? "credit-low" : (name as NoticeEvent);
  const text =
    name === "lowCreditHundredths"
      ? String(notices.lowCredit / (unit / 100))
      : (notices.events[event] ?? state.text);
  if (observes(deps)) return { ...state, text, source: "cluster" };
  return text === state.text || state.source === "file"
    ? { ...state, text }
    : { ...state, text, source: "box" };
}

/** A setting as the API shows it: its texts in the reader's language, its value, its default, and where the value comes from. */
export function settingView(state: SettingState, language: Language): SettingView {
  const { name, entry, standard, text, secret, source, where, waits, changed } = state;
  return {
    name,
    ...said(state, language),
    example: valueText(language, entry.kind, state.example),
    kind: entry.kind,
    ...(entry.kind === "choice"
      ? {
          options: [...entry.options],
          optionLabels: entry.options.map((option) => optionText(language, name, option)),
        }
      : {}),
    ...(usualSettings.includes(name) ? { usual: usualSettings.indexOf(name) } : {}),
    default: valueText(language, entry.kind, standard),
    value: valueText(language, entry.kind, text),
    secret,
    source,
    ...defined({ where }),
    waits,
    ...defined({ changed }),
  };
}

function said(setting: Setting, language: Language): SettingText {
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
