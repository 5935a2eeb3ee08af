// Builds the console's menu from the pages that each folder declares in its `pages.tsx`. The router and the
// search use the same list of pages.

import {
  IconAdjustmentsHorizontal,
  IconChartLine,
  IconCoins,
  IconFileText,
  IconHome,
  IconListCheck,
  IconPrinter,
  IconUsers,
} from "@tabler/icons-react";
import type { HelpAddress } from "#help/chapters.ts";
import { isAmong } from "#words/finding-codes.ts";
import { backupPages } from "./backup/pages.tsx";
import { boxRecords, clusterPages, statusPages } from "./cluster-management/pages.tsx";
import { ledgerPages, refundPages, vatPages } from "./credit/pages.tsx";
import { devicePages } from "./devices/pages.tsx";
import { aboutPages, logPages, servicePages } from "./diagnosis/pages.tsx";
import { directoryPages } from "./directories/pages.tsx";
import { homePages } from "./home/pages.tsx";
import { apiPages, approvalPages } from "./integrations/pages.tsx";
import { jobPages } from "./jobs/pages.tsx";
import { leaseRecords, leaseSlots, leasesTab } from "./leases/pages.tsx";
import { librarySlots } from "./library/pages.tsx";
import { listPages } from "./lists/pages.tsx";
import { meterSlots } from "./meters/pages.tsx";
import { networkPages } from "./network/pages.tsx";
import { mailPages } from "./notifications/pages.tsx";
import { paperSlots } from "./papers/pages.tsx";
import type { ConsolePage, FixLink, MenuKey, MenuTab, RecordPage } from "./parts/frame/console-page.ts";
import type { SlotFillers } from "./parts/frame/slots.tsx";
import type { Permission } from "./parts/permissions.tsx";
import { findSettingLink } from "./parts/settings/setting-links.ts";
import { paymentContractPages, paymentPages } from "./payments/pages.tsx";
import {
  activityPages,
  departmentPages,
  groupListPages,
  peoplePages,
  peopleRecords,
  sitePages,
  visitorPages,
} from "./people/pages.tsx";
import { orderRecords, printRoomPages } from "./print-room/pages.tsx";
import { printServerSlots } from "./print-servers/pages.tsx";
import { printerRecords } from "./printer-page/pages.tsx";
import { pricePages, printerPages, queuePages } from "./printers/pages.tsx";
import { recordingSlots } from "./recordings/pages.tsx";
import { closedMonthPages, reportRecords, reportsTab } from "./reports/pages.tsx";
import { scanPages } from "./scans/pages.tsx";
import { scimSlots } from "./scim/pages.tsx";
import { advancedPages, establishmentPages, securityPages } from "./settings/pages.tsx";
import { signInPages } from "./sign-in/pages.tsx";
import { closingPages, tillPages } from "./tills/pages.tsx";
import { voucherPages } from "./vouchers/pages.tsx";
import { budgetPages, budgetRecords, groupPages, limitPages, rulePages } from "./who-may-what/pages.tsx";

/** An entry of the main menu. Its tabs are shown above each of its pages. */
export interface MenuHead {
  readonly key: MenuKey;
  readonly Icon: typeof IconHome;
  readonly tabs: readonly MenuTab[];
}

const menu: readonly MenuHead[] = [
  { key: "menu.home", Icon: IconHome, tabs: [{ key: "menu.home", segments: homePages }] },
  {
    key: "menu.jobs",
    Icon: IconFileText,
    tabs: [
      { key: "menu.documents", segments: jobPages },
      { key: "admin.page.scans", segments: scanPages },
      { key: "menu.orders", topic: "print-room", segments: printRoomPages },
    ],
  },
  {
    key: "menu.printers",
    Icon: IconPrinter,
    tabs: [
      {
        key: "menu.by-place",
        segments: [...devicePages, ...printerPages, ...clusterPages],
        linked: statusPages,
      },
      { key: "admin.page.queues", topic: "queues", segments: queuePages },
      leasesTab,
    ],
  },
  {
    key: "menu.people",
    Icon: IconUsers,
    tabs: [
      { key: "admin.page.everybody", segments: peoplePages },
      { key: "admin.page.groups", topic: "groups", segments: groupListPages },
      { key: "admin.page.departments", topic: "groups", segments: departmentPages },
      { key: "admin.page.activities", topic: "activities", segments: activityPages },
      { key: "menu.arrivals", topic: "directories", segments: directoryPages, linked: listPages },
      { key: "admin.page.visitors", topic: "visitors", segments: visitorPages },
    ],
  },
  {
    key: "menu.who-may-what",
    Icon: IconListCheck,
    tabs: [
      { key: "menu.group-cards", topic: "who-may-what", segments: groupPages, linked: limitPages },
      { key: "menu.rules", topic: "rules", segments: rulePages },
    ],
  },
  {
    key: "menu.money",
    Icon: IconCoins,
    tabs: [
      { key: "admin.page.cash-desk", topic: "cash-desk", segments: tillPages, linked: closingPages },
      { key: "menu.prices", segments: pricePages },
      { key: "admin.page.budgets", topic: "budgets", segments: budgetPages },
      { key: "menu.payments", topic: "payments", segments: [...paymentPages, ...refundPages] },
      { key: "admin.page.vouchers", topic: "vouchers", segments: voucherPages },
      { key: "admin.page.ledger", segments: [...closedMonthPages, ...ledgerPages], linked: vatPages },
    ],
  },
  { key: "menu.reports", Icon: IconChartLine, tabs: [reportsTab] },
  {
    key: "menu.settings",
    Icon: IconAdjustmentsHorizontal,
    tabs: [
      { key: "admin.page.establishment", segments: establishmentPages, linked: sitePages },
      {
        key: "menu.services",
        segments: servicePages,
        linked: [...mailPages, ...signInPages, ...networkPages, ...backupPages, ...paymentContractPages],
      },
      { key: "admin.page.security", segments: securityPages, linked: approvalPages },
      { key: "menu.advanced", segments: advancedPages, linked: [...apiPages, ...logPages, ...aboutPages] },
    ],
  },
];

