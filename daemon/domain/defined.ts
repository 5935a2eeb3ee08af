// Drops undefined fields from an object, for types whose optional fields may be absent but not undefined.

/**
 * For example, `{ ...defined({ printer, price }) }` includes `printer` and `price` only if they are not
 * undefined.
 */
export function defined<Fields extends object>(
  fields: Fields,
): { [Name in keyof Fields]?: Exclude<Fields[Name], undefined> } {
  // This runs in every money decision. Object.entries is slow, and with `for … in` the V8 of Node 24 discards
  // the optimised code of every caller again and again.
  const result: Partial<Fields> = {};
  for (const name of Object.keys(fields) as (keyof Fields)[]) {
    const value = fields[name];
    if (value !== undefined) result[name] = value;
  }
  return result as ReturnType<typeof defined<Fields>>;
}
