// Maps a pushed user to a person, as an account of a cloud is mapped. Pure.

import type { FoundPerson } from "#features/directories/index.ts";
import {
  type Attributes,
  createMapper,
  fullName,
  listAccountAttributes,
  type MappedField,
  mappedFields,
  type ScimOptions,
  scimAttributes,
  windowsUserName,
} from "#features/directories/index.ts";
import { isSchemaId } from "./scim-filter.ts";
import { type Fields, isObject, toList } from "./scim-values.ts";

/**
 * Lists a user's values by the names that a mapping uses. The attributes of extensions go by their short names,
 * and `emails.work` is the value of the item of that type.
 */
export function listPushedAttributes(fields: Fields, groups: readonly string[]): Attributes {
  const entries = Object.entries(fields);
  const extended = entries.flatMap(([name, value]) =>
    isSchemaId(name) && isObject(value) ? Object.entries(value) : [],
  );
  const own = [...extended, ...entries.filter(([name]) => !isSchemaId(name))];
  const typed = own.flatMap(([name, value]) =>
    toList(value)
      .filter(isObject)
      .flatMap(({ type, ...item }) =>
        typeof type === "string" ? [[`${name}.${type}`, item["value"] ?? item]] : [],
      ),
  );
  const { givenName = "", familyName = "" } = (fields["name"] ?? {}) as Record<string, string>;
  const properties = Object.fromEntries([...typed, ...own, [fullName, `${givenName} ${familyName}`.trim()]]);
  if (String(fields["userName"]).includes("\\")) properties[windowsUserName] = fields["userName"];
  // A name like `SCHOOL\nora` gives the login `nora`.
  const address = String(fields["userName"]).split("\\").at(-1) ?? "";
  return listAccountAttributes({ address, units: [], properties }, groups);
}

export function resolveScimAttributes({ attributes }: ScimOptions): Readonly<Record<MappedField, string>> {
  const none = Object.fromEntries(mappedFields.map((field) => [field, ""])) as Record<MappedField, string>;
  return { ...none, ...scimAttributes, ...attributes };
}

export function createScimMapper(
  options: ScimOptions,
): (id: string, fields: Fields, groups: readonly string[]) => FoundPerson {
  const map = createMapper(resolveScimAttributes(options), options.groupNames);
  return (id, fields, groups) =>
    map(
      { id, address: String(fields["userName"]), state: fields["active"] === false ? "disabled" : "active" },
      listPushedAttributes(fields, groups),
    );
}
