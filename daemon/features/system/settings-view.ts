// Settings as the API shows them.
import { usualSettings } from "../../../config/index.ts";
import { defined } from "../../domain/defined.ts";
import type { NoticeEvent } from "../../domain/message.ts";
import { unit } from "../../domain/money.ts";
import type { SettingState } from "../../settings.ts";
import { optionText, valueText } from "../../words/settings.ts";
import type { Language } from "../../words/index.ts";
import type { SettingsView, SettingView } from "./routes/settings.ts";
import type { Core } from "../../core.ts";
import { isShared, observes, said } from "../../http/change-settings.ts";

export async function settingsView(deps: Core, language: Language): Promise<SettingsView> {
  const { revision, waits } = deps.settings;
  const { startedAt } = deps;
  return {
    revision,
    waits,
    startedAt,
    settings: deps.settings.list().map((state) => settingView(inForce(deps, state), language)),
  };
}

/** A shared setting as it is in force, which another box may have set; an observer cannot change it. */
function inForce(deps: Core, state: SettingState): SettingState {
  const notices = isShared(state.name) ? deps.accounting.query({ name: "notices" }) : undefined;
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
