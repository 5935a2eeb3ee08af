// Reads the organisational entities of a SUPANN directory. User entries refer to them by code; the names are
// in separate entries.
import { type Client, EqualityFilter } from "ldapts";
import { ldapValuesOf, splitDn } from "./ldap-entry-mapping.ts";
import type { DirectoryOptions } from "./ldap-settings.ts";

/**
 * Finds the root of the LDAP directory tree. The search for SUPANN's organisational entities must start
 * there, because they are stored next to the branch that holds the users, not under it.
 */
const rootOf = (base: string): string => {
  const parts = splitDn(base);
  const first = parts.findIndex(([type]) => type === "dc" || type === "o");
  return first < 0
    ? base
    : base
        .split(/(?<!\\),/)
        .slice(first)
        .join(",");
};

/** Returns a map from entity code to name. LDAP errors are thrown. */
export async function readSupannEntities(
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
      const [code] = ldapValuesOf(entry, "supannCodeEntite");
      const name = [...ldapValuesOf(entry, "description"), ...ldapValuesOf(entry, "ou")].find(
        (each) => each !== code,
      );
      if (code !== undefined && name !== undefined) names.set(code, name.slice(0, 200));
    }
  return names;
}
