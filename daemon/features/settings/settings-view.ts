// Settings as the API shows them.
import { commonSettings } from "../../../config/index.ts";
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import { currencyUnit } from "../../domain/money/money.ts";
import type { NoticeEvent } from "../../domain/reports/user-notification.ts";
import { describeSetting, isObserver, isShared } from "../../http/change-settings.ts";
import { byNameOf } from "../../http/person-names.ts";
import type { SettingState } from "../../settings/layered-settings.ts";
import type { Language } from "../../words/index.ts";
import { settingOptionText, settingValueText } from "../../words/settings.ts";
import type { SettingsView, SettingView } from "./routes/settings.ts";
import { maskUrlCredentials } from "../../runtime/log.ts";

export async function buildSettingsView(core: Core, language: Language): Promise<SettingsView> {
  const { revision, waits } = core.settings;
  const { startedAt } = core;
  return {
    revision,
    waits,
    startedAt,
    settings: core.settings.list().map((state) => {
      const { changed, ...view } = buildSettingView(withClusterValue(core, state), language);
      return changed ? { ...view, changed: { ...changed, ...byNameOf(core, changed) } } : view;
    }),
  };
}

/**
 * For a setting that all boxes share, replaces this box's value with the cluster's value, which another box
 * might have set. On an observer (non-voting) box, the setting is marked read-only.
 */
function withClusterValue(core: Core, state: SettingState): SettingState {
  const notices = isShared(state.name) ? core.accounting.query({ name: "notices" }) : undefined;
  if (!notices) return state;
  const name = state.name.replace("messages.", "");
  const event = name === "creditLow" ? "credit-low" : (name as NoticeEvent);
  const text =
    name === "lowCreditHundredths"
      ? String(notices.lowCredit / (currencyUnit / 100))
      : (notices.events[event] ?? state.text);
  if (isObserver(core)) return { ...state, text, source: "cluster" };
  return text === state.text || state.source === "file"
    ? { ...state, text }
    : { ...state, text, source: "box" };
}

/**
 * A setting as the API shows it: its texts in the reader's language, its value, its default, and where the
 * value comes from.
 */
export function buildSettingView(state: SettingState, language: Language): SettingView {
  const { name, entry, standard, text, secret, source, where, waits, changed } = state;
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
    source,
    ...defined({ where }),
    waits,
    ...defined({ changed }),
  };
}
