// Console pages for print servers.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

export const printServerPages: readonly ConsolePage[] = [
  {
    at: "/admin/queues/servers",
    title: "admin.page.print-servers",
    permissions: ["queues.change"],
    help: "print-servers",
    Page: lazySection(() => import("./print-servers.tsx").then((file) => file.PrintServersPage)),
  },
];
