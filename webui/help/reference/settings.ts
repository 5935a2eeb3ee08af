// Generates the manual's reference of settings from their schema and the console's words.
import { formatSettingValue, type Setting, settings } from "../../../config/index.ts";
import { type Language, toFullLanguage } from "../../../daemon/words/index.ts";
import { settingText, settingValueText } from "../../../daemon/words/settings.ts";

const heads = {
  fr: "| Réglage | Par défaut | Ce qu'il fait |\n|---|---|---|",
  en: "| Setting | Default | What it does |\n|---|---|---|",
} as const;

/** Lists every setting with the explanation that the console's form shows. */
export function settingsReference(language: Language): string {
  const sections = [...Map.groupBy(settings, (setting) => textOf(setting, language).section)];
  const tables = sections.map(([title, all]) => {
    const id = all.find(({ section }) => section !== "" && section !== "box")?.section ?? "general";
    return [
      `### ${title} <a id="settings-${id.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`).replaceAll(".", "-")}"></a>`,
      "",
      heads[toFullLanguage(language)],
      ...all.map((one) => row(one, language)),
    ];
  });
  return `${tables.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}

function row(setting: Setting, language: Language): string {
  const { label, what } = textOf(setting, language);
  const standard = settingValueText(language, setting.entry.kind, setting.standard);
  return `| ${label} (\`${setting.name}\`) | ${standard === "" ? "–" : `\`${standard}\``} | ${what.replaceAll("|", "\\|")} |`;
}

function textOf(setting: Setting, language: Language): ReturnType<typeof settingText> {
  const { entry } = setting;
  const bound = (n: number): string => settingValueText(language, entry.kind, formatSettingValue(n, entry));
  const bounds =
    "least" in entry ? { least: bound(entry.least), most: bound(entry.most) } : { least: "", most: "" };
  return settingText(language, setting, bounds);
}
