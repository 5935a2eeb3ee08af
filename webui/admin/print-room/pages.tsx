// Console pages for the print room.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage, RecordPage } from "../parts/frame/console-page.ts";

export const printRoomPages: readonly ConsolePage[] = [
  {
    at: "/admin/orders",
    service: "print-room",
    title: "admin.page.orders",
    label: "menu.orders",
    permissions: ["orders.see"],
    help: "print-room",
    Page: lazySection(() => import("./orders.tsx").then((file) => file.OrdersPage)),
  },
];

export const orderRecords: readonly RecordPage[] = [
  {
    at: "/admin/orders/:order",
    permissions: ["orders.see"],
    help: "print-room",
    Page: lazySection(() => import("./order-page.tsx").then((file) => file.OrderPage)),
  },
];
