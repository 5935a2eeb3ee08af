// Arranges the pages that each folder declares into the console's menu. The router and the search read it too.
import {
  IconChartBar,
  IconCoins,
  IconFileText,
  IconHome,
  IconPrinter,
  IconServer2,
  IconSettings,
  IconUsers,
} from "@tabler/icons-react";
import type { HelpAddress } from "../help/chapters.ts";
import { backupPages } from "./backup/pages.tsx";
import { clusterPages } from "./cluster/pages.tsx";
import { copierPages } from "./copiers/pages.tsx";
import { ledgerPages, refundPages } from "./credit/pages.tsx";
import { directoryPages } from "./directories/pages.tsx";
import { homePages } from "./home/pages.tsx";
import { apiPages, approvalPages } from "./integrations/pages.tsx";
import { jobPages } from "./jobs/pages.tsx";
import { limitPages } from "./limits/pages.tsx";
import { networkPages } from "./network/pages.tsx";
import { paymentPages } from "./payments/pages.tsx";
import { peoplePages, peopleRecords } from "./people/pages.tsx";
import { printRoomPages } from "./print-room/pages.tsx";
import { printServerPages } from "./print-servers/pages.tsx";
import { pricePages, printerPages, queuePages } from "./printers/pages.tsx";
import { privacyPages } from "./privacy/pages.tsx";
import { reportEntries } from "./reports/pages.tsx";
import { scanPages } from "./scans/pages.tsx";
import { signInPages } from "./sign-in/pages.tsx";
import { aboutPages, logPages, settingsPages, statusPages } from "./system/pages.tsx";
import { terminalPages } from "./terminals/pages.tsx";
import { tillPages } from "./tills/pages.tsx";
import { voucherPages } from "./vouchers/pages.tsx";
import type { ConsolePage, FixLink, MenuEntry, MenuKey, RecordPage } from "./parts/console-page.ts";
import type { Permission } from "./parts/permissions.tsx";

/** A head of the menu; unfolded while one of its pages is open. */
export interface MenuHead {
  readonly key: MenuKey;
  readonly Icon: typeof IconHome;
  readonly entries: readonly MenuEntry[];
}

/** Gives each page a menu entry of its own. */
const asEntries = (...lists: (readonly ConsolePage[])[]): MenuEntry[] =>
  lists.flat().map((page) => ({ key: page.label, pages: [page] }));

/** Makes the pages the tabs of one menu entry. */
const asTabs = (key: MenuEntry["key"], ...lists: (readonly ConsolePage[])[]): MenuEntry => ({
  key,
  pages: lists.flat(),
});

export const menu: readonly MenuHead[] = [
  { key: "menu.home", Icon: IconHome, entries: asEntries(homePages) },
  { key: "menu.jobs", Icon: IconFileText, entries: [asTabs("menu.jobs", jobPages, printRoomPages)] },
  {
    key: "menu.printers",
    Icon: IconPrinter,
    entries: [
      ...asEntries(printerPages),
      asTabs("admin.page.queues", queuePages, printServerPages),
      ...asEntries(terminalPages, copierPages, scanPages, pricePages, limitPages),
    ],
  },
  {
    key: "menu.people",
    Icon: IconUsers,
    entries: [asTabs("menu.people", peoplePages, directoryPages, signInPages)],
  },
  {
    key: "menu.money",
    Icon: IconCoins,
    entries: [
      asTabs("admin.page.cash-desk", tillPages),
      ...asEntries(voucherPages),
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
      ...asEntries(settingsPages, privacyPages, logPages, approvalPages),
      asTabs("admin.page.api", apiPages),
      ...asEntries(aboutPages),
    ],
  },
];

export const pages: readonly ConsolePage[] = menu
  .flatMap((head) => head.entries)
  .flatMap((entry) => entry.pages);

export const records: readonly RecordPage[] = peopleRecords;

type HasPermission = (permission: Permission) => boolean;

/** Says whether a user may open a page: one of its permissions is enough. */
export const isOpen = ({ permissions }: Pick<ConsolePage, "permissions">, may: HasPermission): boolean =>
  permissions.some(may);

/** Returns the menu without the pages that a user with these permissions may not open. */
export const menuFor = (may: HasPermission): readonly MenuHead[] =>
  menu
    .map((head) => ({
      ...head,
      entries: head.entries
        .map((entry) => ({ ...entry, pages: entry.pages.filter((page) => isOpen(page, may)) }))
        .filter((entry) => entry.pages.length > 0),
    }))
    .filter((head) => head.entries.length > 0);

/** Finds the menu entry of a page, with the pages shown as tabs beside it; undefined where the menu does not have the page. */
export const entryOf = (at: string, may: HasPermission): MenuEntry | undefined =>
  menuFor(may)
    .flatMap((head) => head.entries)
    .find((entry) => entry.pages.some((each) => each.at === at));

/** Finds the place in the manual for an address: a record's, a page's, or that of the page above it. */
export function findHelp(address: string): HelpAddress {
  const page =
    records.find(({ at }) => address.startsWith(at.replace(/:\w+$/, ""))) ??
    pages.find(({ at }) => at === address) ??
    pages.find(({ at }) => at !== "/admin" && address.startsWith(`${at}/`));
  return page?.help ?? "console";
}

/** Finds the page on which a finding is fixed. One that needs work on the machine itself has none. */
export function findFix(code: string, subject = ""): FixLink | undefined {
  const matches = (known: string | RegExp): boolean =>
    typeof known === "string" ? known === code : known.test(code);
  for (const page of pages) {
    const fix = page.fixes.find(({ codes }) => codes.some(matches));
    if (fix) return { at: fix.at?.(subject) ?? page.at, label: fix.label };
  }
  return undefined;
}
