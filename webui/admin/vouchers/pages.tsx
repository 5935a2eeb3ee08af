// Console pages for vouchers.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";

export const voucherPages: readonly ConsolePage[] = [
  {
    at: "/admin/vouchers",
    title: "admin.page.vouchers",
    permissions: ["local.change"],
    setUpWith: "local.change",
    service: "vouchers",
    help: "vouchers",
    Page: lazySection(() => import("./vouchers.tsx").then((file) => file.VouchersPage)),
  },
];
