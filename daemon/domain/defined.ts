// Drops undefined fields from an object, for types whose optional fields may be absent but not undefined.

/**
 * For example, `{ ...defined({ printer, price }) }` includes `printer` and `price` only if they are not
 * undefined.
 */
export function defined<Fields extends object>(
  fields: Fields,
): { [Name in keyof Fields]?: Exclude<Fields[Name], undefined> } {
  // A plain loop instead of Object.entries, because this runs in every money decision and must be fast.
  const result: Partial<Fields> = {};
  for (const name in fields) if (fields[name] !== undefined) result[name] = fields[name];
  return result as ReturnType<typeof defined<Fields>>;
}
