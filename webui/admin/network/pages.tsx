// Console pages for the network and the certificate.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";

export const networkPages: readonly ConsolePage[] = [
  {
    at: "/admin/network",
    title: "admin.page.network",
    permissions: ["settings.change"],
    help: "network#address",
    fixes: [{ codes: ["time-unset", "time-stepped", "time-back"], label: "admin.fix.clock" }],
    Page: lazySection(() => import("./network.tsx").then((file) => file.NetworkPage)),
  },
  {
    at: "/admin/certificate",
    title: "admin.page.certificate",
    permissions: ["settings.change"],
    help: "certificates",
    fixes: [
      { codes: ["no-tls"], label: "admin.fix.encrypt" },
      {
        codes: [
          "certificate-ends",
          "certificate-ended",
          "certificate-order",
          "certificate-names",
          "certificate-open",
          "certificate-lost",
          "certificate-apart",
          "certificate-cups",
          "certificate-added",
          "certificate-unconstrained",
          "certificate-outside",
        ],
        label: "admin.fix.certificate-page",
      },
    ],
    Page: lazySection(() => import("./certificate.tsx").then((file) => file.CertificatePage)),
  },
];
