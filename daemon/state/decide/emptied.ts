// Records without their empty fields: an empty text, an empty list, no or 0 say that there is none.

const isEmpty = (value: unknown): boolean =>
  value === undefined ||
  value === "" ||
  value === false ||
  value === 0 ||
  (Array.isArray(value) && value.length === 0);

/** Removes empty fields, but for those of `kept`. */
export const withoutEmpty = <T extends object>(record: object, kept: readonly string[] = []): T =>
  Object.fromEntries(
    Object.entries(record).filter(([field, value]) => kept.includes(field) || !isEmpty(value)),
  ) as T;
