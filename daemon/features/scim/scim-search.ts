// Lists the users or groups that match a filter, page by page (RFC 7644, section 3.4.2).

import { inTurns } from "#runtime/event-loop.ts";
import type { ScimResource, ScimType } from "./rules/scim.ts";
import { isAboutMembers } from "./scim-changes.ts";
import { ScimError } from "./scim-error.ts";
import { type Filter, parseFilter } from "./scim-filter.ts";
import { findRequiredValues, listComparisons, matches } from "./scim-matching.ts";
import { listIndexedNames, type Member, type ScimRecords } from "./scim-records.ts";
import { messageId, resourceRoots } from "./scim-schemas.ts";
import { type Fields, readField } from "./scim-values.ts";
import { buildView, buildWholeView, parseSelection, type ScimReader } from "./scim-views.ts";

export const maxPageSize = 200;
const maxRememberedSearches = 8;

export const toListResponse = (
  resources: readonly unknown[],
  total = resources.length,
  startIndex = 1,
): Fields => ({
  schemas: [messageId("ListResponse")],
  totalResults: total,
  startIndex,
  itemsPerPage: resources.length,
  Resources: resources,
});

export class ScimSearch {
  /** The results of recent searches that read every resource, so that their later pages do not. */
  readonly #remembered = new Map<string, readonly string[]>();

  async list(reader: ScimReader, types: readonly ScimType[], parameters: Fields): Promise<Fields> {
    if (readField(parameters, "sortBy")) throw new ScimError("no-sorting");
    const startIndex = Math.max(1, readNumber(parameters, "startIndex") ?? 1);
    const count = Math.max(0, Math.min(maxPageSize, readNumber(parameters, "count") ?? maxPageSize));
    const text = readField(parameters, "filter") ?? undefined;
    if (text !== undefined && typeof text !== "string") throw new ScimError("bad-filter");
    const views: Fields[] = [];
    let total = 0;
    for (const type of types) {
      const selection = parseSelection(type, parameters);
      const ids = await this.#findIds(reader, type, text);
      const first = Math.max(0, startIndex - 1 - total);
      for (const id of ids.slice(first, first + count - views.length)) {
        const resource = reader.records.find(type, id);
        if (resource) views.push(await buildView(reader, resource, selection));
      }
      total += ids.length;
    }
    return toListResponse(views, total, startIndex);
  }

  async #findIds(reader: ScimReader, type: ScimType, text: string | undefined): Promise<readonly string[]> {
    const { records } = reader;
    const filter = text === undefined ? undefined : parseFilter(text, resourceRoots[type]);
    const required = filter && findRequiredValues(filter, ["id", ...listIndexedNames(type)]);
    if (required) {
      const ids = required.flatMap((each) => (each.name === "id" ? each.value : records.lookUp(type, each)));
      return keepMatches(
        reader,
        [...new Set(ids)].sort().flatMap((id) => records.find(type, id) ?? []),
        filter,
      );
    }
    const key = JSON.stringify([records.source, records.changeCount, type, text]);
    const remembered = this.#remembered.get(key);
    if (remembered) return remembered;
    const ids: string[] = [];
    for await (const page of records.pages(type)) ids.push(...(await keepMatches(reader, page, filter)));
    if (this.#remembered.size >= maxRememberedSearches) this.#remembered.clear();
    this.#remembered.set(key, ids);
    return ids;
  }
}

async function keepMatches(
  reader: ScimReader,
  resources: readonly ScimResource[],
  filter: Filter | undefined,
): Promise<string[]> {
  const present = resources.filter(({ sealed }) => sealed !== undefined);
  if (!filter) return present.map(({ id }) => id);
  const ids: string[] = [];
  for await (const resource of inTurns(present, ({ sealed = "" }) => sealed.length)) {
    const members = await listRelevantMembers(reader.records, resource.id, filter);
    if (matches(buildWholeView(reader, resource, members), filter)) ids.push(resource.id);
  }
  return ids;
}

/** Reads only the members that a filter asks about, if it names them all. */
async function listRelevantMembers(
  records: ScimRecords,
  group: string,
  filter: Filter,
): Promise<readonly Member[]> {
  const named = listComparisons(filter)
    .filter(isAboutMembers)
    .map((comparison) => findRequiredValues(comparison, ["members"]));
  if (named.includes(undefined)) return records.listMembers(group);
  return named.flatMap((values = []) =>
    values.flatMap(({ value }) => records.findMember(group, value) ?? []),
  );
}

function readNumber(parameters: Fields, name: string): number | undefined {
  const value = readField(parameters, name) ?? undefined;
  if (value === undefined) return undefined;
  if (typeof value === "object" || !/^-?\d{1,15}$/.test(String(value)))
    throw new ScimError("bad-value", name);
  return Number(value);
}
