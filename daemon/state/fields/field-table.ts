// The type of a table of fields. Each record that an operator edits has one, which says how the audit shows
// each field. A field that is missing from its table does not compile.
import type { AuditValue } from "#domain/reports/audit-changes.ts";

/** How the audit shows a value, or each entry of a list. */
type ValueKind =
  /** A name by which other records refer to something. It is shown as it is, and never expires. */
  | "name"
  /** Typed text that may mention a person. It is erased with that person, and expires with the log's names. */
  | "text"
  /** A secret or personal data. The row says only that it changed. */
  | "hidden"
  /** A keyword, which is translated. */
  | "word"
  | "switch"
  | "number"
  | "money"
  | "permille"
  | "time"
  | "day"
  | "hours"
  | "language"
  | "account"
  | "printer"
  | "price"
  | "box"
  | "person";

export interface ValueFormat {
  readonly audit: ValueKind;
  /** For a `word`: what precedes it in the key of its text. */
  readonly words?: string;
}

/**
 * A row names a field by its path in the record, and `label` is the key of its text. The first fields that the
 * audit compared are instead `storedAs` a name of their own, and their text is `audit.field.NAME`.
 */
type Naming = { readonly label: string } | { readonly storedAs: string };

type Reader<Value, Parent> = (value: Value, parent: Parent) => AuditValue | undefined;

/** A value that a row cannot hold as it is needs `read`. `otherwise` is what an absent field means. */
type ValueRule<Value, Parent> = ValueFormat &
  Naming & { readonly otherwise?: AuditValue } & ([Value] extends [AuditValue]
    ? { readonly read?: Reader<Value, Parent> }
    : { readonly read: Reader<Value, Parent> } | { readonly audit: "hidden" });

/** A field that has fields itself. Its `label`, if any, precedes theirs. */
interface GroupRule<Value> {
  readonly fields: FieldTable<Extract<Value, object>>;
  readonly label?: string;
}

/** A map, or a list of named entries, that is compared entry by entry. `key` says how an entry's name is shown. */
type EntriesRule<Value> = { readonly key?: ValueFormat } & ([Value] extends [readonly (infer Entry)[]]
  ? {
      readonly each: FieldRule<Entry>;
      readonly identify: (entry: Entry) => readonly [id: string, name: string];
    }
  : { readonly each: FieldRule<NonNullable<Value[keyof Value]>> });

type SingleRule<Value, Parent> = ValueRule<Value, Parent> | GroupRule<Value> | EntriesRule<Value>;

export interface FieldFacts {
  /** An empty text or list, `false` or 0 is stored. In any other field, such a value removes the field. */
  readonly keepsEmpty?: true;
  /** The previous release lacks the field, which is therefore refused until every box is updated. */
  readonly isNew?: true;
  /** The field only holds something back, from above or from below. A switch that forbids is an upper bound. */
  readonly bound?: "upper" | "lower";
  /** Of a user: the export of their personal data leaves it out. */
  readonly isSecret?: true;
  /** Of a copier: it says which machine is counted, or how, so a change voids the copier's test. */
  readonly voidsTrial?: boolean;
}

/** `internal` is a field that no operator edits: the record's name, its version, what a box measures. */
type FieldRule<Value, Parent = unknown> =
  "internal" | (SingleRule<Value, Parent> & FieldFacts) | readonly SingleRule<Value, Parent>[];

/** Unlike `keyof`, these two include the fields that only some members of a union have. */
type FieldOf<Record> = Record extends unknown ? keyof Record : never;
type ValueOf<Record, Field> = Record extends unknown ? Record[Field & keyof Record] : never;

export type FieldTable<Record> = {
  readonly [Field in FieldOf<Record>]: FieldRule<NonNullable<ValueOf<Record, Field>>, Record>;
};

export interface ReleaseFacts {
  /**
   * Whether the field can change a job's price, its payer, or whether it may print. Records that agree in all such
   * fields share one check of a job. `indirectly`: the code that groups them looks at the field's effect instead.
   */
  readonly decidesRelease: boolean | "indirectly";
}

/** The table of a record of which many are checked as one. Its internal fields too say whether they decide. */
export type ReleaseTable<Record> = {
  readonly [Field in keyof Record]-?: ReleaseFacts &
    (Exclude<FieldRule<NonNullable<Record[Field]>, Record>, string> | { readonly isInternal: true });
};

/** Internal fields of such a table. */
export const inert = { decidesRelease: false, isInternal: true } as const;
export const indirect = { decidesRelease: "indirectly", isInternal: true } as const;

/** The fields of a table that an operator edits. */
export type EditedField<Table> = {
  [Field in keyof Table]: Table[Field] extends "internal" | { readonly isInternal: true } ? never : Field;
}[keyof Table];

/** Fields that are left out stay as they are. `null` removes one, and so does an empty value unless it is kept. */
export type ChangeOf<Record, Field extends keyof Record> = {
  readonly [Each in Field]?: Record[Each] extends true | undefined
    ? boolean
    : NonNullable<Record[Each]> | null;
};

/** The keys of all texts that a rule needs. */
export type LabelOf<Rule> = Rule extends readonly (infer Part)[]
  ? LabelOf<Part>
  :
      | (Rule extends { readonly label: infer Label } ? Label : never)
      | (Rule extends { readonly storedAs: infer Name extends string } ? `audit.field.${Name}` : never)
      | (Rule extends { readonly fields: infer Table } ? LabelOf<Table[keyof Table]> : never)
      | (Rule extends { readonly each: infer Entry } ? LabelOf<Entry> : never);

/** Reads a default value as absent, so that a form which sends it (a sheet at 0.00) shows no change. */
export const unless =
  (usual: AuditValue) =>
  (value: AuditValue): AuditValue | undefined =>
    value === usual ? undefined : value;

/** Rules for fields that many records have. */
export const title = { audit: "text", label: "place.title" } as const;
export const within = {
  label: "audit.label.within",
  fields: {
    sites: { audit: "name", label: "audit.field.site" },
    departments: { audit: "name", label: "audit.field.department" },
  },
} as const;
