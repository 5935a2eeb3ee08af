// Console pages for leases.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage, RecordPage } from "../parts/frame/console-page.ts";

export const leasePages: readonly ConsolePage[] = [
  {
    at: "/admin/leases",
    title: "admin.page.leases",
    permissions: ["prices.see"],
    help: "leases",
    Page: lazySection(() => import("./leases.tsx").then((file) => file.LeasesPage)),
  },
];

export const leaseRecords: readonly RecordPage[] = [
  {
    at: "/admin/leases/:name",
    permissions: ["prices.see"],
    help: "leases",
    Page: lazySection(() => import("./lease-page.tsx").then((file) => file.LeasePage)),
  },
];
