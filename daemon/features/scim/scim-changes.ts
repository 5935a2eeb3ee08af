// Applies what a POST, a PUT or a PATCH says to the attributes of a resource (RFC 7644, section 3.5). Pure.
import type { ScimType } from "./rules/scim.ts";
import { ScimError } from "./scim-error.ts";
import { type Filter, isSchemaId, type Path, parsePath, resolveName, type Step } from "./scim-filter.ts";
import { foldCase, matches } from "./scim-matching.ts";
import { findSubAttribute, nameAttributes, resourceRoots } from "./scim-schemas.ts";
import { type Fields, findFieldName, isObject, normalize, readField, toList } from "./scim-values.ts";

const verbs = ["add", "replace", "remove"] as const;

export interface Operation {
  readonly verb: (typeof verbs)[number];
  readonly path: Path;
  readonly value: unknown;
}

/** The most operations of one request, apart from those on a group's members. */
const maxOperations = 300;
/** Encrypted, a resource of this size still fits a record. */
const maxResourceBytes = 32_000;

/** Turns a whole resource into the operations that fill an empty one. */
export function parseResource(type: ScimType, body: Fields): readonly Operation[] {
  return Object.entries(body).flatMap(([name, value]): Operation[] => {
    const isExtension = isSchemaId(name) && isObject(value) && !/:(User|Group)$/i.test(name);
    const path = isExtension ? [{ name, attribute: undefined }] : resolveName(name, resourceRoots[type]);
    if (!path && value !== null) throw new ScimError("unknown-attribute", name);
    if (path?.length === 0) throw new ScimError("unknown-attribute", name);
    // The standard says to ignore what is read-only, so that a client can send back what it has read.
    return !path || value === null || path[0]?.attribute?.mutability === "readOnly"
      ? []
      : [{ verb: "replace", path, value }];
  });
}

export function parsePatch(type: ScimType, id: string, body: Fields): readonly Operation[] {
  const sent = readField(body, "Operations");
  if (!Array.isArray(sent) || sent.length === 0 || !sent.every(isObject))
    throw new ScimError("no-operations");
  return sent
    .flatMap((operation) => parseOperation(type, operation))
    .filter(({ path: [first], value }) => {
      if (first?.attribute?.mutability !== "readOnly") return true;
      // Okta repeats the id with a group's new name.
      if (first.name === "schemas" || (first.name === "id" && value === id)) return false;
      throw new ScimError("read-only", first.name);
    });
}

function parseOperation(type: ScimType, operation: Fields): readonly Operation[] {
  const [op, text, value] = ["op", "path", "value"].map((name) => readField(operation, name));
  const verb = verbs.find((each) => typeof op === "string" && each === op.toLowerCase());
  if (!verb) throw new ScimError("unknown-operation", typeof op === "string" ? op : "");
  if (verb !== "remove" && value === undefined) throw new ScimError("value-missing", "value");
  if (text && typeof text !== "string") throw new ScimError("bad-path");
  const root = resourceRoots[type];
  const path = typeof text === "string" && text !== "" ? parsePath(text, root) : [];
  if (path.length > 0) return [{ verb, path, value }];
  if (verb === "remove") throw new ScimError("no-target");
  if (!isObject(value)) throw new ScimError("bad-value", "value");
  return Object.entries(value).map(([name, inner]) => {
    const innerPath = parsePath(name, root);
    if (innerPath.length === 0) throw new ScimError("bad-path", name);
    return { verb, path: innerPath, value: inner };
  });
}

export const isAboutMembers = ({ path }: Pick<Operation, "path">): boolean => path[0]?.name === "members";

/** Returns the attributes after the operations. A password is never kept, and members are kept apart. */
export function applyOperations(type: ScimType, before: Fields, operations: readonly Operation[]): Fields {
  const own = operations.filter((each) => !isAboutMembers(each) && each.path[0]?.name !== "password");
  if (own.length > maxOperations) throw new ScimError("too-large", "Operations");
  let fields = structuredClone(before);
  for (const operation of own) {
    apply(fields, operation);
    fields = (normalize(fields, resourceRoots[type], "") ?? {}) as Fields;
    if (Buffer.byteLength(JSON.stringify(fields)) > maxResourceBytes) throw new ScimError("too-large", type);
  }
  // Removing `active` is refused, because a missing value would enable a disabled user.
  if (before["active"] !== undefined && fields["active"] === undefined)
    throw new ScimError("value-missing", "active");
  const name = fields[nameAttributes[type]];
  if (typeof name !== "string" || name.trim() === "")
    throw new ScimError("value-missing", nameAttributes[type]);
  return fields;
}

