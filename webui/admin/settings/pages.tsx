// Console pages for the establishment, for security and for the rare settings.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";

export const establishmentPages: readonly ConsolePage[] = [
  {
    at: "/admin/establishment",
    title: "admin.page.establishment",
    permissions: ["settings.change"],
    help: "settings#establishment",
    fixes: [{ codes: ["proxy-links"], label: "admin.fix.public-address" }],
    Page: lazySection(() => import("./establishment.tsx").then((file) => file.EstablishmentPage)),
  },
];

export const securityPages: readonly ConsolePage[] = [
  {
    at: "/admin/security",
    title: "admin.page.security",
    permissions: ["people.change"],
    help: "settings#security",
    Page: lazySection(() => import("./security.tsx").then((file) => file.SecurityPage)),
  },
];

export const advancedPages: readonly ConsolePage[] = [
  {
    at: "/admin/settings/advanced",
    title: "admin.page.advanced",
    label: "menu.advanced",
    permissions: ["settings.change"],
    help: "settings#change",
    fixes: [
      {
        codes: ["settings-disagree", "settings-file-differs", "settings-refused", "currency-replaced"],
        label: "admin.fix.settings",
      },
    ],
    Page: lazySection(() => import("./advanced-settings.tsx").then((file) => file.AdvancedSettingsPage), 640),
  },
];
