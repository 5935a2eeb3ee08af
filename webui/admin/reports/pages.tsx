// Console pages for reports, closed months and the audit.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage, MenuTab, RecordPage } from "../parts/frame/console-page.ts";
import { reportListUrl, reportPath, scheduledMailsUrl } from "./report-address.ts";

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

const auditPages: readonly ConsolePage[] = [
  {
    at: "/admin/audit/changes",
    title: "admin.page.audit-changes",
    permissions: ["audit.see"],
    help: "audit#changes",
    fixes: [{ codes: ["rows-lost"], label: "admin.fix.mistakes" }],
    Page: lazySection(() => import("./audit.tsx").then((file) => file.ChangesPage)),
  },
  {
    at: "/admin/limit-changes",
    title: "admin.page.limit-changes",
    permissions: ["audit.see"],
    help: "who-may-what#history",
    Page: lazySection(() => import("./audit.tsx").then((file) => file.LimitChangesPage)),
  },
  {
    at: "/admin/audit/sign-ins",
    title: "admin.page.audit-sign-ins",
    permissions: ["audit.see"],
    help: "audit#sign-ins",
    Page: lazySection(() => import("./audit.tsx").then((file) => file.SignInsPage)),
  },
];

const ReportList = lazySection(() => import("./report-list.tsx").then((file) => file.ReportList));

export const reportsTab: MenuTab = {
  key: "menu.reports",
  segments: [
    {
      at: reportListUrl,
      title: "admin.page.reports",
      permissions: ["reports.see", "reports.devices", "audit.see"],
      help: "reports",
      Page: () => <ReportList logs={auditPages} />,
    },
  ],
  linked: [
    ...auditPages,
    {
      at: scheduledMailsUrl,
      title: "admin.page.report-mails",
      permissions: ["local.change"],
      service: "mail",
      help: "reports#mail",
      fixes: [{ codes: ["leaver-report"], label: "admin.fix.report-mails" }],
      Page: lazySection(() => import("./mails.tsx").then((file) => file.ScheduledMailsPage)),
    },
  ],
};

export const reportRecords: readonly RecordPage[] = [
  {
    at: `${reportPath}:report`,
    permissions: ["reports.see", "reports.devices"],
    help: "reports#read",
    Page: lazySection(() => import("./report.tsx").then((file) => file.ReportPage)),
  },
];