const listPagesOf = ({ segments, linked = [] }: MenuTab): ConsolePage[] => [...segments, ...linked];

export const consolePages: readonly ConsolePage[] = menu.flatMap((head) => head.tabs).flatMap(listPagesOf);

export const recordPages: readonly RecordPage[] = [
  ...orderRecords,
  ...peopleRecords,
  ...budgetRecords,
  ...printerRecords,
  ...leaseRecords,
  ...boxRecords,
  ...reportRecords,
];

export const slotFillers: readonly SlotFillers[] = [
  leaseSlots,
  meterSlots,
  recordingSlots,
  printServerSlots,
  scimSlots,
  librarySlots,
  paperSlots,
];

type HasPermission = (permission: Permission) => boolean;

/** Says whether a user may open a page. Having any one of the permissions that the page lists is enough. */
export const mayOpenPage = ({ permissions }: Pick<ConsolePage, "permissions">, may: HasPermission): boolean =>
  permissions.some(may);

/** Somebody who may not open the page that links to the others gets those as segments. */
function filterTab(tab: MenuTab, may: HasPermission): MenuTab {
  const segments = tab.segments.filter((page) => mayOpenPage(page, may));
  const linked = tab.linked?.filter((page) => mayOpenPage(page, may)) ?? [];
  return segments.length > 0 ? { ...tab, segments, linked } : { ...tab, segments: linked, linked: [] };
}

/** Returns the menu without the pages that a user with these permissions may not open. */
export const filterMenu = (may: HasPermission): readonly MenuHead[] =>
  menu
    .map((head) => ({
      ...head,
      tabs: head.tabs.map((tab) => filterTab(tab, may)).filter((tab) => tab.segments.length > 0),
    }))
    .filter((head) => head.tabs.length > 0 && (head.key !== "menu.money" || may("money.shown")));

/** Lists the pages that a user may open, each with the names under which the menu leads to it. */
export const listNamedPages = (may: HasPermission) =>
  filterMenu(may).flatMap(({ key, tabs }) =>
    tabs.flatMap((tab) =>
      listPagesOf(tab).map(({ at, title, label = title }) => ({
        at,
        title,
        menuNames: [
          ...(at === tabUrl(tab) ? [tab.key] : []),
          ...(at === tabUrl(tabs[0]) ? [key] : []),
          label,
        ],
      })),
    ),
  );

export const tabUrl = (tab: MenuTab | undefined): string => tab?.segments[0]?.at ?? "/admin";

interface Place {
  readonly head: MenuHead;
  readonly tab: MenuTab;
  readonly page: ConsolePage;
}

/**
 * Finds the menu entry, tab and page for a path. The page of a record, such as a printer, belongs to its
 * list.
 */
export function findPlace(path: string, heads: readonly MenuHead[]): Place | undefined {
  const places = heads.flatMap((head) =>
    head.tabs.flatMap((tab) => listPagesOf(tab).map((page) => ({ head, tab, page }))),
  );
  return (
    places.find(({ page }) => page.at === path) ??
    places.find(({ page }) => page.at !== "/admin" && path.startsWith(`${page.at}/`))
  );
}

/** Finds the manual section for an address: that of its record page, of its page, or of the parent page. */
export function findHelp(address: string): HelpAddress {
  const page =
    recordPages.find(({ at }) => address.startsWith(at.replace(/:\w+$/, ""))) ??
    consolePages.find(({ at }) => at === address) ??
    consolePages.find(({ at }) => at !== "/admin" && address.startsWith(`${at}/`));
  return page?.help ?? "console";
}

/**
 * Finds the console page on which a problem that the box reports is fixed. Problems that need work on the
 * machine itself have no page.
 */
export function findFix(code: string, subject = ""): FixLink | undefined {
  const setting = findSettingLink(`doctor.${code}`);
  if (setting !== undefined)
    return { at: setting, label: "admin.fix.setting", permissions: ["settings.change"] };
  for (const page of consolePages) {
    const fix = page.fixes?.find(({ codes }) => isAmong(code, codes));
    if (fix) return { at: fix.at?.(subject) ?? page.at, label: fix.label, permissions: page.permissions };
  }
  return undefined;
}
