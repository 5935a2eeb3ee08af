// Console pages for vouchers.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

const VouchersPage = lazySection(() => import("./vouchers.tsx").then((file) => file.VouchersPage));

export const voucherPages: readonly ConsolePage[] = [
  {
    at: "/admin/vouchers",
    title: "admin.page.vouchers",
    label: "admin.page.vouchers",
    permissions: ["settings.change"],
    service: "vouchers",
    help: "vouchers",
    fixes: [],
    Page: VouchersPage,
  },
];
