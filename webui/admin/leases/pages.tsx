// Console pages for leases.

import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage, MenuTab, RecordPage } from "../parts/frame/console-page.ts";
import type { SlotFillers } from "../parts/frame/slots.tsx";
import { LeaseLine } from "./lease-line.tsx";

const leasePages: readonly ConsolePage[] = [
  {
    at: "/admin/leases",
    title: "admin.page.leases",
    permissions: ["prices.see"],
    help: "leases",
    Page: lazySection(() => import("./leases.tsx").then((file) => file.LeasesPage)),
  },
];

export const leasesTab: MenuTab = { key: "admin.page.leases", topic: "leases", segments: leasePages };

export const leaseRecords: readonly RecordPage[] = [
  {
    at: "/admin/leases/:name",
    permissions: ["prices.see"],
    help: "leases",
    Page: lazySection(() => import("./lease-page.tsx").then((file) => file.LeasePage)),
  },
];

export const leaseSlots: SlotFillers = {
  task: LeaseLine,
  "printer-section": lazySection(() => import("./lease-card.tsx").then((file) => file.LeaseCard), 0),
};
