// Console pages for the box itself.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

const AboutPage = lazySection(() => import("./about.tsx").then((file) => file.AboutPage));
const EstablishmentPage = lazySection(() =>
  import("./establishment.tsx").then((file) => file.EstablishmentPage),
);
const LogPage = lazySection(() => import("./log.tsx").then((file) => file.LogPage), 640);
const SettingsPage = lazySection(() => import("./settings.tsx").then((file) => file.SettingsPage), 640);
const SystemPage = lazySection(() => import("./system.tsx").then((file) => file.SystemPage));

export const statusPages: readonly ConsolePage[] = [
  {
    at: "/admin/system",
    title: "admin.page.system",
    label: "menu.status",
    permissions: ["box.see"],
    help: "log#state",
    fixes: [
      {
        codes: ["books-behind", "books-stopped", "state-contradicts", "disk-readable", "recovery-key"],
        label: "admin.fix.system",
      },
    ],
    Page: SystemPage,
  },
];

export const settingsPages: readonly ConsolePage[] = [
  {
    at: "/admin/settings",
    title: "admin.page.settings",
    label: "admin.page.settings",
    permissions: ["settings.change"],
    help: "settings#change",
    fixes: [
      {
        codes: ["proxy-unnamed", "proxy-silent"],
        label: "admin.fix.settings",
        at: () => "/admin/settings?q=reverseProxies",
      },
      { codes: ["snmp-anywhere"], label: "admin.fix.settings", at: () => "/admin/settings?q=snmp.networks" },
      { codes: ["settings-wait", "settings-undone"], label: "admin.fix.settings" },
      { codes: ["no-tls"], label: "admin.fix.tls", at: () => "/admin/settings?q=listen" },
    ],
    Page: SettingsPage,
  },
  {
    at: "/admin/establishment",
    title: "admin.page.establishment",
    label: "admin.page.establishment",
    permissions: ["settings.change"],
    help: "settings#establishment",
    fixes: [],
    Page: EstablishmentPage,
  },
];

export const logPages: readonly ConsolePage[] = [
  {
    at: "/admin/log",
    title: "admin.page.log",
    label: "admin.page.log",
    permissions: ["log.see"],
    help: "log#log",
    fixes: [],
    Page: LogPage,
  },
];

export const aboutPages: readonly ConsolePage[] = [
  {
    at: "/admin/about",
    title: "admin.page.about",
    label: "admin.page.about",
    permissions: ["box.see"],
    help: "log#bundle",
    fixes: [],
    Page: AboutPage,
  },
];
