// Console pages for scans.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

const Scans = lazySection(() => import("./scans.tsx").then((file) => file.Scans));

export const scanPages: readonly ConsolePage[] = [
  {
    at: "/admin/scans",
    title: "admin.page.scans",
    label: "admin.page.scans",
    permissions: ["queues.change"],
    help: "scans",
    fixes: [],
    Page: Scans,
  },
];
