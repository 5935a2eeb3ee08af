// Asks a table of fields what it says besides the audit, so that no list of fields is kept beside it.
import type { FieldFacts, ReleaseFacts } from "./field-table.ts";

export type AnyTable = Readonly<Record<string, "internal" | (object & FieldFacts)>>;

export const hasFact = (table: AnyTable, field: string, fact: keyof FieldFacts): boolean =>
  typeof table[field] === "object" && table[field][fact] === true;

/** Whether a change names a field that the previous release lacks, and so must wait until every box is updated. */
export const namesNewField = (table: AnyTable, change: object): boolean =>
  Object.keys(change).some((field) => hasFact(table, field, "isNew"));

export type DecidingField<Table> = {
  [Field in keyof Table]: Table[Field] extends { readonly decidesRelease: true } ? Field : never;
}[keyof Table];

/** Makes the function that keeps of a record only the fields in which alike records agree, in the table's order. */
export function createDecidingPicker<Table extends Record<string, ReleaseFacts>>(table: Table) {
  const fields = Object.keys(table).filter((field) => table[field]?.decidesRelease === true);
  return <R extends object>(record: R): Pick<R, DecidingField<Table> & keyof R> => {
    const picked: Partial<R> = {};
    for (const field of fields as (keyof R)[]) if (record[field] !== undefined) picked[field] = record[field];
    return picked as R;
  };
}
