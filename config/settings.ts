// Lists the settings of a box by their names, with how a value is written: for a form.
import { stringify } from "yaml";
import { defaults } from "./load.ts";
import { valueAt } from "./problems.ts";
import type { Entry, SettingDescription } from "./entries.ts";
import { configSchema } from "./schema.ts";
import { durationText, sizeText } from "./values.ts";
import { explained, fieldsOf, type Path, pathText } from "./walk.ts";
import type { z } from "zod";

export interface Setting extends Required<Pick<SettingDescription, "what" | "mustBe" | "example" | "entry">> {
  /** "spool.holdHours" */
  readonly name: string;
  /** "spool"; "" for those at the top. */
  readonly section: string;
  readonly path: Path;
  readonly secret: boolean;
  /** Default as a person writes it; "" where there is none. */
  readonly standard: string;
}

const text: Entry = { kind: "text" };

/** Settings that a school changes first, in the order of the form; all others are folded away there. */
export const usualSettings: readonly string[] = [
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
 * Settings in effect at once: their readers take them from the running `config` each time, or are told by `follow`. All others are read when the
 * box starts: where it listens, how much it holds, its currency and time zone.
 */
export const takenAtOnce: ReadonlySet<string> = new Set([
  "terminals",
  "devices.cctalkPin",
  "box.name",
  "language",
  "names",
  "network.proxy",
  "receipts.issuer",
  "paper.sheetsPerTree",
  "paper.source",
  "network.withoutProxy",
  "network.authority",
  "people.printFromAnywhere",
  "clouds.nextcloud",
  "log.syslog",
  "mail.anomalies",
  ...["mail", "mail.second", "mail.third"].flatMap((section) =>
    ["server", "port", "encryption", "user", "password", "sender"].map((name) => `${section}.${name}`),
  ),
  ...(["address", "onlyEncrypted", "server", "port", "encryption", "user", "password"] as const).map(
    (name) => `mailToPrint.${name}`,
  ),
  "registration.open",
  "registration.domains",
  "registration.group",
  "scans.keepDays",
  "visits.open",
  "visits.queue",
  "visits.group",
  "spool.holdHours",
  "spool.keepPrintedHours",
  "spool.markSentTwice",

  "messages.printed",
  "messages.refunded",
  "messages.expired",
  "messages.creditLow",
  "messages.refused",
  "messages.lowCreditHundredths",
]);

/** The form of the file cannot be chosen. */
const isChosen = (name: string): boolean => name !== "version";

export const settings: readonly Setting[] = leaves(configSchema, []);

function leaves(section: z.ZodType, path: Path): Setting[] {
  return Object.entries(fieldsOf(section) ?? {}).flatMap(([step, schema]) => {
    const here = [...path, step];
    if (fieldsOf(schema) !== undefined) return leaves(schema, here);
    const about = explained(schema);
    if (about === undefined || !isChosen(pathText(here))) return [];
    const { what, mustBe, example, entry = text, secret = false } = about;
    const standard = writtenText(valueAt(defaults, here), entry);
    return [
      {
        name: pathText(here),
        section: pathText(path),
        path: here,
        what,
        mustBe,
        example,
        entry,
        secret,
        standard,
      },
    ];
  });
}

/** A value as a person writes it. */
export function writtenText(value: unknown, entry: Entry): string {
  if (value === undefined || value === null) return "";
  if (entry.kind === "list") return Array.isArray(value) && value.length === 0 ? "" : stringify(value).trim();
  if (typeof value === "number" && entry.kind === "size") return sizeText(value);
  if (typeof value === "number" && entry.kind === "duration") return durationText(value, entry.unit);
  if (typeof value === "object" && "host" in value && "port" in value) {
    const host = String(value.host);
    return `${host.includes(":") ? `[${host}]` : host}:${String(value.port)}`;
  }
  return String(value);
}
