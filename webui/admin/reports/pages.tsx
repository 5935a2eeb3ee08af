// Console pages for reports, grouped into the entries of their menu.
import type { HelpAddress } from "../../help/chapters.ts";
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage, MenuTab, MenuKey } from "../parts/console-page.ts";
import { isAboutDevices, type ReportName, reportUrl } from "./report-address.ts";

const ReportPage = lazySection(() => import("./report.tsx").then((file) => file.ReportPage));
const ChangesPage = lazySection(() => import("./audit.tsx").then((file) => file.ChangesPage));
const SignInsPage = lazySection(() => import("./audit.tsx").then((file) => file.SignInsPage));
const BudgetStatementsPage = lazySection(() =>
  import("./budget-statements.tsx").then((file) => file.BudgetStatementsPage),
);

const budgetStatementsPage: ConsolePage = {
  at: "/admin/closed-months",
  title: "admin.page.budget-statements",
  label: "menu.report.budget-statements",
  permissions: ["ledger.see"],
  help: "closed-months",
  fixes: [],
  Page: BudgetStatementsPage,
};

const auditPage = (list: "changes" | "sign-ins", Page: ConsolePage["Page"]): ConsolePage => ({
  at: `/admin/audit/${list}`,
  title: `admin.page.audit-${list}`,
  label: `menu.audit.${list}`,
  permissions: ["audit.see"],
  help: `audit#${list}`,
  fixes: [],
  Page,
});

const reportPage = (name: ReportName, label: MenuKey, help: HelpAddress): ConsolePage => ({
  at: reportUrl(name),
  title: `admin.page.report-${name}`,
  label,
  permissions: [isAboutDevices(name) ? "reports.devices" : "reports.see"],
  help,
  fixes: [],
  Page: ReportPage,
});

export const reportEntries: readonly MenuTab[] = [
  {
    key: "menu.by-department",
    pages: [
      reportPage("departments", "menu.report.volume", "reports"),
      reportPage("comparison", "menu.report.comparison", "reports#kinds"),
    ],
  },
  {
    key: "menu.by-printer",
    pages: [
      reportPage("printers", "menu.report.volume", "reports"),
      reportPage("rarely-used", "menu.report.rarely-used", "reports#kinds"),
    ],
  },
  {
    key: "menu.report.operations",
    pages: [
      reportPage("operations", "menu.report.operations", "reports#faults"),
      reportPage("alerts", "menu.report.alerts", "reports#faults"),
    ],
  },
  {
    key: "menu.by-user",
    pages: [
      reportPage("users", "menu.report.volume", "reports"),
      reportPage("largest-users", "menu.report.largest", "reports#kinds"),
      reportPage("groups", "menu.by-group", "reports"),
      reportPage("statement", "menu.report.statement", "reports#kinds"),
    ],
  },
  { key: "menu.by-activity", pages: [reportPage("activities", "menu.by-activity", "reports")] },
  {
    key: "menu.report.by-kind",
    pages: [
      reportPage("formats", "menu.report.formats", "reports"),
      reportPage("sources", "menu.report.sources", "reports"),
    ],
  },
  {
    key: "menu.report.savings",
    pages: [
      reportPage("savings", "menu.report.savings", "reports#kinds"),
      reportPage("environment", "menu.report.environment", "reports#kinds"),
    ],
  },
  {
    key: "menu.report.transactions",
    pages: [reportPage("transactions", "menu.report.transactions", "reports#kinds"), budgetStatementsPage],
  },
  { key: "menu.audit", pages: [auditPage("changes", ChangesPage), auditPage("sign-ins", SignInsPage)] },
];
