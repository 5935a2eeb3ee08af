// Narrows the menu to the tabs that this place shows. The other pages still open by their address and the search.
import { useQuery } from "@tanstack/react-query";
import { useLocation } from "wouter";
import { placePresets, tabTopics } from "../../../daemon/words/place-kinds.ts";
import { establishmentQuery } from "../../shared/establishment-query.ts";
import { useApi } from "../../shared/queries.ts";
import { filterMenu, findPlace, type MenuHead } from "../pages.tsx";
import type { ConsolePage, MenuTab } from "../parts/console-page.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { useIsServiceOn } from "../parts/services-on.ts";

/** The tab of the open page is always among those returned. */
export function useShownMenu(): readonly MenuHead[] {
  const [path] = useLocation();
  const may = usePermissions();
  const isOn = useIsServiceOn();
  const { data: place } = useQuery(establishmentQuery);
  // Until the box has said what is in use, the kind alone decides.
  const hidden =
    useApi("GET /api/v1/unused-services").data?.hiddenTabs ??
    tabTopics.filter((topic) => !placePresets[place?.kind ?? "school"].tabs.includes(topic));
  // Somebody who may set a service up, but cannot open the list of services, needs its tab to do so.
  const isNeededToSetUp = ({ setUpWith }: ConsolePage): boolean =>
    setUpWith !== undefined && may(setUpWith) && !may("settings.change");
  const permitted = filterMenu(may);
  const open = findPlace(path, permitted)?.tab;
  const isShown = (tab: MenuTab): boolean =>
    tab === open ||
    tab.segments.some(isNeededToSetUp) ||
    (tab.topic ? !hidden.includes(tab.topic) : tab.segments.some(({ service }) => !service || isOn(service)));
  return permitted
    .map((head) => ({ ...head, tabs: head.tabs.filter(isShown) }))
    .filter(({ tabs }) => tabs.length > 0);
}
