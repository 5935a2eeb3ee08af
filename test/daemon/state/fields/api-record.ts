// Holds the schemas of the API to a table of fields. If `holdToApi` does not compile, a field of the table is
// missing from a schema: add it there, or give the reason why it is absent.
import type { z } from "zod";
import type { EditedField } from "#state/fields/field-table.ts";

type KeyOf<Value> = Value extends unknown ? keyof Value : never;
type ValueOf<Value, Key> = Value extends unknown ? Value[Key & keyof Value] : never;
type ItemOf<Value> = Value extends readonly (infer Item)[] ? Item : NonNullable<Value>;

/** The table of a field that has fields itself, or is a list of such. */
type InnerTable<Rule> = Rule extends { readonly fields: infer Table }
  ? Table
  : Rule extends { readonly identify: unknown; readonly each: { readonly fields: infer Table } }
    ? Table
    : never;

/** The paths, such as `refill.ceiling`, of the edited fields that a value lacks. */
type Absent<Table, Value> = [Table] extends [never]
  ? never
  : {
      [Field in EditedField<Table> & string]: Field extends KeyOf<ItemOf<Value>>
        ? `${Field}.${Absent<InnerTable<Table[Field]>, ValueOf<ItemOf<Value>, Field>> & string}`
        : Field;
    }[EditedField<Table> & string];

/** A reason for each absent field and for no other, so that an outdated one does not compile either. */
type Reasons<Path> = [Path] extends [never] ? Record<string, never> : Record<Path & string, string>;

export interface ApiRecord {
  readonly table: object;
  /** The file under `daemon/features/` and the function that shows the record, unless that is its own answer. */
  readonly view: `${string}.ts ${string}` | "none";
}

/** `takes` are the bodies that together set the record, and `shows` the answers that together show it. */
export const holdToApi = <
  Table extends object,
  const Taken extends readonly z.ZodType[],
  const Shown extends readonly z.ZodType[],
>(
  table: Table,
  api: {
    readonly takes: Taken;
    readonly shows: Shown;
    readonly view: ApiRecord["view"];
    readonly notTaken: NoInfer<Reasons<Absent<Table, z.input<Taken[number]>>>>;
    readonly notShown: NoInfer<Reasons<Absent<Table, z.output<Shown[number]>>>>;
  },
): ApiRecord => ({ table, view: api.view });
