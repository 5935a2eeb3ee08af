// Drops a record's empty fields. An empty string, an empty list, false and 0 all mean "no value".
import { type AnyTable, hasFact } from "./field-facts.ts";

const isEmpty = (value: unknown): boolean =>
  value === "" || value === false || value === 0 || (Array.isArray(value) && value.length === 0);

/** Removes the fields that are undefined or null, and the empty ones unless the record's table keeps them. */
export const withoutEmpty = <T extends object>(record: object, table: AnyTable = {}): T =>
  Object.fromEntries(
    Object.entries(record).filter(
      ([field, value]) =>
        value !== undefined && value !== null && (!isEmpty(value) || hasFact(table, field, "keepsEmpty")),
    ),
  ) as T;
