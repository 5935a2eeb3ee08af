// Console pages for the box itself.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

const AboutPage = lazySection(() => import("./about.tsx").then((file) => file.AboutPage));
const EstablishmentPage = lazySection(() =>
  import("./establishment.tsx").then((file) => file.EstablishmentPage),
);
const LogPage = lazySection(() => import("./log.tsx").then((file) => file.LogPage), 640);
const ServicesPage = lazySection(() => import("./services.tsx").then((file) => file.ServicesPage), 640);
const AdvancedSettingsPage = lazySection(
  () => import("./advanced-settings.tsx").then((file) => file.AdvancedSettingsPage),
  640,
);

export const settingsPages: readonly ConsolePage[] = [
  {
    at: "/admin/settings",
    title: "admin.page.settings",
    label: "admin.page.settings",
    permissions: ["settings.change"],
    help: "settings#services",
    fixes: [{ codes: ["settings-wait", "settings-undone"], label: "admin.fix.settings" }],
    Page: ServicesPage,
  },
];

export const establishmentPages: readonly ConsolePage[] = [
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

export const advancedPages: readonly ConsolePage[] = [
  {
    at: "/admin/settings/advanced",
    title: "admin.page.advanced",
    label: "menu.advanced",
    permissions: ["settings.change"],
    help: "settings#change",
    fixes: [],
    Page: AdvancedSettingsPage,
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
