// Console pages for backups.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";
import { restoreUrl } from "../parts/urls.ts";

export const backupPages: readonly ConsolePage[] = [
  {
    at: "/admin/backup",
    title: "admin.page.backup",
    permissions: ["settings.change"],
    help: "backup#backup",
    fixes: [
      {
        codes: ["restore-failed", "store-quarantined", "keys-damaged"],
        label: "admin.fix.restore",
        at: () => restoreUrl,
      },
      {
        codes: [
          "backup-failed",
          "backup-overdue",
          "backup-paused",
          "backup-none",
          "backup-old",
          "backup-own-disk",
          "data-mended",
        ],
        label: "admin.fix.restore",
      },
    ],
    Page: lazySection(() => import("./backup.tsx").then((file) => file.BackupPage)),
  },
];
