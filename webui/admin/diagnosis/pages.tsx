// Console pages for the services, the log and the box's version.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";

export const servicePages: readonly ConsolePage[] = [
  {
    at: "/admin/settings",
    title: "admin.page.settings",
    permissions: ["settings.change"],
    help: "settings#services",
    fixes: [
      {
        codes: ["settings-wait", "settings-undone", "test-failed", "secret-lost"],
        label: "admin.fix.settings",
      },
    ],
    Page: lazySection(() => import("./services.tsx").then((file) => file.ServicesPage), 640),
  },
];

export const logPages: readonly ConsolePage[] = [
  {
    at: "/admin/log",
    title: "admin.page.log",
    permissions: ["log.see"],
    help: "log#log",
    Page: lazySection(() => import("./log.tsx").then((file) => file.LogPage), 640),
  },
];

export const aboutPages: readonly ConsolePage[] = [
  {
    at: "/admin/about",
    title: "admin.page.about",
    permissions: ["box.see"],
    help: "log#bundle",
    Page: lazySection(() => import("./about.tsx").then((file) => file.AboutPage)),
  },
];
