// The type of an entry in the table of references. A field that names another record, and is missing from its
// record's entry, does not compile.
import type * as ids from "#domain/ids.ts";
import type { GroupedPrinter } from "#domain/limits/access-right.ts";
import type { UnitKind } from "#domain/people/organisational-unit.ts";
import type { NamedKind } from "#domain/references.ts";
import type { AuditAct } from "#domain/reports/audit-acts.ts";

/**
 * What becomes of a reference when the thing that it names is removed.
 * - `refuse`: the removal is refused.
 * - `drop`: the name leaves its list or map, or the field is emptied.
 * - `end`: the entry of a list that has the field goes, or else the whole record.
 * - `report`: the name stays, and is a task. For people, who may come back. `off` is as below.
 * - `own-command`: as below, for a name that only passes on: to a successor, or to the account that one is joined to.
 * - `switch-off`: the name leaves a list that has others. Without the last one the entry or record would hold for
 *   everything, so it keeps that name and gets the fields of `off`.
 */
type OnRemoval =
  | { readonly onRemoval: "refuse" | "drop" | "end" | "own-command" }
  | { readonly onRemoval: "switch-off" | "report"; readonly off: object };

/** The field holds a name, a list of names, or a map by names. `Parent` is the object that has the field. */
export type Reference<Parent = never> = OnRemoval & {
  readonly names: NamedKind;
  /** For a field that is such a reference in some records only. */
  readonly only?: (parent: Parent) => boolean;
  /** The name that an absent field stands for. */
  readonly otherwise?: (parent: Parent) => string | undefined;
  /**
   * If the operator names a successor, it takes the place of the removed thing. In a map it keeps an entry of its
   * own, and else gets what the function returns for the removed one's.
   */
  readonly toSuccessor?:
    | true
    | ((entry: object, parent: Parent, successor: GroupedPrinter) => object | undefined);
};

/**
 * A field that the step after each command leaves alone.
 * - `own-name`: it names its own record.
 * - `history`: it says what happened, or belongs to work that is under way.
 * - `own-command`: the command that removes the named thing sees to it, because more than a name has to go.
 * - `kept`: it stays on purpose. The table says why.
 */
type Untouched = "own-name" | "history" | "own-command" | "kept";

type RecordName =
  | (ids.PrinterName | ids.QueueName | ids.PriceName | ids.TerminalName | ids.CopierName | ids.TillName)
  | (ids.ContractName | ids.BoxId | ids.SourceName | ids.ProviderName | ids.UserId);

/** Units and budgets are named by plain strings, so their fields are known by what they are called. */
type NamingWord = UnitKind | "printer" | "purse" | "parent";
type NamingField =
  | `${NamingWord | `${string}${Capitalize<NamingWord>}`}${"" | "s"}`
  | ("activities" | `${string}Activities` | "pays" | "whenClosed");

/** Includes `true` if a field names another record, by itself or by one of its own fields. */
type Names<Field, Value> = Value extends RecordName
  ? true
  : Value extends boolean | number | null | undefined
    ? false
    : Field extends NamingField
      ? true
      : [NamingFieldsOf<Item<Value>>] extends [never]
        ? Item<Value> extends RecordName
          ? true
          : false
        : true;

/** The entry of a list or a map, or else the value itself. */
type Item<Value> = Value extends readonly (infer Entry)[]
  ? Item<NonNullable<Entry>>
  : string extends keyof Value
    ? Value[keyof Value]
    : Value;

/** An owner, such as `{ kind: "group", name }`, names a unit too. */
type NamingFieldsOf<R> = R extends string | number | boolean
  ? never
  :
      | { [Field in keyof R]-?: true extends Names<Field, R[Field]> ? Field : never }[keyof R]
      | (R extends { readonly kind: infer Kind; readonly name: string }
          ? Kind extends UnitKind
            ? "name"
            : never
          : never);

type ValueOf<R, Field> = R extends unknown ? NonNullable<R[Field & keyof R]> : never;

/** One entry for each field that names another record. The entries of a list are described like a single one. */
type ReferenceFields<R> = {
  readonly [Field in NamingFieldsOf<R> & string]:
    | Untouched
    | Reference<R>
    | readonly Reference<R>[]
    | ([NamingFieldsOf<Item<ValueOf<R, Field>>>] extends [never]
        ? never
        : ReferenceFields<Item<ValueOf<R, Field>>>);
};

/** What the table says of a kind of record. All but `fields` is needed only where one of them is a `Reference`. */
export interface RecordReferences<R, Fields = ReferenceFields<R>> {
  readonly fields: Fields;
  /** What refusals and tasks call such a record: the end of the key `thing.NAME`. Units never dangle. */
  readonly thing?: string;
  /** A record's name, as the subject of its audit rows. */
  readonly nameOf?: (record: R) => string;
  /** The key of a record that has one of its own under a prefix. */
  readonly keyOf?: (record: R) => string;
  /** The audit act that tells how such a record has followed a removal. */
  readonly act?: AuditAct;
  /** The record's key holds the name of another, with which it is deleted. */
  readonly keyedBy?: { readonly names: NamedKind; readonly key: (name: string) => string };
}

/** A record that is only a name, or a list of names, has no fields to describe. */
export type ReferenceEntry<R> =
  "history" | (Item<R> extends RecordName ? Untouched : RecordReferences<Item<R>>);

/** Whether a kind of record needs an entry. */
export type NamesOthers<R> = true extends Names<"", R> ? true : false;

export type ReferenceTable<Records> = {
  readonly [Kind in keyof Records as NamesOthers<Records[Kind]> extends true ? Kind : never]: ReferenceEntry<
    Records[Kind]
  >;
};
