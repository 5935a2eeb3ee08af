// Entities of a supann directory: people name theirs by its code, and the names are in entries of their own.
import { type Client, EqualityFilter } from "ldapts";
import { partsOf, valuesOf } from "./directory-entry.ts";
import type { DirectoryOptions } from "./directory-options.ts";

/** Root of the tree: entities are beside the people, not below them. */
const rootOf = (base: string): string => {
  const parts = partsOf(base);
  const first = parts.findIndex(([type]) => type === "dc" || type === "o");
  return first < 0
    ? base
    : base
        .split(/(?<!\\),/)
        .slice(first)
        .join(",");
};

/** Code → name. Throws what the search throws. */
export async function readEntities(
  client: Client,
  { base }: Pick<DirectoryOptions, "base">,
): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>();
  const pages = client.searchPaginated(rootOf(base), {
    filter: new EqualityFilter({ attribute: "objectClass", value: "supannEntite" }),
    attributes: ["supannCodeEntite", "ou", "description"],
    paged: { pageSize: 500 },
  });
  for await (const { searchEntries } of pages)
    for (const entry of searchEntries) {
      const [code] = valuesOf(entry, "supannCodeEntite");
      const name = [...valuesOf(entry, "description"), ...valuesOf(entry, "ou")].find(
        (each) => each !== code,
      );
      if (code !== undefined && name !== undefined) names.set(code, name.slice(0, 200));
    }
  return names;
}
