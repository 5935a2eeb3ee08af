// Leaves out fields without a value, for requests and properties whose optional fields are absent, never undefined.

/** Drops undefined fields: `{ ...defined({ from, to }) }` has each of the two where it is known. */
export const defined = <Fields extends object>(
  fields: Fields,
): { [Name in keyof Fields]?: Exclude<Fields[Name], undefined> } =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as ReturnType<
    typeof defined<Fields>
  >;
