// The console's page for sign-in services.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";

export const signInPages: readonly ConsolePage[] = [
  {
    at: "/admin/sign-in",
    title: "admin.page.sign-in",
    permissions: ["settings.change"],
    help: "sign-in",
    fixes: [
      {
        codes: [
          "service-operators",
          "service-failing",
          "service-needed",
          "service-metadata",
          "service-metadata-expired",
          "secret-exposed-provider",
        ],
        label: "admin.fix.sign-in",
      },
      { codes: ["recovery-code", "takeover-unprepared"], label: "admin.fix.recovery-code" },
    ],
    Page: lazySection(() => import("./sign-in-services.tsx").then((file) => file.SignInServicesPage)),
  },
];
