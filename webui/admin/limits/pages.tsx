// Console pages for access rights and print rules.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

const RightsPage = lazySection(() => import("./rights.tsx").then((file) => file.RightsPage));
const RulesPage = lazySection(() => import("./rules.tsx").then((file) => file.RulesPage));

export const limitPages: readonly ConsolePage[] = [
  {
    at: "/admin/rights",
    title: "admin.page.rights",
    label: "menu.rights",
    permissions: ["prices.change"],
    help: "rules#rights",
    fixes: [],
    Page: RightsPage,
  },
  {
    at: "/admin/rules",
    title: "admin.page.rules",
    label: "menu.rules",
    permissions: ["prices.change"],
    help: "rules#rules",
    fixes: [],
    Page: RulesPage,
  },
];
