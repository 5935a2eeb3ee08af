// Console pages for sign-in services and locks.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

export const signInPages: readonly ConsolePage[] = [
  {
    at: "/admin/sign-in",
    title: "admin.page.sign-in",
    label: "menu.sign-in",
    permissions: ["settings.change"],
    help: "sign-in",
    fixes: [
      {
        codes: ["service-operators", "service-fence", "service-metadata", "service-metadata-expired"],
        label: "admin.fix.sign-in",
      },
      { codes: ["recovery-code"], label: "admin.fix.recovery-code" },
    ],
    Page: lazySection(() => import("./sign-in-services.tsx").then((file) => file.SignInServicesPage)),
  },
  {
    at: "/admin/library",
    title: "admin.page.library",
    permissions: ["settings.change"],
    help: "sign-in#library",
    fixes: [{ codes: ["library-away"], label: "admin.fix.library" }],
    Page: lazySection(() => import("./library.tsx").then((file) => file.LibraryPage)),
  },
  {
    at: "/admin/locks",
    title: "admin.page.locks",
    label: "menu.locks",
    permissions: ["people.change"],
    help: "people#locks",
    Page: lazySection(() => import("./locks.tsx").then((file) => file.LocksPage)),
  },
];
