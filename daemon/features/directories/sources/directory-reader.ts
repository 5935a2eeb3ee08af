// Reads the people of a directory page by page: all of them, those who changed, or the first few to try a mapping.
import { AndFilter, type Client, type Entry, type Filter, GreaterThanEqualsFilter } from "ldapts";
import { defined } from "../../../domain/defined.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { personOfEntry, valuesOf } from "./directory-entry.ts";
import { readGroups } from "./directory-groups.ts";
import { attributesOf, type DirectoryOptions, mappedFields, unitOfEntry } from "./directory-options.ts";
import { type SourceProblem, isSourceProblem, problemIn } from "./source-problem.ts";
import { readEntities } from "./supann-entities.ts";
import { connect, peopleFilter } from "./ldap-connection.ts";
import { type CheckedPerson, checkPerson } from "./source-person.ts";

/** Active Directory gives at most 1 000 entries a page. */
const pageSize = 500;
/** Entries that are looked at before others get their turn: a page keeps a release waiting for a tenth of a second. */
const lookedAtAtOnce = 100;

export type ReadPage = readonly CheckedPerson[];
/** End of a read. `marker`: the next one may ask for what changed since. `titles`: names of the departments that people have by codes. */
export type ReadEnd =
  | SourceProblem
  | { readonly marker?: string; readonly titles?: ReadonlyMap<string, string> };

interface ReadParts {
  readonly options: DirectoryOptions;
  readonly password: string | undefined;
  readonly clock: Clock;
  /** Position of the last read. Absent: everybody. */
  readonly since?: string | undefined;
}

/** Yields people until the end, which says whether they are all. */
export async function* readDirectory({
  options,
  password,
  clock,
  since,
}: ReadParts): AsyncGenerator<ReadPage, ReadEnd> {
  const connection = await connect(options, password, clock);
  if (isSourceProblem(connection)) return connection;
  const { client } = connection;
  try {
    const position = await positionOf(client, options);
    const changes = since === undefined ? undefined : changedSince(since, position);
    const filter = readFilter(options);
    if (isSourceProblem(filter)) return filter;
    const groupsOf = await readGroups(client, options);
    const titles =
      options.preset === "supann" ? await readEntities(client, options) : new Map<string, string>();
    let newest = position.usn === undefined ? (since ?? "") : "";
    const pages = client.searchPaginated(options.base, {
      filter: changes ? new AndFilter({ filters: [filter, changes] }) : filter,
      attributes: askedAttributes(options),
      explicitBufferAttributes: ["objectGUID"],
      paged: { pageSize },
    });
    for await (const { searchEntries } of pages) {
      for (const entry of searchEntries) newest = later(newest, valuesOf(entry, "modifyTimestamp")[0]);
      for (let from = 0; from < searchEntries.length; from += lookedAtAtOnce) {
        const entries = searchEntries.slice(from, from + lookedAtAtOnce);
        yield entries.map((entry) => checkPerson(personOfEntry(entry, options, groupsOf)));
        await clock.sleep(0);
      }
    }
    const marker = position.usn === undefined ? newest : `${position.server}:${position.usn}`;
    return marker === "" ? { titles } : { marker, titles };
  } catch (error) {
    return problemIn(error);
  } finally {
    connection.close();
  }
}

const later = (one: string, other = ""): string => (other > one ? other : one);

function readFilter(options: DirectoryOptions): Filter | SourceProblem {
  try {
    return peopleFilter(options);
  } catch {
    return { problem: "filter-wrong" };
  }
}

const askedAttributes = (options: DirectoryOptions): string[] => [
  ...new Set(
    [...mappedFields.flatMap((field) => attributesOf(options, field)), "modifyTimestamp"].filter(
      (name) => name !== unitOfEntry,
    ),
  ),
];

interface Position {
  /** Domain controller, and its own count of changes. Absent: the server counts none. */
  readonly server: string;
  readonly usn?: string;
}

async function positionOf(client: Client, { preset }: DirectoryOptions): Promise<Position> {
  if (preset !== "active-directory") return { server: "" };
  const { searchEntries } = await client.search("", {
    scope: "base",
    attributes: ["dnsHostName", "highestCommittedUSN"],
  });
  const [root] = searchEntries;
  const usn = root && valuesOf(root, "highestCommittedUSN")[0];
  return { server: (root && valuesOf(root, "dnsHostName")[0]) ?? "", ...defined({ usn }) };
}

/** undefined: this server cannot tell, and everybody is read. Each domain controller has a count of its own. */
function changedSince(since: string, { server, usn }: Position): Filter | undefined {
  if (usn === undefined)
    return /^\d{14}(\.\d+)?Z$/.test(since)
      ? new GreaterThanEqualsFilter({ attribute: "modifyTimestamp", value: since })
      : undefined;
  const [, last] = since.startsWith(`${server}:`) ? since.split(":") : [];
  return last === undefined
    ? undefined
    : new GreaterThanEqualsFilter({ attribute: "uSNChanged", value: last });
}

/** Number of real entries by which a mapping is tried. */
const tried = 10;

export interface TriedDirectory {
  readonly people: ReadPage;
  /** Attributes that these entries have, by name, with an example of each. */
  readonly attributes: ReadonlyMap<string, string>;
}

/** Reads ten people with the mapping, and changes nothing. */
export async function tryDirectory({
  options,
  password,
  clock,
}: ReadParts): Promise<TriedDirectory | SourceProblem> {
  const filter = readFilter(options);
  if (isSourceProblem(filter)) return filter;
  const connection = await connect(options, password, clock);
  if (isSourceProblem(connection)) return connection;
  const { client } = connection;
  try {
    const { searchEntries } = await client.search(options.base, {
      filter,
      attributes: ["*", ...askedAttributes(options)],
      explicitBufferAttributes: ["objectGUID"],
      sizeLimit: tried,
    });
    const groupsOf = await readGroups(client, options);
    const people = searchEntries.map((entry) => checkPerson(personOfEntry(entry, options, groupsOf)));
    return { people, attributes: examplesIn(searchEntries) };
  } catch (error) {
    return problemIn(error);
  } finally {
    connection.close();
  }
}

/** Never shown: what a server should not have told in the first place. */
const secret = /password|pwd(?!last)|secret|sambantpass/i;

function examplesIn(entries: readonly Entry[]): ReadonlyMap<string, string> {
  const examples = new Map<string, string>();
  for (const entry of entries)
    for (const name of Object.keys(entry)) {
      const [value] = name === "dn" || secret.test(name) || examples.has(name) ? [] : valuesOf(entry, name);
      if (value !== undefined) examples.set(name, value.slice(0, 80));
    }
  return new Map([...examples].toSorted(([a], [b]) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1)));
}
