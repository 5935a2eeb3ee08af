// Lists a box's settings by name, each with what the settings form needs to show it.
import { stringify } from "yaml";
import type { z } from "zod";
import {
  type SecretHolders,
  type SettingDescription,
  type SettingScope,
  scopes,
  type ValueKind,
} from "./entries.ts";
import { valueAt } from "./error-messages.ts";
import { librarySettingNames } from "./library.ts";
import { defaultConfig } from "./load.ts";
import { type Config, configSchema } from "./schema.ts";
import { formatDuration, formatSize } from "./values.ts";
import { fieldsOf, findDescription, formatSettingPath, type Path, schemaAt } from "./walk.ts";

export interface Setting extends Required<Pick<SettingDescription, "what" | "mustBe" | "example" | "entry">> {
  /** The full name, such as "spool.holdHours". */
  readonly name: string;
  /** The section's name, such as "spool"; empty for top-level settings. */
  readonly section: string;
  readonly path: Path;
  readonly secret: boolean;
  /** The boxes that get its value, if that holds a secret. */
  readonly holders: SecretHolders;
  readonly scope: SettingScope;
  /** The default, formatted as a person would write it; empty if there is none. */
  readonly standard: string;
}

const textEntry: ValueKind = { kind: "text" };

/**
 * The settings that a school usually changes first, in the order of the form. The form collapses all others.
 */
export const commonSettings: readonly string[] = [
  "box.name",
  "names",
  "language",
  "timeZone",
  "currency",
  "receipts.issuer",
  "spool.holdHours",
  "spool.keepPrintedHours",
  "spool.maxDocumentBytes",
  "messages.printed",
  "messages.lowCreditHundredths",
  "people.domains",
];

/**
 * Settings that take effect without a restart: the code reads them from the running `config` each time, or is
 * notified through `follow`. All others, such as listen addresses, storage limits, currency and time zone,
 * are read at startup.
 */
export const liveSettingNames: ReadonlySet<string> = new Set([
  "terminals",
  "devices.cctalkPin",
  "box.name",
  "language",
  "names",
  "network.domains",
  "network.proxy",
  "network.proxyUser",
  "network.proxyPassword",
  "receipts.issuer",
  "paper.sheetsPerTree",
  "paper.source",
  "network.withoutProxy",
  "network.reverseProxies",
  "network.authority",
  "network.securityContact",
  "people.printFromAnywhere",
  "people.recoveryByStick",
  "people.secondFactor",
  "people.secondFactorForHeads",
  "clouds.nextcloud",
  ...librarySettingNames,
  "log.syslog",
  "updates.server",
  "updates.trialMinutes",
  "mail.anomalies",
  ...["mail", "mail.second", "mail.third"].flatMap((section) =>
    ["server", "port", "encryption", "signIn", "user", "password", "sender"].map(
      (name) => `${section}.${name}`,
    ),
  ),
  ...(["address", "server", "port", "encryption", "user", "password"] as const).map(
    (name) => `mailToPrint.${name}`,
  ),
  "mailToPrint.trustedService",
  "mailToPrint.trustedRelays",
  "mailToPrint.signIn",
  "mailToPrint.visitors",
  ...["provider", "tenant", "clientId", "secret", "secretEndsOn"].map((name) => `mail.oauth.${name}`),
  "registration.open",
  "registration.domains",
  "registration.group",
  "scans.keepDays",
  "visits.open",
  "visits.keepHours",
  "visits.queue",
  "visits.group",
  "visits.offered",
  "spool.holdHours",
  "spool.keepPrintedHours",
  "spool.markSentTwice",
  "spool.secondCopyOn",

  "messages.printed",
  "messages.refunded",
  "messages.expired",
  "messages.creditLow",
  "messages.refused",
  "messages.lowCreditHundredths",
]);

/** The file's format version is not a setting that people can edit. */
const isEditable = (name: string): boolean => name !== "version";

export const settings: readonly Setting[] = listSettings(configSchema, [], "site");

function listSettings(section: z.ZodType, path: Path, outerScope: SettingScope): Setting[] {
  return Object.entries(fieldsOf(section) ?? {}).flatMap(([step, schema]) => {
    const settingPath = [...path, step];
    const scope = scopes.get(schema)?.scope ?? outerScope;
    if (fieldsOf(schema) !== undefined) return listSettings(schema, settingPath, scope);
    const description = findDescription(schema);
    if (description === undefined || !isEditable(formatSettingPath(settingPath))) return [];
    const { what, mustBe, example, entry = textEntry, secret, passwordInAddress } = description;
    const defaultText = formatSettingValue(valueAt(defaultConfig, settingPath), entry);
    return [
      {
        name: formatSettingPath(settingPath),
        section: formatSettingPath(path),
        path: settingPath,
        what,
        mustBe,
        example,
        entry,
        secret: secret !== undefined,
        holders: secret === "all-boxes" || passwordInAddress === "all-boxes" ? "all-boxes" : "voters",
        scope,
        standard: defaultText,
      },
    ];
  });
}

/** Compares two written values by their meaning, so "2 d" is 48 hours. Undefined stands for the default. */
export function isSameSettingValue(name: string, one: unknown, other: unknown): boolean {
  const schema = schemaAt(name.split("."));
  const normalize = (value: unknown): string => JSON.stringify(schema?.safeParse(value).data ?? value);
  return normalize(one) === normalize(other);
}

/** Lists the settings in which `after` differs, as a person would type them; null stands for the default. */
export const listChangedValues = (before: Config, after: Config): Record<string, string | null> =>
  Object.fromEntries(
    settings.flatMap(({ name, path, entry, standard }) => {
      const text = formatSettingValue(valueAt(after, path), entry);
      if (text === formatSettingValue(valueAt(before, path), entry)) return [];
      return [[name, text === standard ? null : text]];
    }),
  );

/** Formats a value as a person would write it in a settings file. */
export function formatSettingValue(value: unknown, entry: ValueKind): string {
  if (value === undefined || value === null) return "";
  if (entry.kind === "list") return Array.isArray(value) && value.length === 0 ? "" : stringify(value).trim();
  if (typeof value === "number" && entry.kind === "size") return formatSize(value);
  if (typeof value === "number" && entry.kind === "duration") return formatDuration(value, entry.unit);
  if (typeof value === "object" && "host" in value && "port" in value) {
    const host = String(value.host);
    return `${host.includes(":") ? `[${host}]` : host}:${String(value.port)}`;
  }
  return String(value);
}
