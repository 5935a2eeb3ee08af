// Console pages for scans.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";

export const scanPages: readonly ConsolePage[] = [
  {
    at: "/admin/scans",
    service: "scans",
    setUpWith: "queues.change",
    title: "admin.page.scans",
    permissions: ["queues.change"],
    help: "scans",
    fixes: [{ codes: ["scans-unclaimed", "scans-expiring", "scans-full"], label: "admin.fix.scans" }],
    Page: lazySection(() => import("./scans.tsx").then((file) => file.ScansPage)),
  },
];
