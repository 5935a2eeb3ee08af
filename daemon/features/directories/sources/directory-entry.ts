// Reads the fields of a person out of an entry of a directory. Pure.
import type { Entry } from "ldapts";
import { momentOf } from "../../../runtime/clock.ts";
import type { SyncedFields } from "../../../domain/source.ts";
import { textFields } from "../../../domain/person-fields.ts";
import { attributesOf, type DirectoryOptions, type MappedField, unitOfEntry } from "./directory-options.ts";
import { guidText } from "./person-id.ts";
import type { FoundPerson } from "./source-person.ts";

type Mapping = Pick<DirectoryOptions, "attributes" | "preset" | "groupNames">;

/** Names of the groups of an entry, with those that hold them. `given`: distinguished names that the entry itself has. */
export type GroupsOf = (dn: string, login: string, given: readonly string[]) => readonly string[];

/** Reads a person by the mapping of attributes. A field without an attribute is left out: the source does not give it. */
export function personOfEntry(entry: Entry, options: Mapping, groupsOf: GroupsOf): FoundPerson {
  const values = (field: MappedField): readonly string[] =>
    attributesOf(options, field).flatMap((name) => valuesOf(entry, name));
  const gives = (field: MappedField): boolean => attributesOf(options, field).length > 0;
  const [id = "", login = ""] = [values("id")[0], values("login")[0]];
  const fields: SyncedFields = {
    ...Object.fromEntries(
      (["name", ...textFields] as const)
        .filter(gives)
        .map((field) => [field, values(field)[0] ?? (field === "name" ? login : "")]),
    ),
    ...(gives("groups")
      ? { groups: chosen(groupsIn(values("groups"), entry.dn, login, groupsOf), options.groupNames) }
      : {}),
    ...(gives("activities") ? { activities: values("activities").map(lastName) } : {}),
    ...endOf(values("endsAt")[0]),
  };
  return {
    row: login || entry.dn,
    id,
    login,
    fields,
    ...(gives("cards") ? { cards: values("cards") } : {}),
    disabled: attributesOf(options, "disabled").some((name) =>
      valuesOf(entry, name).some((value) => isOff(name, value)),
    ),
  };
}

/** Values of an attribute, whose name servers write with capitals of their own. */
export function valuesOf(entry: Entry, attribute: string): readonly string[] {
  if (attribute === unitOfEntry) return unitsIn(entry.dn).slice(0, 1);
  const known =
    entry[attribute] ??
    entry[Object.keys(entry).find((name) => name.toLowerCase() === attribute.toLowerCase()) ?? ""] ??
    [];
  const all = Array.isArray(known) ? known : [known];
  return all
    .map((value) =>
      typeof value === "string" ? value : value.length === 16 ? guidText(value) : value.toString("hex"),
    )
    .filter(Boolean);
}

/** Parts of a distinguished name, the nearest first: `[["cn", "Martin, Amélie"], ["ou", "3B"], …]`. */
export const partsOf = (dn: string): readonly (readonly [string, string])[] =>
  dn.split(/(?<!\\),/).map((part) => {
    const at = part.indexOf("=");
    return [part.slice(0, at).trim().toLowerCase(), unescaped(part.slice(at + 1).trim())];
  });

/** Undoes escapes: `\2C` and `\,` are a comma; letters beyond ASCII may be written as their bytes. */
const unescaped = (text: string): string =>
  text
    .replace(/(\\[0-9a-fA-F]{2})+/g, (bytes) => Buffer.from(bytes.replaceAll("\\", ""), "hex").toString())
    .replace(/\\(.)/g, "$1");

const unitsIn = (dn: string): readonly string[] =>
  partsOf(dn).flatMap(([type, value]) => (type === "ou" ? [value] : []));

const isDn = (text: string): boolean => /^[A-Za-z][\w.-]*=.+,\s*[A-Za-z][\w.-]*=/.test(text);
/** Name of a group or activity that is given by its place in the directory. */
const lastName = (value: string): string => (isDn(value) ? (partsOf(value)[0]?.[1] ?? value) : value);

const groupsIn = (
  values: readonly string[],
  dn: string,
  login: string,
  groupsOf: GroupsOf,
): readonly string[] => [
  ...values.filter((value) => !isDn(value)),
  ...groupsOf(dn, login, values.filter(isDn)),
];

/** Groups that an administrator named; `*` matches any letters. */
function chosen(groups: readonly string[], names: string | undefined): readonly string[] {
  if (!names) return groups;
  const wanted = names.split(",").map((name) => name.trim().toLowerCase().split("*"));
  return groups.filter((group) => wanted.some((parts) => fits(group.toLowerCase(), parts)));
}

/** Says whether a text is these parts with anything between them: in linear time, whatever was typed. */
function fits(text: string, parts: readonly string[]): boolean {
  const [first = "", ...rest] = parts;
  const last = rest.pop();
  if (last === undefined) return text === first;
  if (!text.startsWith(first) || !text.endsWith(last) || text.length < first.length + last.length)
    return false;
  let at = first.length;
  for (const part of rest) {
    const found = text.indexOf(part, at);
    if (found < 0 || found + part.length > text.length - last.length) return false;
    at = found + part.length;
  }
  return true;
}

/** Bit of `userAccountControl` that switches an account off. */
const accountDisabled = 2;

const isOff = (attribute: string, value: string): boolean =>
  attribute.toLowerCase() === "useraccountcontrol"
    ? (Number(value) & accountDisabled) !== 0
    : !/^(0|false|no|non|active)?$/i.test(value);

/** Ticks of 100 ns from 1601 to 1970, as Active Directory counts. */
const ticksTo1970 = 116_444_736_000_000_000n;
const ticksPerMs = 10_000n;

function endOf(value: string | undefined): SyncedFields {
  if (value === undefined) return {};
  const [, year, month, day, hour = "00", minute = "00"] =
    /^(\d{4})(\d\d)(\d\d)(\d\d)?(\d\d)?[\d.]*Z?$/.exec(value) ?? [];
  const isTicks = /^\d{16,19}$/.test(value);
  // 0 and the largest number there is both mean: never.
  if (isTicks)
    return BigInt(value) >= 2n ** 63n - 1n
      ? {}
      : { endsAt: Number((BigInt(value) - ticksTo1970) / ticksPerMs) };
  const endsAt = momentOf(`${year}-${month}-${day}T${hour}:${minute}:00Z`);
  return Number.isNaN(endsAt) ? {} : { endsAt };
}
