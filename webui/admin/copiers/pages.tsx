// Console pages for copiers.
import { lazySection } from "../../shared/lazy-section.tsx";
import { copierAt } from "../parts/addresses.ts";
import type { ConsolePage } from "../parts/console-page.ts";

const Copiers = lazySection(() => import("./copiers.tsx").then((file) => file.Copiers));

export const copierPages: readonly ConsolePage[] = [
  {
    at: "/admin/copiers",
    title: "admin.page.copiers",
    label: "admin.page.copiers",
    permissions: ["queues.change"],
    help: "copiers",
    fixes: [
      {
        codes: ["copier-alarm", "copier-elsewhere", "copier-profile"],
        label: "admin.fix.copier",
        at: copierAt,
      },
    ],
    Page: Copiers,
  },
];
