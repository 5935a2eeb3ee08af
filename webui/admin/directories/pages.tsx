// Console pages for the sources of users and the school year.
import { lazySection } from "../../shared/lazy-section.tsx";
import { sourceAt } from "../parts/addresses.ts";
import type { ConsolePage } from "../parts/console-page.ts";

const SchoolYear = lazySection(() => import("./school-year.tsx").then((file) => file.SchoolYear));
const Sources = lazySection(() => import("./sources.tsx").then((file) => file.Sources));

export const directoryPages: readonly ConsolePage[] = [
  {
    at: "/admin/sources",
    title: "admin.page.sources",
    label: "admin.page.sources",
    permissions: ["people.import"],
    help: "directories#sources",
    fixes: [{ codes: ["source-awaits", "source-problem"], label: "admin.fix.source", at: sourceAt }],
    Page: Sources,
  },
  {
    at: "/admin/school-year",
    title: "admin.page.school-year",
    label: "admin.page.school-year",
    permissions: ["settings.change"],
    help: "directories#school-year",
    fixes: [],
    Page: SchoolYear,
  },
];
