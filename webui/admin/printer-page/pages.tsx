// The page of one printer. It has its own folder because it shows jobs and terminals, which build on printers.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { RecordPage } from "../parts/frame/console-page.ts";

export const printerRecords: readonly RecordPage[] = [
  {
    at: "/admin/printers/:name",
    permissions: ["printers.see"],
    help: "printers",
    Page: lazySection(() => import("./printer-page.tsx").then((file) => file.PrinterPage)),
  },
];
