// Picks from a record the fields that its table marks with `decidesRelease: true`. Records that agree in them are
// alike, and a made-up record that stands for them has these fields.
import type { User } from "#domain/people/user.ts";
import type { ReleaseFacts } from "./field-table.ts";
import { budgetFields } from "./limits.ts";
import { unitFields, userFields } from "./people.ts";
import { printerFields } from "./printers.ts";

type DecidingField<Table> = {
  [Field in keyof Table]: Table[Field] extends { readonly decidesRelease: true } ? Field : never;
}[keyof Table];

/** The fields come in the table's order, so alike records give the same JSON. */
function createPicker<Table extends Record<string, ReleaseFacts>>(table: Table) {
  const fields = Object.keys(table).filter((field) => table[field]?.decidesRelease === true);
  return <R extends object>(record: R | undefined): Pick<R, DecidingField<Table> & keyof R> => {
    const picked = {} as R;
    for (const field of fields as (keyof R)[])
      if (record?.[field] !== undefined) picked[field] = record[field];
    return picked;
  };
}

export const pickDeciding = {
  printer: createPicker(printerFields),
  budget: createPicker(budgetFields),
  unit: createPicker(unitFields),
  user: createPicker(userFields),
};

export type UserTraits = Pick<User, DecidingField<typeof userFields>>;
