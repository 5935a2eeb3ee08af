// The site at which a box stands: its field, and the move to another.
import { Autocomplete, type AutocompleteProps } from "@mantine/core";
import { callApi } from "#shared/api.ts";
import type { Bound } from "#shared/forms/form.tsx";
import { useApi } from "#shared/queries.ts";
import { foldForSearch } from "#words/index.ts";
import { saveUnit } from "../parts/unit-kinds.ts";

const allSites = { query: { limit: 1_000 } };

/** Offers the sites that exist, and takes the name of a new one. */
export function SiteField({ change, ...props }: Omit<AutocompleteProps, "value"> & Bound<string>) {
  const { data } = useApi("GET /api/v1/sites", allSites);
  const titles = new Set(data?.units.map(({ name, title = name }) => title));
  return <Autocomplete {...props} data={[...titles]} onChange={change} maxLength={100} />;
}

/** Creates the site if it is new. An empty text leaves the box without a site. */
export async function moveToSite(box: string, typed: string): Promise<void> {
  const { units } = await callApi("GET /api/v1/sites", allSites);
  const wanted = typed.trim();
  const site = units.find(({ name, title = name }) =>
    [name, title].map(foldForSearch).includes(foldForSearch(wanted)),
  );
  if (wanted !== "") await saveUnit("site", site?.name ?? wanted, { boxes: [...(site?.boxes ?? []), box] });
  for (const { name, boxes = [] } of units)
    if (name !== site?.name && boxes.includes(box))
      await saveUnit("site", name, { boxes: boxes.filter((id) => id !== box) });
}
