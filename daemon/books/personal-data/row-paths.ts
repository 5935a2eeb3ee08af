// Reads and changes values inside a ledger row by their path, such as `closing.budgets.3.title`.

export type RowPath = `${string}.${string}`;

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

export const readPath = (row: object, path: string): unknown =>
  path
    .split(".")
    .reduce<unknown>(
      (value, key) => (isObject(value) && Object.hasOwn(value, key) ? Reflect.get(value, key) : undefined),
      row,
    );

/** Returns a copy of the row with these values. A path that the row lacks is ignored. */
export function withValues<T extends object>(
  row: T,
  values: readonly (readonly [path: string, value: unknown])[],
): T {
  if (values.length === 0) return row;
  const copy = JSON.parse(JSON.stringify(row)) as T;
  for (const [path, value] of values) {
    const dot = path.lastIndexOf(".");
    const parent = dot < 0 ? copy : readPath(copy, path.slice(0, dot));
    const key = path.slice(dot + 1);
    if (isObject(parent) && Object.hasOwn(parent, key)) Reflect.set(parent, key, value);
  }
  return copy;
}

/** Lists the paths of the texts at any depth of a value, which itself stands at `path`. */
export const listTextPaths = (value: unknown, path: string): RowPath[] =>
  Object.entries(isObject(value) ? value : {}).flatMap(([key, part]) =>
    typeof part === "string" ? [`${path}.${key}` as const] : listTextPaths(part, `${path}.${key}`),
  );