function apply(target: Fields, operation: Operation): void {
  const { verb, value, path } = operation;
  const [step, ...rest] = path as readonly [Step, ...Step[]];
  const { attribute, filter } = step;
  const name = findFieldName(target, step.name) ?? step.name;
  const current = readField(target, name);
  const isList = attribute?.multiValued ?? (!attribute && Array.isArray(current));
  if (filter || (isList && rest.length > 0)) {
    target[name] = changeItems(toList(current), step, { ...operation, path: rest });
  } else if (rest.length > 0) {
    if (current !== undefined && !isObject(current)) throw new ScimError("bad-path", name);
    target[name] = current ?? {};
    apply(target[name] as Fields, { ...operation, path: rest });
  } else if (verb === "remove") {
    const named = isList ? toList(normalize(value, attribute, name)).map(identify) : [];
    target[name] =
      named.length > 0 ? toList(current).filter((item) => !named.includes(identify(item))) : undefined;
  } else if (!isList && isObject(value) && isObject(current)) {
    mergeInto(current, step, operation);
  } else if (isList && verb === "add") {
    const added = toList(normalize(value, attribute, name));
    const isRepeated = (item: unknown): boolean =>
      added.some((each) => identify(each) === identify(item) && typeOf(each) === typeOf(item));
    target[name] = withOnePrimary([...toList(current).filter((item) => !isRepeated(item)), ...added], added);
  } else target[name] = normalize(value, attribute, name);
}

/** Sets the inner attributes that an operation's value names, and leaves the others. */
function mergeInto(target: Fields, { name: outer, attribute }: Step, { verb, value }: Operation): void {
  if (!isObject(value)) throw new ScimError("bad-value", outer);
  normalize(value, attribute, outer);
  for (const [name, inner] of Object.entries(value))
    apply(target, { verb, path: [{ name, attribute: findSubAttribute(attribute, name) }], value: inner });
}

/** Applies the rest of an operation's path to the list items that this step's filter selects. */
function changeItems(items: readonly unknown[], step: Step, operation: Operation): readonly unknown[] {
  const { filter } = step;
  const { verb, path, value } = operation;
  const chosen = items.filter(isObject).filter((item) => !filter || matches(item, filter));
  const isCleared = verb === "remove" || value === null;
  if (isCleared && (path.length === 0 || path[0]?.name === "value"))
    return items.filter((item) => !chosen.includes(item as Fields));
  // Entra ID sets `emails[type eq "work"].value` also where there is no such address yet.
  const made = chosen.length === 0 && !isCleared ? [filter ? describeMatch(filter) : {}] : [];
  for (const item of [...chosen, ...made])
    if (path.length > 0) apply(item, operation);
    else mergeInto(item, step, { ...operation, value: toList(value)[0] });
  return withOnePrimary([...items, ...made], [...chosen, ...made]);
}

/** Builds the item that a filter of equalities describes. */
function describeMatch(filter: Filter): Fields {
  if ("join" in filter && filter.join === "and") return Object.assign({}, ...filter.parts.map(describeMatch));
  if ("join" in filter || filter.operator !== "eq" || filter.path.length !== 1)
    throw new ScimError("no-target");
  const [{ name, attribute }] = filter.path as readonly [Step];
  return { [name]: normalize(filter.value, attribute, name) };
}

const identify = (item: unknown): string =>
  foldCase(JSON.stringify((isObject(item) ? item["value"] : undefined) ?? item));
const typeOf = (item: unknown): unknown => (isObject(item) ? item["type"] : undefined);
const isPrimary = (item: unknown): item is Fields => isObject(item) && item["primary"] === true;

/** When an item becomes primary, the other items of its list stop being primary. */
const withOnePrimary = (items: readonly unknown[], changed: readonly unknown[]): readonly unknown[] =>
  changed.some(isPrimary)
    ? items.map((item) => (isPrimary(item) && !changed.includes(item) ? { ...item, primary: false } : item))
    : items;
