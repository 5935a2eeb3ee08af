// Settings in the reader's language: names, meaning, values. Only the box sends these, so no page loads them.
import { sections as enSections, settings as en } from "./en/settings.ts";
import { musts, sections as frSections, settings as fr } from "./fr/settings.ts";
import { fill, type Language, typeset } from "./say.ts";

/** Setting as `config/` describes it, in English. */
export interface DescribedSetting {
  readonly name: string;
  readonly section: string;
  readonly what: string;
  readonly mustBe: string;
  readonly entry: { readonly kind: string; readonly options?: readonly string[] };
}

const frenchUnits: Readonly<Record<string, string>> = { d: "j", h: "h", min: "min", s: "s", ms: "ms" };

/** "2 GiB" → "2 Gio", "2 d" → "2 j", 1.5 → 1,5. */
export function valueText(language: Language, kind: string, text: string): string {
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

const mailEncryption = (none: string): Readonly<Record<string, Readonly<Record<string, string>>>> =>
  Object.fromEntries(
    ["mail", "mail.second", "mail.third", "mailToPrint"].map((section) => [
      `${section}.encryption`,
      { starttls: "STARTTLS", tls: "TLS", none },
    ]),
  );

/** Options of choices, by the name or the section of their setting. */
const options: Readonly<Record<Language, Readonly<Record<string, Readonly<Record<string, string>>>>>> = {
  fr: {
    messages: notices.fr,
    language: languages,
    "inspect.engine": { auto: "Automatique", poppler: "Poppler", pdfium: "PDFium" },
    "snmp.authentication": { sha256: "SHA-256", sha1: "SHA-1", md5: "MD5" },
    ...mailEncryption("Aucun"),
    "log.level": { debug: "Tout", info: "Normal", warn: "Avertissements et erreurs", error: "Erreurs" },
  },
  en: {
    messages: notices.en,
    language: languages,
    "inspect.engine": { auto: "Automatic", poppler: "Poppler", pdfium: "PDFium" },
    "snmp.authentication": { sha256: "SHA-256", sha1: "SHA-1", md5: "MD5" },
    ...mailEncryption("None"),
    "log.level": { debug: "Everything", info: "Normal", warn: "Warnings and errors", error: "Errors" },
  },
};

/** Returns the label of one choice of a setting: the setting's own, else its group's, else the value itself. */
export function optionText(language: Language, name: string, option: string): string {
  const labels = options[language][name] ?? options[language][name.split(".")[0] ?? ""];
  return labels?.[option] ?? option;
}

export interface SettingText {
  readonly label: string;
  readonly section: string;
  readonly what: string;
  readonly mustBe: string;
}

/** Describes a setting in the reader's language. `bounds`: the least and the most, as a person writes them. */
export function settingText(
  language: Language,
  setting: DescribedSetting,
  bounds: { readonly least: string; readonly most: string },
): SettingText {
  const { name, section, what, mustBe } = setting;
  if (language === "en") {
    const named: { readonly label: string; readonly what?: string } | undefined = of(en, name);
    return {
      label: named?.label ?? name,
      section: enSections[section] ?? section,
      what: named?.what ?? what,
      mustBe,
    };
  }
  const said = of(fr, name);
  return {
    label: said?.label ?? name,
    section: frSections[section] ?? section,
    what: typeset(language, said?.what ?? what),
    mustBe: typeset(language, said?.mustBe ?? formOf(setting, bounds) ?? mustBe),
  };
}

const of = <T extends object>(words: T, name: string): T[keyof T] | undefined =>
  Object.hasOwn(words, name) ? words[name as keyof T] : undefined;

function formOf(
  { entry }: DescribedSetting,
  bounds: { readonly least: string; readonly most: string },
): string | undefined {
  const values: Readonly<Record<string, string>> = { ...bounds, options: entry.options?.join(", ") ?? "" };
  return musts[entry.kind]?.replace(/\{(\w+)\}/g, (_, name: string) => values[name] ?? "");
}

/** Reason why a value was refused, where `config/` gives a code. */
export const settingProblem = (
  language: Language,
  code: "value" | "unknown" | "at-least" | "twice" | "simulated" | "snmp-password" | "fixed" | "currency",
  facts: Readonly<Record<string, string>>,
): string => fill(language, `setting.why.${code}`, facts);
