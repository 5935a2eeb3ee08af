// Groups of a directory and the groups that hold them: read once for a run, then looked up for each person.
import { type Client, type Entry, FilterParser } from "ldapts";
import { attributesOf, type DirectoryOptions } from "./directory-options.ts";
import { type GroupsOf, partsOf, valuesOf } from "./directory-entry.ts";

/** Attributes of a group that name its members: by these the way goes up from a person. */
const memberAttributes = ["member", "uniqueMember", "memberUid"];
const isMemberSide = (attribute: string): boolean =>
  memberAttributes.some((each) => each.toLowerCase() === attribute.toLowerCase());

const groupsFilter =
  "(|(objectClass=group)(objectClass=groupOfNames)(objectClass=groupOfUniqueNames)(objectClass=posixGroup))";

interface Group {
  readonly name: string;
  /** Groups that it belongs to. */
  readonly parents: readonly string[];
}

/** Servers write the same name with other capitals and spaces. */
const keyOf = (dn: string): string => dn.toLowerCase().replaceAll(/\s*([,=])\s*/g, "$1");

const noGroups: GroupsOf = () => [];

/** Throws what the search throws. */
export async function readGroups(client: Client, options: DirectoryOptions): Promise<GroupsOf> {
  const [side] = attributesOf(options, "groups").filter(
    (name) => isMemberSide(name) || name.toLowerCase() === "memberof",
  );
  if (side === undefined) return noGroups;
  // Active Directory cuts long lists of members short, so there each group is asked for those above it.
  const attributes = isMemberSide(side) ? ["cn", ...memberAttributes] : ["cn", "memberOf"];
  const entries: Entry[] = [];
  const pages = client.searchPaginated(options.groupBase || options.base, {
    filter: FilterParser.parseString(groupsFilter),
    attributes,
    paged: { pageSize: 500 },
  });
  for await (const { searchEntries } of pages) entries.push(...searchEntries);
  return isMemberSide(side) ? byMembers(entries) : byParents(entries);
}

const nameOf = (entry: Entry): string => valuesOf(entry, "cn")[0] ?? partsOf(entry.dn)[0]?.[1] ?? entry.dn;

function byParents(entries: readonly Entry[]): GroupsOf {
  const groups = new Map(
    entries.map((entry) => [
      keyOf(entry.dn),
      { name: nameOf(entry), parents: valuesOf(entry, "memberOf").map(keyOf) },
    ]),
  );
  return (_dn, _login, given) => withParents(given.map(keyOf), groups);
}

function byMembers(entries: readonly Entry[]): GroupsOf {
  const holders = new Map<string, string[]>();
  for (const entry of entries)
    for (const member of memberAttributes.flatMap((attribute) => valuesOf(entry, attribute))) {
      const key = keyOf(member);
      const known = holders.get(key);
      if (known) known.push(keyOf(entry.dn));
      else holders.set(key, [keyOf(entry.dn)]);
    }
  const groups = new Map(
    entries.map((entry) => [
      keyOf(entry.dn),
      { name: nameOf(entry), parents: holders.get(keyOf(entry.dn)) ?? [] },
    ]),
  );
  return (dn, login) =>
    withParents([...(holders.get(keyOf(dn)) ?? []), ...(holders.get(keyOf(login)) ?? [])], groups);
}

/** Groups may hold each other in a circle: each is visited once. */
function withParents(first: readonly string[], groups: ReadonlyMap<string, Group>): readonly string[] {
  const seen = new Set(first);
  for (const key of seen) for (const parent of groups.get(key)?.parents ?? []) seen.add(parent);
  return [...seen].map((key) => groups.get(key)?.name ?? partsOf(key)[0]?.[1] ?? key);
}
