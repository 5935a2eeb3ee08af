// Leaves out fields without a value, for objects whose optional fields are absent, never undefined. PURE.

/** `{ ...defined({ printer, price }) }` has a printer and a price where these are known. */
export function defined<Fields extends object>(
  fields: Fields,
): { [Name in keyof Fields]?: Exclude<Fields[Name], undefined> } {
  // A loop, not lists of entries: every decision about money comes through here.
  const kept: Partial<Fields> = {};
  for (const name in fields) if (fields[name] !== undefined) kept[name] = fields[name];
  return kept as ReturnType<typeof defined<Fields>>;
}
