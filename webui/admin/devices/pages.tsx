// The console's page of all devices.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";
import { copierUrl, terminalUrl } from "../parts/urls.ts";

export const devicePages: readonly ConsolePage[] = [
  {
    at: "/admin/devices",
    title: "admin.page.devices",
    label: "menu.all-devices",
    permissions: ["printers.see"],
    help: "terminals#places",
    fixes: [
      {
        codes: ["terminal-unserved", "terminal-split", "terminal-unencrypted", "terminal-without-printer"],
        label: "admin.fix.terminal",
        at: terminalUrl,
      },
      { codes: ["device-*"], label: "admin.fix.device", at: terminalUrl },
      { codes: ["copier-*"], label: "admin.fix.copier", at: copierUrl },
    ],
    Page: lazySection(() => import("./devices.tsx").then((file) => file.DevicesPage)),
  },
];
