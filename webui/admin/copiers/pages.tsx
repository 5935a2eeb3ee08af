// Console pages for copiers.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";
import { copierAt } from "../parts/urls.ts";

export const copierPages: readonly ConsolePage[] = [
  {
    at: "/admin/copiers",
    title: "admin.page.copiers",
    permissions: ["equipment.change"],
    service: "copiers",
    setUpWith: "equipment.change",
    help: "copiers",
    fixes: [
      {
        codes: ["copier-alarm", "copier-elsewhere", "copier-panel", "copier-profile"],
        label: "admin.fix.copier",
        at: copierAt,
      },
    ],
    Page: lazySection(() => import("./copiers.tsx").then((file) => file.CopiersPage)),
  },
];
