// Shows a changed field's label and values in the reader's language, for the audit log and for previews.
import type { Core } from "#core.ts";
import type { BoxId, PrinterName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { AuditChange, AuditValue } from "#domain/reports/audit-changes.ts";
import { stripUrlCredentials } from "#runtime/logs/log.ts";
import { findAuditedField } from "#state/fields/audited-records.ts";
import type { ValueFormat } from "#state/fields/field-table.ts";
import { formatCalendarDay } from "#words/calendar.ts";
import { formatCount, formatMoney, formatPercent, formatWhen, toUpperStart } from "#words/format.ts";
import { findText, translateKeyword } from "#words/keyword-texts.ts";
import { defaultPriceName } from "#words/money/price-names.ts";
import { formatTimeOfDay, formatWeekday } from "#words/printing/opening-hours.ts";
import { fill, type Language, say } from "#words/say.ts";
import { printerDisplayName } from "./printer-titles.ts";

export interface ValueReader extends Pick<Core, "accounting" | "currency" | "zone"> {
  readonly language: Language;
}

interface ShownChange {
  readonly label: string;
  /** The names of the entries of maps and lists in which the field stands. */
  readonly entries: readonly string[];
  /** Absent for a secret. */
  readonly values?: { readonly before: string; readonly after: string };
}

export function readChange(reader: ValueReader, act: string, change: AuditChange): ShownChange {
  // A later version may compare fields that this one does not know.
  const known = findAuditedField(act, change);
  const format = known ?? { audit: "name" };
  const keys = known?.keys ?? [];
  const label =
    known?.labels.map((key) => toUpperStart(fill(reader.language, key, {}))).join(" › ") ?? change.field;
  const entries = keys.map((key, n) => formatValue(reader, key, [change.after].flat()[n]));
  const [before, after] = [change.before, change.after].map((value) => withoutKeys(value, keys.length));
  if (before === undefined && after === undefined) return { label, entries };
  const values = { before: formatValue(reader, format, before), after: formatValue(reader, format, after) };
  return { label, entries, values };
}

/** Inside a map or a list, a stored value begins with the names of its entries. */
function withoutKeys(value: AuditValue | undefined, count: number): AuditValue | undefined {
  if (typeof value !== "object") return value;
  return value.length > count ? value.slice(count) : undefined;
}

export function formatValue(reader: ValueReader, format: ValueFormat, value: AuditValue | undefined): string {
  const { language } = reader;
  if (format.audit === "switch") return say(language, value ? "audit.value.yes" : "audit.value.no");
  if (value === undefined) return say(language, "audit.empty");
  // An erased or expired text is empty.
  return [value]
    .flat()
    .map((entry) => (entry === "" ? "…" : formatEntry(reader, format, String(entry))))
    .join(", ");
}

function formatEntry(reader: ValueReader, { audit, words }: ValueFormat, text: string): string {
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
