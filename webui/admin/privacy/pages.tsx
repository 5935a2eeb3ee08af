// Console pages for personal data.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

export const privacyPages: readonly ConsolePage[] = [
  {
    at: "/admin/privacy",
    title: "admin.page.privacy",
    label: "menu.privacy",
    permissions: ["settings.change"],
    help: "personal-data#privacy",
    Page: lazySection(() => import("./privacy.tsx").then((file) => file.PrivacyPage)),
  },
];
