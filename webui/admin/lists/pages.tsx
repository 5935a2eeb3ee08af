// The console page for starting a school year.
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
];
