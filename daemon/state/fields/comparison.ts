// Compares two versions of a record by its table of fields.
import { defined } from "#domain/defined.ts";
import { type AuditChange, type AuditValue, compareValues } from "#domain/reports/audit-changes.ts";
import type { ValueFormat } from "./field-table.ts";

/** What a reader of the audit needs to know about one stored field. */
export interface AuditedField<Label = string> extends ValueFormat {
  /** The `field` of its changes. */
  readonly name: string;
  /** The keys of its texts, from the outermost group to the field itself. */
  readonly labels: readonly Label[];
  /** Inside maps and lists, each value is stored as a list that begins with the names of the entries. */
  readonly keys: readonly ValueFormat[];
}

/** A `FieldRule` without the types of its record. */
type Rule =
  "internal" | { readonly isInternal: true } | readonly Rule[] | ValueRule | GroupRule | EntriesRule;
interface ValueRule extends ValueFormat {
  readonly label?: string;
  readonly storedAs?: string;
  readonly otherwise?: AuditValue;
  readonly read?: (value: unknown, parent: unknown) => AuditValue | undefined;
}
interface GroupRule {
  readonly fields: Readonly<Record<string, Rule>>;
  readonly label?: string;
}
interface EntriesRule {
  readonly each: Rule;
  readonly key?: ValueFormat;
  readonly identify?: (entry: unknown) => readonly [id: string, name: string];
}

/** Where a rule stands in its table. */
type Place = Pick<AuditedField, "labels" | "keys"> & { readonly path: readonly string[] };

/** A value, and the object that holds it. */
interface Side {
  readonly value: unknown;
  readonly parent?: unknown;
}

export interface Comparison {
  readonly fields: readonly AuditedField[];
  /** `names` are those of the entries in which the values stand. */
  compare(before: Side, after: Side, names: readonly string[]): AuditChange[];
}

export const createComparison = (table: object): Comparison =>
  fromRule({ fields: table as GroupRule["fields"] }, { path: [], labels: [], keys: [] });

function fromRule(rule: Rule, place: Place): Comparison {
  if (rule === "internal" || "isInternal" in rule) return join([]);
  if ("audit" in rule) return fromValueRule(rule, place);
  if ("fields" in rule) return fromGroupRule(rule, place);
  return "each" in rule ? fromEntriesRule(rule, place) : join(rule.map((part) => fromRule(part, place)));
}

const join = (parts: readonly Comparison[]): Comparison => ({
  fields: parts.flatMap(({ fields }) => fields),
  compare: (before, after, names) => parts.flatMap((part) => part.compare(before, after, names)),
});

const isSame = (before: Side, after: Side): boolean =>
  before.value === after.value || JSON.stringify(before.value) === JSON.stringify(after.value);

function fromGroupRule({ fields, label }: GroupRule, place: Place): Comparison {
  const labels = label === undefined ? place.labels : [...place.labels, label];
  return join(
    Object.entries(fields).map(([field, rule]) => {
      const inner = fromRule(rule, { ...place, labels, path: [...place.path, field] });
      const enter = ({ value }: Side): Side => ({ value: Reflect.get(Object(value), field), parent: value });
      return {
        ...inner,
        compare: (before, after, names) => inner.compare(enter(before), enter(after), names),
      };
    }),
  );
}

function fromEntriesRule({ each, key = { audit: "name" }, identify }: EntriesRule, place: Place): Comparison {
  const inner = fromRule(each, { ...place, keys: [...place.keys, key] });
  const indexEntries = (side: Side) =>
    new Map(
      Object.entries(side.value ?? {}).map(([own, value]: [string, unknown]) => {
        const [id, name] = identify?.(value) ?? [own, own];
        return [id, { name, value }];
      }),
    );
  const absent = { value: undefined };
  return {
    fields: inner.fields,
    compare(before, after, names) {
      const [old, now] = [indexEntries(before), indexEntries(after)];
      return [...new Map([...old, ...now])].flatMap(([id, { name }]) => {
        const sides = [old.get(id) ?? absent, now.get(id) ?? absent] as const;
        return isSame(...sides) ? [] : inner.compare(...sides, [...names, name]);
      });
    },
  };
}

function fromValueRule(rule: ValueRule, { path, labels, keys }: Place): Comparison {
  const { audit, words, storedAs, label = `audit.field.${storedAs}`, read, otherwise } = rule;
  // A labelled group may reuse a table, as the next prices do, so its fields need names of their own.
  const isNamedAsStored = storedAs !== undefined && labels.length === 0;
  const name = isNamedAsStored ? storedAs : [...path, ...(storedAs ? [storedAs] : [])].join(".");
  const readValue = ({ value, parent }: Side): AuditValue | undefined => {
    if (value === undefined) return parent === undefined ? undefined : otherwise;
    if (read) return read(value, parent);
    return audit === "hidden" && typeof value === "object" ? listTexts(value) : (value as AuditValue);
  };
  return {
    fields: [{ name, audit, ...defined({ words }), labels: [...labels, label], keys }],
    compare(before, after, names) {
      const values = compareValues(readValue(before), readValue(after), audit === "hidden");
      if (!values) return [];
      if (names.length === 0) return [{ field: name, ...values }];
      const prefix = (value: AuditValue = []) => [...names, ...[value].flat().map(String)];
      return [{ field: name, before: prefix(values.before), after: prefix(values.after) }];
    },
  };
}

/** Turns a hidden list or map into a value that can be compared, and that is empty if it is. */
const listTexts = (value: object | null): string[] =>
  Object.entries(value ?? {}).map((entry) => JSON.stringify(entry));
