// Asks a table of fields what it says besides the audit, so that no list of fields is kept beside it.
import type { FieldFacts } from "./field-table.ts";

export type AnyTable = Readonly<Record<string, "internal" | (object & FieldFacts)>>;

export const hasFact = (table: AnyTable, field: string, fact: keyof FieldFacts): boolean =>
  typeof table[field] === "object" && table[field][fact] === true;

export const listFieldsWith = <Table extends AnyTable>(table: Table, fact: keyof FieldFacts) =>
  Object.keys(table).filter((field) => hasFact(table, field, fact)) as (keyof Table & string)[];

/** Whether a change names a field that the previous release lacks, and so must wait until every box is updated. */
export const namesNewField = (table: AnyTable, change: object): boolean =>
  Object.keys(change).some((field) => hasFact(table, field, "isNew"));

/** Whether a change removes one of the table's bounds, or moves it outwards. */
export function loosensBound(table: AnyTable, before: object = {}, after: object): boolean {
  const values = new Map(Object.entries(after));
  return Object.entries(before).some(([field, was]) => {
    const bound = typeof table[field] === "object" && table[field].bound;
    const now = values.get(field);
    return bound && (now === undefined || (bound === "upper" ? now > was : now < was));
  });
}

/** Drops the table's edited fields. Its internal ones stay, and so do fields that it does not know. */
export const withoutEdited = <R extends object>(record: R | undefined, table: AnyTable): Partial<R> =>
  Object.fromEntries(
    Object.entries(record ?? {}).filter(
      ([field]) => typeof table[field] !== "object" || "isInternal" in table[field],
    ),
  ) as Partial<R>;
