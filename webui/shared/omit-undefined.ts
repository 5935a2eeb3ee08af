// Removes undefined fields, for requests and props whose optional fields must be omitted rather than
// undefined.

/**
 * Drops undefined fields: `{ ...omitUndefined({ from, to }) }` includes each of the two only if it has a
 * value.
 */
export const omitUndefined = <Fields extends object>(
  fields: Fields,
): { [Name in keyof Fields]?: Exclude<Fields[Name], undefined> } =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as ReturnType<
    typeof omitUndefined<Fields>
  >;
