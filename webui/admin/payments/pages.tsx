// Console pages for online payments.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

export const paymentPages: readonly ConsolePage[] = [
  {
    at: "/admin/payments",
    service: "payment",
    title: "admin.page.payments",
    label: "admin.page.payments",
    permissions: ["ledger.verify"],
    help: "online-payments#payments",
    fixes: [
      {
        codes: ["payments-unbooked", "payments-waiting", "payments-inbox-full"],
        label: "admin.fix.payments",
      },
    ],
    Page: lazySection(() => import("./payments.tsx").then((file) => file.PaymentsPage)),
  },
  {
    at: "/admin/payments/contracts",
    service: "payment",
    title: "admin.page.payment-contracts",
    label: "menu.contracts",
    permissions: ["settings.change"],
    help: "online-payments#contract",
    fixes: [],
    Page: lazySection(() => import("./contracts.tsx").then((file) => file.PaymentContractsPage)),
  },
];
