// Console pages for leases.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage, RecordPage } from "../parts/console-page.ts";

const LeasesPage = lazySection(() => import("./leases.tsx").then((file) => file.LeasesPage));
const LeasePage = lazySection(() => import("./lease-page.tsx").then((file) => file.LeasePage));

export const leasePages: readonly ConsolePage[] = [
  {
    at: "/admin/leases",
    title: "admin.page.leases",
    label: "admin.page.leases",
    permissions: ["prices.see"],
    help: "leases",
    fixes: [],
    Page: LeasesPage,
  },
];

export const leaseRecords: readonly RecordPage[] = [
  { at: "/admin/leases/:name", permissions: ["prices.see"], help: "leases", Page: LeasePage },
];
