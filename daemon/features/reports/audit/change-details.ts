// Describes the details of an audit row in the reader's language: values before and after, fields, rights.

import type { Core } from "#core.ts";
import type { BoxId, PrinterName, UserId } from "#domain/ids.ts";
import type { AuditRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { type AuditChange, type AuditValue, omittedChanges } from "#domain/reports/audit-changes.ts";
import { findActEntry } from "#domain/reports/audit-entry.ts";
import { printerDisplayName } from "#http/printer-titles.ts";
import { stripUrlCredentials } from "#runtime/logs/log.ts";
import { findAuditedField } from "#state/fields/audited-records.ts";
import type { ValueFormat } from "#state/fields/field-table.ts";
import { formatCalendarDay } from "#words/calendar.ts";
import { formatCount, formatMoney, formatPercent, formatWhen, toUpperStart } from "#words/format.ts";
import { defaultPriceName } from "#words/money/price-names.ts";
import { formatTimeOfDay, formatWeekday } from "#words/printing/opening-hours.ts";
import { fill, type Language, say } from "#words/say.ts";
import { settingOptionText } from "#words/settings.ts";
import { findText, translateKeyword } from "./names.ts";

interface Reader extends Pick<Core, "accounting" | "currency" | "zone"> {
  readonly language: Language;
}

function formatValue(reader: Reader, format: ValueFormat, value: AuditValue | undefined): string {
  const { language } = reader;
  if (format.audit === "switch") return say(language, value ? "audit.value.yes" : "audit.value.no");
  if (value === undefined) return say(language, "audit.empty");
  // An erased or expired text is empty.
  return [value]
    .flat()
    .map((entry) => (entry === "" ? "…" : formatEntry(reader, format, String(entry))))
    .join(", ");
}

function formatEntry(reader: Reader, { audit, words }: ValueFormat, text: string): string {
  const { accounting, language, currency, zone } = reader;
  switch (audit) {
    case "money":
      return formatMoney(language, money(Number(text)), currency);
    case "time":
      return formatWhen(language, Number(text), zone);
    case "permille":
      return say(language, "audit.percent", { percent: formatPercent(language, Number(text)) });
    case "number":
      return formatCount(language, Number(text));
    case "account": {
      const [role, number] = text.split(" ");
      return `${number} (${findText(language, `entries.account.${role}`) ?? role})`;
    }
    case "word":
      return translateKeyword(text, language, words);
    case "language":
      return text.replace(
        /^[a-z]{2,3}$/,
        (code) => new Intl.DisplayNames(language, { type: "language" }).of(code) ?? code,
      );
    case "day":
      return text
        .replace("..", " – ")
        .replaceAll(/(?:\d{4}-)?\d\d-\d\d/g, (day) => formatCalendarDay(language, day));
    case "hours":
      return formatHours(language, text);
    case "printer":
      return printerDisplayName(reader, text as PrinterName);
    case "price":
      return text === defaultPriceName ? say(language, "audit.default-price") : text;
    case "box":
      return accounting.query({ name: "box", id: text as BoxId })?.name ?? text;
    case "person":
      return accounting.query({ name: "user", id: text as UserId })?.login || say(language, "audit.erased");
    default:
      return stripUrlCredentials(text);
  }
}

/** Reads what `toHoursText` wrote. */
const formatHours = (language: Language, text: string): string =>
  text
    .replace(/^[1-7](?:\+[1-7])*(?= )/, (days) =>
      days.replaceAll(/\d/g, (day) => formatWeekday(language, Number(day), "short")).replaceAll("+", " "),
    )
    .replace(
      /(\d\d:\d\d)-(\d\d:\d\d)/,
      (_, from: string, to: string) =>
        `${formatTimeOfDay(language, from)} – ${formatTimeOfDay(language, to)}`,
    );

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
  if (act === "terminal set") return [formatValue(reader, { audit: "printer" }, text.split(" "))];
  // Such a printer is no device, and has a driver's name for an address.
  return act === "printer set" && /^(?:simulated|counted):/.test(text) ? [] : [text];
}

function formatChange(reader: Reader, act: string, change: AuditChange): string {
  const { language } = reader;
  if (change.field === omittedChanges) return say(language, "audit.omitted", { n: Number(change.after) });
  // A later version may compare fields that this one does not know.
  const known = findAuditedField(act, change);
  const format = known ?? { audit: "name" };
  const keys = known?.keys ?? [];
  const label = known?.labels.map((key) => toUpperStart(fill(language, key, {}))).join(" › ") ?? change.field;
  const names = keys.map((key, n) => formatValue(reader, key, [change.after].flat()[n]));
  const field = names.length === 0 ? label : `${label} (${names.join(", ")})`;
  const [before, after] = [change.before, change.after].map((value) => withoutKeys(value, keys.length));
  if (before === undefined && after === undefined) return say(language, "audit.changed", { field });
  return say(language, "audit.change", {
    field,
    before: formatValue(reader, format, before),
    after: formatValue(reader, format, after),
  });
}

/** Inside a map or a list, a stored value begins with the names of its entries. */
function withoutKeys(value: AuditValue | undefined, count: number): AuditValue | undefined {
  if (typeof value !== "object") return value;
  return value.length > count ? value.slice(count) : undefined;
}

/** Names the fields that were set, but that the row did not compare or found unchanged. */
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
    case "words": {
      // A webhook's topics are spelled like some scopes of a key.
      const prefix = row.act === "webhook set" ? "hook.topic" : undefined;
      return [parts.map((word) => translateKeyword(word, language, prefix)).join(", ")];
    }
    case "fields":
      return listOtherFields(row, parts, language);
    case "rights":
      return row.changes ? [] : parts.map((part) => formatRight(part, language));
    default:
      return [];
  }
}

export function describeAuditDetails(row: AuditRow, reader: Reader): string[] {
  const changes = (row.changes ?? []).map((change) => formatChange(reader, row.act, change));
  const isRepeated = (detail: string): boolean =>
    changes.some((change) => change.endsWith(` → ${detail}`) || change.includes(`: ${detail} → `));
  return [...changes, ...describeDetail(row, reader).filter((detail) => !isRepeated(detail))];
}
