// Console pages for the cash desk.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";

export const tillPages: readonly ConsolePage[] = [
  {
    at: "/admin/cash-desk",
    title: "admin.page.cash-desk",
    permissions: ["money.add"],
    help: "cash-desk",
    fixes: [{ codes: ["coins-unclaimed"], label: "admin.fix.coins" }],
    Page: lazySection(() => import("./desk.tsx").then((file) => file.CashDeskPage), 480),
  },
];

export const closingPages: readonly ConsolePage[] = [
  {
    at: "/admin/cash-desk/closings",
    title: "admin.page.closings",
    permissions: ["tills.see"],
    help: "cash-desk#closings",
    Page: lazySection(() => import("./closings.tsx").then((file) => file.ClosingsPage)),
  },
];
