// Builds the console's menu from the pages that each folder declares in its `pages.tsx`. The router and the
// search use the same list of pages.
import {
  IconChartBar,
  IconCoins,
  IconFileText,
  IconHome,
  IconListCheck,
  IconPrinter,
  IconServer2,
  IconSettings,
  IconUsers,
} from "@tabler/icons-react";
import type { HelpAddress } from "../help/chapters.ts";
import { backupPages } from "./backup/pages.tsx";
import { boxRecords, clusterPages, statusPages } from "./cluster/pages.tsx";
import { copierPages } from "./copiers/pages.tsx";
import { ledgerPages, refundPages } from "./credit/pages.tsx";
import { directoryPages } from "./directories/pages.tsx";
import { homePages } from "./home/pages.tsx";
import { apiPages, approvalPages } from "./integrations/pages.tsx";
import { jobPages } from "./jobs/pages.tsx";
import { budgetPages, groupPages, limitPages } from "./limits/pages.tsx";
import { networkPages } from "./network/pages.tsx";
import { mailPages } from "./notifications/pages.tsx";
import type { ConsolePage, FixLink, MenuEntry, MenuKey, RecordPage } from "./parts/console-page.ts";
import type { Permission } from "./parts/permissions.tsx";
import { findSettingLink } from "./parts/setting-links.ts";
import { paymentPages } from "./payments/pages.tsx";
import { peoplePages, peopleRecords } from "./people/pages.tsx";
import { printRoomPages } from "./print-room/pages.tsx";
import { printServerPages } from "./print-servers/pages.tsx";
import { pricePages, printerPages, queuePages } from "./printers/pages.tsx";
import { privacyPages } from "./privacy/pages.tsx";
import { reportEntries } from "./reports/pages.tsx";
import { scanPages } from "./scans/pages.tsx";
import { signInPages } from "./sign-in/pages.tsx";
import { aboutPages, advancedPages, logPages, settingsPages } from "./system/pages.tsx";
import { terminalPages } from "./terminals/pages.tsx";
import { tillPages } from "./tills/pages.tsx";
import { voucherPages } from "./vouchers/pages.tsx";

/** A top-level section of the menu, expanded while one of its pages is open. */
export interface MenuSectionSpec {
  readonly key: MenuKey;
  readonly Icon: typeof IconHome;
  readonly entries: readonly MenuEntry[];
}

/** Gives each page a menu entry of its own. */
const asEntries = (...lists: (readonly ConsolePage[])[]): MenuEntry[] =>
  lists.flat().map((singlePageEntry) => ({ key: singlePageEntry.label, pages: [singlePageEntry] }));

/** Makes the pages the tabs of one menu entry. */
const asTabs = (key: MenuEntry["key"], ...lists: (readonly ConsolePage[])[]): MenuEntry => ({
  key,
  pages: lists.flat(),
});

export const menu: readonly MenuSectionSpec[] = [
  { key: "menu.home", Icon: IconHome, entries: asEntries(homePages) },
  { key: "menu.jobs", Icon: IconFileText, entries: [asTabs("menu.jobs", jobPages, printRoomPages)] },
  {
    key: "menu.printers",
    Icon: IconPrinter,
    entries: [
      ...asEntries(printerPages),
      asTabs("admin.page.queues", queuePages, printServerPages),
      ...asEntries(terminalPages, copierPages, scanPages),
    ],
  },
  {
    key: "menu.people",
    Icon: IconUsers,
    entries: [asTabs("menu.people", peoplePages, directoryPages, signInPages)],
  },
  {
    key: "menu.who-may-what",
    Icon: IconListCheck,
    entries: [asTabs("menu.who-may-what", groupPages, pricePages, limitPages)],
  },
  {
    key: "menu.money",
    Icon: IconCoins,
    entries: [
      asTabs("admin.page.cash-desk", tillPages),
      ...asEntries(budgetPages, voucherPages),
      asTabs("menu.online", paymentPages),
      asTabs("menu.refunds", refundPages),
      ...asEntries(ledgerPages),
    ],
  },
  { key: "menu.reports", Icon: IconChartBar, entries: reportEntries },
  { key: "menu.boxes", Icon: IconServer2, entries: asEntries(statusPages, clusterPages, backupPages) },
  {
    key: "menu.system",
    Icon: IconSettings,
    entries: [
      asTabs("menu.network", networkPages),
      asTabs("admin.page.settings", settingsPages, mailPages, advancedPages),
      ...asEntries(privacyPages, logPages, approvalPages),
      asTabs("admin.page.api", apiPages),
      ...asEntries(aboutPages),
    ],
  },
];

export const consolePages: readonly ConsolePage[] = menu
  .flatMap((head) => head.entries)
  .flatMap((entry) => entry.pages);

export const recordPages: readonly RecordPage[] = [...peopleRecords, ...boxRecords];

type HasPermission = (permission: Permission) => boolean;

/** Says whether a user may open a page. Having any one of the permissions that the page lists is enough. */
export const mayOpenPage = ({ permissions }: Pick<ConsolePage, "permissions">, may: HasPermission): boolean =>
  permissions.some(may);

/** Returns the menu without the pages that a user with these permissions may not open. */
export const filterMenu = (may: HasPermission): readonly MenuSectionSpec[] =>
  menu
    .map((head) => ({
      ...head,
      entries: head.entries
        .map((entry) => ({
          ...entry,
          pages: entry.pages.filter((singlePageEntry) => mayOpenPage(singlePageEntry, may)),
        }))
        .filter((entry) => entry.pages.length > 0),
    }))
    .filter((head) => head.entries.length > 0);

/**
 * Finds the menu entry that contains the page at this path. Returns undefined if the user's menu has no such
 * page.
 */
export const findMenuEntry = (path: string, may: HasPermission): MenuEntry | undefined =>
  filterMenu(may)
    .flatMap((head) => head.entries)
    .find((entry) => entry.pages.some((each) => each.at === path));

/** Finds the manual section for an address: that of its record page, of its page, or of the parent page. */
export function findHelp(address: string): HelpAddress {
  const singlePageEntry =
    recordPages.find(({ at }) => address.startsWith(at.replace(/:\w+$/, ""))) ??
    consolePages.find(({ at }) => at === address) ??
    consolePages.find(({ at }) => at !== "/admin" && address.startsWith(`${at}/`));
  return singlePageEntry?.help ?? "console";
}

/**
 * Finds the console page on which a problem that the box reports is fixed. Problems that need work on the
 * machine itself have no page.
 */
export function findFix(code: string, subject = ""): FixLink | undefined {
  const setting = findSettingLink(`doctor.${code}`);
  if (setting !== undefined) return { at: setting, label: "admin.fix.setting" };
  const matches = (known: string | RegExp): boolean =>
    typeof known === "string" ? known === code : known.test(code);
  for (const singlePageEntry of consolePages) {
    const fix = singlePageEntry.fixes.find(({ codes }) => codes.some(matches));
    if (fix) return { at: fix.at?.(subject) ?? singlePageEntry.at, label: fix.label };
  }
  return undefined;
}
