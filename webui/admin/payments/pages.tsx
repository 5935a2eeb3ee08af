// Console pages for online payments.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";

export const paymentPages: readonly ConsolePage[] = [
  {
    at: "/admin/payments",
    service: "payment",
    title: "admin.page.payments",
    label: "menu.online",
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
];

export const paymentContractPages: readonly ConsolePage[] = [
  {
    at: "/admin/payments/contracts",
    service: "payment",
    title: "admin.page.payment-contracts",
    label: "menu.contracts",
    permissions: ["settings.change"],
    help: "online-payments#contract",
    Page: lazySection(() => import("./contracts.tsx").then((file) => file.PaymentContractsPage)),
  },
];
