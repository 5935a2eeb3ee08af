// Console pages for the cluster.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

const BoxesPage = lazySection(() => import("./boxes.tsx").then((file) => file.BoxesPage));

export const clusterPages: readonly ConsolePage[] = [
  {
    at: "/admin/boxes",
    title: "admin.page.boxes",
    label: "menu.cluster",
    permissions: ["cluster.change"],
    help: "boxes",
    fixes: [{ codes: ["box-copy", "box-damaged"], label: "admin.fix.boxes" }],
    Page: BoxesPage,
  },
];
