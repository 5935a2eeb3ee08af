// The API holds a list as YAML. People read and type its items with commas between them.
import type { SettingView } from "#features/settings/routes/settings.ts";
import { type Language, say } from "#words/index.ts";
import { findSettingGroup } from "./setting-groups.ts";

type Setting = Pick<SettingView, "name" | "kind">;

const isYaml = ({ name }: Setting): boolean => findSettingGroup(name) === "device-lists";

/** The roles that a list may hold, each with the word that people read for it. */
const listRoleWords = ({ name }: Setting, language: Language) =>
  name === "mail.anomalies"
    ? (["administrator", "operator", "technician"] as const).map((role) => ({
        role,
        word: say(language, `roles.${role}`),
      }))
    : [];

export function toTypedText(setting: Setting, value: string, language: Language): string {
  if (setting.kind !== "list" || isYaml(setting)) return value;
  return value
    .split("\n")
    .map((line) => line.replace(/^- (["']?)(.*)\1$/, "$2"))
    .map((item) => listRoleWords(setting, language).find(({ role }) => role === item)?.word ?? item)
    .join(", ");
}

/** A list that was typed as YAML is sent as it is. */
export function toApiText(setting: Setting, typed: string, language: Language): string {
  if (setting.kind !== "list" || isYaml(setting) || /^\s*($|\[|- )/.test(typed)) return typed;
  const toRole = (item: string): string =>
    listRoleWords(setting, language).find(({ word }) => word.toLowerCase() === item.toLowerCase())?.role ??
    item;
  const items = typed.split(/[,;\n]/).flatMap((item) => toRole(item.trim()) || []);
  return JSON.stringify(setting.name === "printers.ports" ? items.map(Number) : items);
}
