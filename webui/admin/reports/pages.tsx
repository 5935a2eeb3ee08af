// Console pages for reports, closed months and the audit.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage, MenuTab } from "../parts/console-page.ts";
import {
  basePath,
  isAboutDevices,
  listReportsOf,
  type ReportTab,
  scheduledMailsUrl,
} from "./report-address.ts";

const ReportPage = lazySection(() => import("./report.tsx").then((file) => file.ReportPage));
const ChangesPage = lazySection(() => import("./audit.tsx").then((file) => file.ChangesPage));
const SignInsPage = lazySection(() => import("./audit.tsx").then((file) => file.SignInsPage));

export const closedMonthPages: readonly ConsolePage[] = [
  {
    at: "/admin/closed-months",
    title: "admin.page.budget-statements",
    label: "menu.report.budget-statements",
    permissions: ["ledger.see"],
    help: "closed-months",
    Page: lazySection(() => import("./budget-statements.tsx").then((file) => file.BudgetStatementsPage)),
  },
];

const auditPage = (list: "changes" | "sign-ins", Page: ConsolePage["Page"]): ConsolePage => ({
  at: `/admin/audit/${list}`,
  title: `admin.page.audit-${list}`,
  label: `menu.audit.${list}`,
  permissions: ["audit.see"],
  help: `audit#${list}`,
  Page,
});

const tabPage = (tab: ReportTab): ConsolePage => ({
  at: `${basePath}${tab}`,
  title: `admin.page.report-${tab}`,
  label: `menu.report.${tab}`,
  permissions: listReportsOf(tab).some(isAboutDevices) ? ["reports.see", "reports.devices"] : ["reports.see"],
  help: "reports",
  Page: ReportPage,
});

const scheduledMailsPage: ConsolePage = {
  at: scheduledMailsUrl,
  title: "admin.page.report-mails",
  permissions: ["local.change"],
  service: "mail",
  help: "reports#mail",
  Page: lazySection(() => import("./mails.tsx").then((file) => file.ScheduledMailsPage)),
};

const limitChangesPage: ConsolePage = {
  at: "/admin/limit-changes",
  title: "admin.page.limit-changes",
  label: "menu.limit-changes",
  permissions: ["audit.see"],
  help: "who-may-what#history",
  Page: lazySection(() => import("./audit.tsx").then((file) => file.LimitChangesPage)),
};

export const reportEntries: readonly MenuTab[] = [
  {
    key: "menu.costs",
    topic: "costs",
    segments: (["departments", "printers", "people", "activities"] as const).map(tabPage),
    linked: [scheduledMailsPage],
  },
  { key: "menu.report.takings", topic: "takings", segments: [tabPage("takings")] },
  { key: "menu.report.savings", topic: "paper", segments: [tabPage("savings")] },
  {
    key: "menu.audit",
    segments: [auditPage("changes", ChangesPage), limitChangesPage, auditPage("sign-ins", SignInsPage)],
  },
];
