// Console pages for printers, queues and prices.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";
import { printerUrl, queueUrl } from "../parts/urls.ts";

export const printerPages: readonly ConsolePage[] = [
  {
    at: "/admin/printers",
    title: "admin.page.printers",
    permissions: ["printers.see"],
    help: "printers",
    fixes: [
      { codes: ["price-missing"], label: "admin.fix.printer", at: (name) => `${printerUrl(name)}?tab=cost` },
      { codes: ["no-printer"], label: "admin.fix.add-printer", at: () => "/admin/printers?add=1" },
      { codes: ["printer-certificate"], label: "admin.fix.certificate", at: printerUrl },
      {
        codes: [
          "printer-replaced",
          "printer-model",
          "printer-unusable",
          "printer-fails",
          "printer-test-failed",
          "printer-test-unconfirmed",
        ],
        label: "admin.fix.see-printer",
        at: printerUrl,
      },
      { codes: ["printer-never-asked"], label: "admin.fix.ask", at: printerUrl },
      {
        codes: ["printer-copies-unproven", "printer-uncalibrated"],
        label: "admin.fix.calibrate",
        at: printerUrl,
      },
      {
        codes: ["printer-snmp", "unexplained", "printer-unreachable", "printer-stopped", "printer-supply"],
        label: "admin.fix.see-printer",
        at: printerUrl,
      },
    ],
    Page: lazySection(() => import("./printers.tsx").then((file) => file.PrintersPage)),
  },
];

export const queuePages: readonly ConsolePage[] = [
  {
    at: "/admin/queues",
    title: "admin.page.queues",
    permissions: ["equipment.change"],
    help: "queues",
    fixes: [
      { codes: ["no-queue"], label: "admin.fix.add-queue", at: () => "/admin/queues?add=1" },
      { codes: ["no-default-queue"], label: "admin.fix.default-queue" },
      {
        codes: ["queue-without-printer", "queue-untrusting", "reader-alone"],
        label: "admin.fix.queue",
        at: queueUrl,
      },
      { codes: ["overrun", "overrun-unowned"], label: "admin.fix.overrun" },
      {
        codes: ["plain-device"],
        label: "admin.fix.plain-device",
        at: (address) => `/admin/queues?device=${encodeURIComponent(address)}#plain`,
      },
      { codes: ["printer-without-queue"], label: "admin.fix.choose-queue" },
    ],
    Page: lazySection(() => import("./queues/queues.tsx").then((file) => file.QueuesPage)),
  },
];

export const pricePages: readonly ConsolePage[] = [
  {
    at: "/admin/prices",
    title: "admin.page.prices",
    label: "menu.prices",
    permissions: ["local.change"],
    help: "prices",
    fixes: [{ codes: ["no-price"], label: "admin.fix.price", at: () => "/admin/prices?add=1" }],
    Page: lazySection(() => import("./prices/prices.tsx").then((file) => file.PricesPage)),
  },
];
