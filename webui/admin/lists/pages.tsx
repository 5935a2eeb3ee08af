// The console pages for starting a school year, and for moving in or out.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";

export const listPages: readonly ConsolePage[] = [
  {
    at: "/admin/school-year",
    title: "admin.page.school-year",
    permissions: ["local.change"],
    help: "directories#school-year",
    Page: lazySection(() => import("./school-year.tsx").then((file) => file.SchoolYearPage)),
  },
  {
    at: "/admin/move",
    title: "admin.page.move",
    permissions: ["settings.change"],
    help: "directories#switch",
    Page: lazySection(() => import("./move.tsx").then((file) => file.MovePage)),
  },
];
