// Console pages that say who may do what: groups, exceptions, rules, rights, quotas and their changes; and budgets.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage, RecordPage } from "../parts/console-page.ts";

const CardsPage = lazySection(() => import("./cards/page.tsx").then((file) => file.CardsPage));
const ExceptionsPage = lazySection(() =>
  import("./cards/exceptions.tsx").then((file) => file.ExceptionsPage),
);
const LimitChangesPage = lazySection(() =>
  import("../reports/audit.tsx").then((file) => file.LimitChangesPage),
);
const QuotasPage = lazySection(() => import("./quota-list.tsx").then((file) => file.QuotasPage));
const BudgetPage = lazySection(() => import("./budget-page.tsx").then((file) => file.BudgetPage));
const BudgetsPage = lazySection(() => import("./budgets-page.tsx").then((file) => file.BudgetsPage));
const RightsPage = lazySection(() => import("./rights.tsx").then((file) => file.RightsPage));
const RulesPage = lazySection(() => import("./rules.tsx").then((file) => file.RulesPage));

export const groupPages: readonly ConsolePage[] = [
  {
    at: "/admin/who-may-what",
    title: "admin.page.who-may-what",
    label: "menu.group-cards",
    permissions: ["people.see"],
    help: "who-may-what",
    fixes: [],
    Page: CardsPage,
  },
  {
    at: "/admin/exceptions",
    title: "admin.page.exceptions",
    label: "admin.page.exceptions",
    permissions: ["people.see"],
    help: "who-may-what#exceptions",
    fixes: [],
    Page: ExceptionsPage,
  },
];

export const limitPages: readonly ConsolePage[] = [
  {
    at: "/admin/rules",
    title: "admin.page.rules",
    label: "menu.rules",
    permissions: ["prices.change"],
    help: "rules#rules",
    fixes: [],
    Page: RulesPage,
  },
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
    at: "/admin/quotas",
    title: "admin.page.quotas",
    label: "admin.page.quotas",
    permissions: ["prices.change"],
    help: "rules#quotas",
    fixes: [],
    Page: QuotasPage,
  },
  {
    at: "/admin/limit-changes",
    title: "admin.page.limit-changes",
    label: "menu.limit-changes",
    permissions: ["audit.see"],
    help: "who-may-what#history",
    fixes: [],
    Page: LimitChangesPage,
  },
];

export const budgetPages: readonly ConsolePage[] = [
  {
    at: "/admin/budgets",
    title: "admin.page.budgets",
    label: "admin.page.budgets",
    permissions: ["reports.see"],
    help: "budgets#budget",
    fixes: [],
    Page: BudgetsPage,
  },
];

export const budgetRecords: readonly RecordPage[] = [
  { at: "/admin/budgets/:name", permissions: ["reports.see"], help: "budgets#budget", Page: BudgetPage },
];
