// Translates the settings' labels, descriptions and values. The box does this itself, so web pages need not
// load these texts.

import { sections as enSections } from "./en/setting-sections.ts";
import { settings as en } from "./en/settings.ts";
import { sections as frSections } from "./fr/setting-sections.ts";
import { musts } from "./fr/setting-values.ts";
import { settings as fr } from "./fr/settings.ts";
import { type FullLanguage, toFullLanguage } from "./languages.ts";
import { respell } from "./place-wording.ts";
import { fill, type Language, typeset } from "./say.ts";

/** A setting as `config/` describes it, in English. */
export interface DescribedSetting {
  readonly name: string;
  readonly section: string;
  readonly what: string;
  readonly mustBe: string;
  readonly entry: { readonly kind: string; readonly options?: readonly string[] };
}

const frenchUnits: Readonly<Record<string, string>> = { d: "j", h: "h", min: "min", s: "s", ms: "ms" };

/**
 * Localises a size or duration. In French, "2 GiB" becomes "2 Gio", "2 d" becomes "2 j" and 1.5 becomes 1,5.
 */
export function settingValueText(language: Language, kind: string, text: string): string {
  if (language !== "fr") return text;
  if (kind === "size")
    return text.replace(
      /^([\d.]+) ?([KMGT]i?)B$/i,
      (_, n: string, unit: string) => `${n.replace(".", ",")}\u00a0${unit}o`,
    );
  if (kind === "duration")
    return text.replace(
      /^([\d.]+) ?(ms|s|min|h|d)$/,
      (_, n: string, unit: string) => `${n.replace(".", ",")}\u00a0${frenchUnits[unit]}`,
    );
  return text;
}

const notices = {
  fr: { none: "Aucun message", info: "Un message", confirm: "Un message à confirmer" },
  en: { none: "No message", info: "A message", confirm: "A message to confirm" },
} as const;
const languages = { fr: "Français", en: "English" } as const;

const mailOptions = (none: string, password: string): Record<string, Readonly<Record<string, string>>> => ({
  ...Object.fromEntries(
    ["mail", "mail.second", "mail.third", "mailToPrint"].flatMap((section) => [
      [`${section}.encryption`, { starttls: "STARTTLS", tls: "TLS", none }],
      [`${section}.signIn`, { password, oauth: "OAuth" }],
    ]),
  ),
  "mail.oauth.provider": { microsoft: "Microsoft 365", google: "Google Workspace" },
});

/** The labels of each setting's choices, keyed by the setting's name or section. */
const options: Readonly<Record<FullLanguage, Readonly<Record<string, Readonly<Record<string, string>>>>>> = {
  fr: {
    messages: notices.fr,
    language: languages,
    "snmp.authentication": { sha256: "SHA-256", sha1: "SHA-1", md5: "MD5" },
    ...mailOptions("Aucun", "Mot de passe"),
    "log.level": { debug: "Tout", info: "Normal", warn: "Avertissements et erreurs", error: "Erreurs" },
  },
  en: {
    messages: notices.en,
    language: languages,
    "snmp.authentication": { sha256: "SHA-256", sha1: "SHA-1", md5: "MD5" },
    ...mailOptions("None", "Password"),
    "log.level": { debug: "Everything", info: "Normal", warn: "Warnings and errors", error: "Errors" },
  },
};

/**
 * Returns the label for one of a setting's choices. Uses the label defined for that setting, or else the one
 * defined for its group of settings, or else the choice's value itself.
 */
export function settingOptionText(language: Language, name: string, option: string): string {
  const bySetting = options[toFullLanguage(language)];
  const labels = bySetting[name] ?? bySetting[name.split(".")[0] ?? ""];
  return labels?.[option] ?? option;
}

export interface SettingText {
  readonly label: string;
  readonly section: string;
  readonly what: string;
  readonly mustBe: string;
}

/** Describes a setting in the reader's language. `bounds` are its minimum and maximum as display text. */
export function settingText(
  language: Language,
  setting: DescribedSetting,
  bounds: { readonly least: string; readonly most: string },
): SettingText {
  const { name, section, what, mustBe } = setting;
  if (language !== "fr") {
    const english: { readonly label: string; readonly what?: string } | undefined = lookUp(en, name);
    return {
      label: respell(english?.label ?? name),
      section: enSections[section] ?? section,
      what: respell(english?.what ?? what),
      mustBe,
    };
  }
  const translated = lookUp(fr, name);
  return {
    label: translated?.label ?? name,
    section: frSections[section] ?? section,
    what: typeset(language, translated?.what ?? what),
    mustBe: typeset(language, translated?.mustBe ?? requirementText(setting, bounds) ?? mustBe),
  };
}

const lookUp = <T extends object>(words: T, name: string): T[keyof T] | undefined =>
  Object.hasOwn(words, name) ? words[name as keyof T] : undefined;

function requirementText(
  { entry }: DescribedSetting,
  bounds: { readonly least: string; readonly most: string },
): string | undefined {
  const values: Readonly<Record<string, string>> = { ...bounds, options: entry.options?.join(", ") ?? "" };
  return musts[entry.kind]?.replace(/\{(\w+)\}/g, (_, name: string) => values[name] ?? "");
}

/** Explains why a value was refused, from the problem code that `config/` gives. */
export const settingProblem = (
  language: Language,
  code:
    | "value"
    | "unknown"
    | "at-least"
    | "twice"
    | "simulated"
    | "snmp-password"
    | "oauth-plain"
    | "type-again"
    | "fixed"
    | "currency",
  facts: Readonly<Record<string, string>>,
): string => fill(language, `setting.why.${code}`, facts);
