// Builds a resource as a client reads it, with the attributes that it asked for (RFC 7644, section 3.9).

import { dateOf } from "#runtime/clock.ts";
import type { ScimResource, ScimType } from "./rules/scim.ts";
import { isSchemaId, type Path, parsePath } from "./scim-filter.ts";
import type { Member, ScimRecords } from "./scim-records.ts";
import { isSameName, resourceRoots, schemaIds } from "./scim-schemas.ts";
import { type Fields, isObject, readField, toList } from "./scim-values.ts";

export interface ScimReader {
  readonly records: ScimRecords;
  /** The address below which `Users` and `Groups` are. */
  readonly base: string;
}

export interface Selection {
  /** Empty: all. */
  readonly only: readonly Path[];
  readonly without: readonly Path[];
}

const maxSelected = 100;

export function parseSelection(type: ScimType, parameters: Fields): Selection {
  const parse = (name: string): readonly Path[] =>
    toList(readField(parameters, name))
      .flatMap((names) => (typeof names === "string" ? names : "[").split(","))
      .filter((text) => text.trim() !== "")
      .map((text, at) => parsePath(at < maxSelected ? text : "", resourceRoots[type]));
  return { only: parse("attributes"), without: parse("excludedAttributes") };
}

export const locate = (base: string, { type, id }: Member): string => `${base}/${type}s/${id}`;

export function buildWholeView(
  { records, base }: ScimReader,
  resource: ScimResource,
  members?: readonly Member[],
): Fields {
  const { type, id, createdAt, changedAt } = resource;
  const fields = records.decrypt(resource);
  return {
    schemas: [schemaIds[type], ...Object.keys(fields).filter(isSchemaId)],
    id,
    ...fields,
    ...(members && {
      members: members.map((member) => ({ value: member.id, type: member.type, $ref: locate(base, member) })),
    }),
    meta: {
      resourceType: type,
      created: dateOf(createdAt).toISOString(),
      lastModified: dateOf(changedAt).toISOString(),
      location: locate(base, resource),
    },
  };
}

export async function buildView(
  reader: ScimReader,
  resource: ScimResource,
  { only, without }: Selection,
): Promise<Fields> {
  const isMembers = ([first]: Path): boolean => first?.name === "members";
  const hasMembers =
    resource.type === "Group" &&
    (only.length === 0 || only.some(isMembers)) &&
    !without.some((path) => isMembers(path) && path.length === 1);
  const whole = buildWholeView(
    reader,
    resource,
    hasMembers ? await reader.records.listMembers(resource.id) : undefined,
  );
  const chosen = only.length === 0 ? whole : select(whole, only, true);
  return { schemas: whole["schemas"], id: resource.id, ...(select(chosen, without, false) as Fields) };
}

/** Keeps only what the paths name, or with `isKept` false everything else. */
function select(value: unknown, paths: readonly Path[], isKept: boolean): unknown {
  if (paths.some((path) => path.length === 0)) return isKept ? value : undefined;
  if (paths.length === 0 || typeof value !== "object") return isKept ? undefined : value;
  if (!isObject(value)) return toList(value).flatMap((item) => select(item, paths, isKept) ?? []);
  const entries = Object.entries(value).flatMap(([name, inner]) => {
    const below = paths.flatMap(([first, ...rest]) => (isSameName(first?.name ?? "", name) ? [rest] : []));
    const kept = select(inner, below, isKept);
    return kept === undefined ? [] : [[name, kept]];
  });
  return Object.fromEntries(entries);
}
