// The console's page for mail.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";

export const mailPages: readonly ConsolePage[] = [
  {
    at: "/admin/mail",
    title: "admin.page.mail",
    permissions: ["settings.change"],
    help: "mail#oauth",
    fixes: [
      {
        codes: [
          "mail-failed",
          "mail-server",
          "mail-stuck",
          "mail-waits",
          "mail-queue",
          "mail-full",
          "mail-lost",
          "mailbox-unread",
          "mail-secret-ends",
        ],
        label: "admin.fix.mail",
      },
    ],
    Page: lazySection(() => import("./mail.tsx").then((file) => file.MailPage)),
  },
];
