// Checks the values that a client sends against their attributes, and normalises them for storage. Pure.
import { ScimError } from "./scim-error.ts";
import { isAttributeName, isSchemaId } from "./scim-filter.ts";
import { type Attribute, findSubAttribute, isSameName } from "./scim-schemas.ts";

export type Fields = Record<string, unknown>;

/** The most values in a list, and fields in an object. A group's members are not kept as such a list. */
const maxValues = 100;
const maxDepth = 5;

export const isObject = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Returns the spelling that an object has for a name, since SCIM ignores the case of names. */
export const findFieldName = (fields: Fields, name: string): string | undefined =>
  Object.hasOwn(fields, name) ? name : Object.keys(fields).find((each) => isSameName(each, name));

export function readField(fields: Fields, name: string): unknown {
  const own = findFieldName(fields, name);
  return own === undefined ? undefined : fields[own];
}

export const toList = (value: unknown): unknown[] =>
  Array.isArray(value) ? value : value === undefined || value === null ? [] : [value];

/**
 * Returns the value to keep, or undefined for none: `null`, an empty list and an empty object all mean that.
 * A value without an attribute is kept as it is.
 */
export function normalize(
  value: unknown,
  attribute: Attribute | undefined,
  name: string,
  depth = 0,
): unknown {
  if (depth > maxDepth) throw new ScimError("too-large", name);
  if (!(attribute ? attribute.multiValued : Array.isArray(value))) {
    // Entra ID sends a manager as a list of one.
    const isWrapped = Array.isArray(value) && value.length <= 1;
    return normalizeOne(isWrapped ? value[0] : value, attribute, name, depth);
  }
  const items = toList(value);
  if (items.length > maxValues) throw new ScimError("too-large", name);
  const kept = items.flatMap((item) => normalizeOne(item, attribute, name, depth) ?? []);
  return kept.length === 0 ? undefined : kept;
}

function normalizeOne(
  value: unknown,
  attribute: Attribute | undefined,
  name: string,
  depth: number,
): unknown {
  if (value === null || value === undefined) return undefined;
  const isPlain = typeof value !== "object";
  const type = attribute?.type ?? (isPlain ? undefined : "complex");
  if (type === undefined) return value;
  if (type === "complex" && isObject(value)) return normalizeFields(value, attribute, name, depth);
  // Entra ID also sends a manager as a bare id, and truth values as "True" and "False".
  if (type === "complex" && isPlain && findSubAttribute(attribute, "value"))
    return value === "" ? undefined : { value: String(value) };
  if (type === "boolean" && isPlain && /^(true|false)$/i.test(String(value)))
    return /^t/i.test(String(value));
  if (type !== "complex" && type !== "boolean" && isPlain && typeof value !== "boolean") return String(value);
  throw new ScimError("bad-value", name);
}

function normalizeFields(
  fields: Fields,
  parent: Attribute | undefined,
  outer: string,
  depth: number,
): unknown {
  const entries = Object.entries(fields);
  if (entries.length > maxValues) throw new ScimError("too-large", outer);
  const kept = entries.flatMap(([name, value]) => {
    if (!isAttributeName(name) && !isSchemaId(name)) throw new ScimError("unknown-attribute", name);
    const attribute = findSubAttribute(parent, name);
    const inner = normalize(value, attribute, outer === "" ? name : `${outer}.${name}`, depth + 1);
    return inner === undefined ? [] : [[attribute?.name ?? name, inner]];
  });
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}
