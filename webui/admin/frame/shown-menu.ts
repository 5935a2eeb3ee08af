// Narrows the menu to the tabs that this place shows. The other pages still open by their address and the search.
import { useLocation } from "wouter";
import { useApi } from "#shared/queries.ts";
import { filterMenu, findPlace, type MenuHead } from "../pages.tsx";
import type { ConsolePage, MenuTab } from "../parts/frame/console-page.ts";
import { useHiddenTabs } from "../parts/frame/tab-topics.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { useIsServiceOn } from "../parts/settings/services-on.ts";

/** The tab of the open page is always among those returned. */
export function useShownMenu(): readonly MenuHead[] {
  const [path] = useLocation();
  const may = usePermissions();
  const isOn = useIsServiceOn();
  const hidden = useHiddenTabs();
  // Somebody who may set a service up, but cannot open the list of services, needs its tab to do so.
  const isNeededToSetUp = ({ setUpWith }: ConsolePage): boolean =>
    setUpWith !== undefined && may(setUpWith) && !may("settings.change");
  const permitted = filterMenu(may);
  const open = findPlace(path, permitted)?.tab;
  const isShown = (tab: MenuTab): boolean =>
    tab === open ||
    tab.segments.some(isNeededToSetUp) ||
    (tab.topic ? !hidden.includes(tab.topic) : tab.segments.some(({ service }) => !service || isOn(service)));
  // To somebody who is no administrator, this tab would offer the list of sites and no setting.
  const isOfUse = (tab: MenuTab): boolean =>
    tab === open || tab.key !== "admin.page.establishment" || may("local.change");
  return permitted
    .map((head) => ({ ...head, tabs: head.tabs.filter(isShown).filter(isOfUse) }))
    .filter(({ tabs }) => tabs.length > 0);
}

const reviewUrl = "/admin/jobs/review";

/** Leaves out the jobs to review while there are none, unless that segment is open. */
export function useShownSegments(tab: MenuTab | undefined): readonly ConsolePage[] {
  const [path] = useLocation();
  const segments = tab?.segments ?? [];
  const enabled = segments.some(({ at }) => at === reviewUrl);
  const unconfirmed = useApi("GET /api/v1/jobs", { query: { review: true, limit: 1 }, enabled });
  const unclaimed = useApi("GET /api/v1/jobs", { query: { unclaimed: true, limit: 1 }, enabled });
  const hasRows = [unconfirmed, unclaimed].some(({ data }) => data?.jobs.length);
  return segments.filter(({ at }) => at !== reviewUrl || at === path || hasRows);
}
