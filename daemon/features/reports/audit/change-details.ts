// Describes the details of an audit row in the reader's language: values before and after, fields, rights.
import type { Core } from "#core.ts";
import type { PrinterName } from "#domain/ids.ts";
import type { AuditRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { type AuditChange, type AuditValue, auditFields } from "#domain/reports/audit-changes.ts";
import { findActEntry } from "#domain/reports/audit-entry.ts";
import { printerDisplayName } from "#http/printer-titles.ts";
import { stripUrlCredentials } from "#runtime/logs/log.ts";
import { formatCalendarDay } from "#words/calendar.ts";
import { formatCount, formatMoney, formatPercent, formatWhen } from "#words/format.ts";
import { defaultPriceName } from "#words/money/price-names.ts";
import { type Language, say } from "#words/say.ts";
import { settingOptionText } from "#words/settings.ts";
import { findText, translateKeyword } from "./names.ts";

interface Reader extends Pick<Core, "accounting" | "currency" | "zone"> {
  readonly language: Language;
}

type ValueKind = (typeof auditFields)[AuditChange["field"]];

function formatValue(reader: Reader, kind: ValueKind, value: AuditValue | undefined): string {
  const { language, currency, zone } = reader;
  if (kind === "switch") return say(language, value ? "audit.value.yes" : "audit.value.no");
  if (value === undefined) return say(language, "audit.empty");
  if (kind === "money") return formatMoney(language, money(Number(value)), currency);
  if (kind === "time") return formatWhen(language, Number(value), zone);
  if (kind === "permille")
    return say(language, "audit.percent", { percent: formatPercent(language, Number(value)) });
  if (kind === "number") return formatCount(language, Number(value));
  if (kind === "account") {
    const [role, number] = String(value).split(" ");
    return `${number} (${findText(language, `entries.account.${role}`) ?? role})`;
  }
  return [value]
    .flat()
    .map((name) => (name === "" ? "…" : formatName(reader, kind, String(name))))
    .join(", ");
}

function formatName(reader: Reader, kind: ValueKind, name: string): string {
  const { language } = reader;
  switch (kind) {
    case "place":
      return findText(language, `place.kind.${name}`) ?? name;
    case "tab":
      return findText(language, `place.tab.${name}`) ?? name;
    case "word":
      return translateKeyword(name, language);
    case "language":
      return name.replace(
        /^[a-z]{2,3}$/,
        (code) => new Intl.DisplayNames(language, { type: "language" }).of(code) ?? code,
      );
    case "day":
      return name
        .replace("..", " – ")
        .replaceAll(/(?:\d{4}-)?\d\d-\d\d/g, (day) => formatCalendarDay(language, day));
    case "printer":
      return printerDisplayName(reader, name as PrinterName);
    case "price":
      return name === defaultPriceName ? say(language, "audit.default-price") : name;
    default:
      return name;
  }
}

function formatSettingValue(language: Language, setting: string, value: string): string {
  if (value === "true" || value === "false")
    return translateKeyword(value === "true" ? "yes" : "no", language);
  return value === "∅" ? say(language, "audit.empty") : settingOptionText(language, setting, value);
}

/** Describes a detail that the row holds as text. */
function describeText({ act, subject, detail = "" }: AuditRow, reader: Reader): string[] {
  const text = stripUrlCredentials(detail);
  if (act === "setting changed")
    return [
      text
        .split(" → ")
        .map((value) => formatSettingValue(reader.language, subject, value))
        .join(" → "),
    ];
  if (act === "terminal set") return [formatValue(reader, "printer", text.split(" "))];
  // Such a printer is no device, and has a driver's name for an address.
  return act === "printer set" && /^(?:simulated|counted):/.test(text) ? [] : [text];
}

function formatChange(reader: Reader, { field, before, after }: AuditChange): string {
  // A later version may compare fields that this one does not know.
  const isKnown = Object.hasOwn(auditFields, field);
  const kind = isKnown ? auditFields[field] : "name";
  return say(reader.language, "audit.change", {
    field: isKnown ? say(reader.language, `audit.field.${field}`) : field,
    before: formatValue(reader, kind, before),
    after: formatValue(reader, kind, after),
  });
}

/** Names the fields that were set and whose values the row does not hold, such as a password. */
function listOtherFields(
  { changes = [] }: AuditRow,
  fields: readonly string[],
  language: Language,
): string[] {
  const compared = new Set<string>(changes.map(({ field }) => (field.startsWith("scope") ? "scope" : field)));
  const labels = fields
    .filter((field) => !compared.has(field))
    .map((field) => findText(language, `audit.field.${field}`) ?? say(language, "audit.other-fields"));
  return labels.length === 0
    ? []
    : [say(language, "audit.fields", { fields: [...new Set(labels)].join(", ") })];
}

/** Translates a part such as "print-color no". Any other part is the name of a printer or of a group of them. */
function formatRight(part: string, language: Language): string {
  const [, name, tick] = /^(\S+) (yes|no|never|-)$/.exec(part) ?? [];
  if (name === undefined || tick === undefined) return part;
  return say(language, "audit.fact", {
    name: findText(language, `right.${name}`) ?? name,
    value: tick === "-" ? say(language, "audit.value.inherited") : translateKeyword(tick, language),
  });
}

function describeDetail(row: AuditRow, reader: Reader): string[] {
  const { language } = reader;
  if (!row.detail) return [];
  const parts = row.detail.split(", ");
  switch (findActEntry(row)?.detail) {
    case "text":
      return describeText(row, reader);
    case "words":
      return [parts.map((word) => translateKeyword(word, language)).join(", ")];
    case "fields":
      return listOtherFields(row, parts, language);
    case "rights":
      return parts.map((part) => formatRight(part, language));
    default:
      return [];
  }
}

export const describeAuditDetails = (row: AuditRow, reader: Reader): string[] => [
  ...(row.changes ?? []).map((change) => formatChange(reader, change)),
  ...describeDetail(row, reader),
];
