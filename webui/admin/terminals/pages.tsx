// Console pages for terminals.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";
import { terminalUrl } from "../parts/urls.ts";

/**
 * Returns the URL of a device's terminal. A device's name begins with its terminal's name, as in
 * `hall/serial-line`.
 */
const terminalOfDevice = (device: string): string => terminalUrl(device.split("/")[0] ?? "");

export const terminalPages: readonly ConsolePage[] = [
  {
    at: "/admin/terminals",
    title: "admin.page.terminals",
    permissions: ["equipment.change"],
    help: "terminals",
    fixes: [
      {
        codes: [
          "terminal-unserved",
          "device-absent",
          "device-failed",
          "device-ambiguous",
          "device-profile",
          "device-cards-empty",
          "device-card-lost",
          "device-not-allowed",
          "device-library",
          "device-package",
          "device-pcscd-stopped",
          "device-pcscd-refuses",
          "device-reader-seized",
          "device-reader-unserved",
          "device-reader-busy",
          "device-reader-contacts-only",
          "device-reader-silent",
          "device-reader-mode",
          "device-reader-no-cards",
          /^device-(cctalk|hopper|mdb)-/,
        ],
        label: "admin.fix.terminal",
        at: terminalOfDevice,
      },
    ],
    Page: lazySection(() => import("./terminals.tsx").then((file) => file.TerminalsPage)),
  },
];
