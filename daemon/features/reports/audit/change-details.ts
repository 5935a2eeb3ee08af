// Describes the details of an audit row in the reader's language: values before and after, fields, rights.

import type { AuditRow } from "#domain/money/ledger.ts";
import { type AuditChange, omittedChanges } from "#domain/reports/audit-changes.ts";
import { findActEntry } from "#domain/reports/audit-entry.ts";
import { formatValue, readChange, type ValueReader } from "#http/audited-values.ts";
import { stripUrlCredentials } from "#runtime/logs/log.ts";
import { findText, translateKeyword } from "#words/keyword-texts.ts";
import { type Language, say } from "#words/say.ts";
import { settingOptionText } from "#words/settings.ts";

function formatSettingValue(language: Language, setting: string, value: string): string {
  if (value === "true" || value === "false")
    return translateKeyword(value === "true" ? "yes" : "no", language);
  return value === "∅" ? say(language, "audit.empty") : settingOptionText(language, setting, value);
}

/** Describes a detail that the row holds as text. */
function describeText({ act, subject, detail = "" }: AuditRow, reader: ValueReader): string[] {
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

function formatChange(reader: ValueReader, act: string, change: AuditChange): string {
  const { language } = reader;
  if (change.field === omittedChanges) return say(language, "audit.omitted", { n: Number(change.after) });
  const { label, entries, values } = readChange(reader, act, change);
  const field = entries.length === 0 ? label : `${label} (${entries.join(", ")})`;
  return values
    ? say(language, "audit.change", { field, ...values })
    : say(language, "audit.changed", { field });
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

function describeDetail(row: AuditRow, reader: ValueReader): string[] {
  const { language } = reader;
  if (row.move) {
    const codeOf = (unit: string | undefined): string =>
      unit
        ? (reader.accounting.query({ name: "unit", kind: "activity", unit })?.unit.code ?? unit)
        : say(language, "audit.empty");
    const values = { before: codeOf(row.move.from), after: codeOf(row.move.activity) };
    return [say(language, "audit.change", { field: say(language, "rule.activity"), ...values })];
  }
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

export function describeAuditDetails(row: AuditRow, reader: ValueReader): string[] {
  const changes = (row.changes ?? []).map((change) => formatChange(reader, row.act, change));
  const isRepeated = (detail: string): boolean =>
    changes.some((change) => change.endsWith(` → ${detail}`) || change.includes(`: ${detail} → `));
  return [...changes, ...describeDetail(row, reader).filter((detail) => !isRepeated(detail))];
}
