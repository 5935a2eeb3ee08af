// Drops a record's empty fields. An empty string, an empty list, false and 0 all mean "no value".

const isEmpty = (value: unknown): boolean =>
  value === undefined ||
  value === "" ||
  value === false ||
  value === 0 ||
  (Array.isArray(value) && value.length === 0);

/** Removes empty fields, except those named in `keptFields`. */
export const withoutEmpty = <T extends object>(record: object, keptFields: readonly string[] = []): T =>
  Object.fromEntries(
    Object.entries(record).filter(([field, value]) => keptFields.includes(field) || !isEmpty(value)),
  ) as T;
