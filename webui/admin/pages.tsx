// Pages of the console: the menu, the search and the addresses are read from here.
import {
  IconChartBar,
  IconCoins,
  IconFileText,
  IconHome,
  IconPrinter,
  IconServer2,
  IconSettings,
  IconUsers,
} from "@tabler/icons-react";
import type { ComponentType } from "react";
import type { Key } from "../../daemon/words/index.ts";
import { lazySection } from "../shared/lazy-section.tsx";
import { Home } from "./home/home.tsx";
import { type ReportName, isAboutDevices, reportAt } from "./reports/report-address.ts";
import type { Permission } from "./parts/permissions.tsx";

const About = lazySection(() => import("./system/about.tsx").then((file) => file.About));
const Api = lazySection(() => import("./integrations/api-reference/page.tsx").then((file) => file.Api), 640);
const ApiKeys = lazySection(() => import("./integrations/api-keys.tsx").then((file) => file.ApiKeys));
const Webhooks = lazySection(() => import("./integrations/webhooks.tsx").then((file) => file.Webhooks));
const Approvals = lazySection(() => import("./integrations/approvals.tsx").then((file) => file.Approvals));
const JobFields = lazySection(() => import("./jobs/job-fields.tsx").then((file) => file.JobFieldsPage));
const SchoolYear = lazySection(() => import("./directories/school-year.tsx").then((file) => file.SchoolYear));
const Account = lazySection(() => import("./people/account.tsx").then((file) => file.Account));
const Accounts = lazySection(() => import("./people/accounts.tsx").then((file) => file.Accounts));
const Backup = lazySection(() => import("./backup/backup.tsx").then((file) => file.Backup));
const Boxes = lazySection(() => import("./cluster/boxes.tsx").then((file) => file.Boxes));
const CashDesk = lazySection(() => import("./tills/desk.tsx").then((file) => file.CashDesk), 480);
const Certificate = lazySection(() => import("./network/certificate.tsx").then((file) => file.Certificate));
const Closings = lazySection(() => import("./tills/closings.tsx").then((file) => file.Closings));
const Copiers = lazySection(() => import("./copiers/copiers.tsx").then((file) => file.Copiers));
const EndedJobs = lazySection(() => import("./jobs/ended-jobs.tsx").then((file) => file.EndedJobs));
const Ledger = lazySection(() => import("./credit/ledger.tsx").then((file) => file.Ledger));
const LiveJobs = lazySection(() => import("./jobs/live-jobs.tsx").then((file) => file.LiveJobs));
const Network = lazySection(() => import("./network/network.tsx").then((file) => file.Network));
const Log = lazySection(() => import("./system/log.tsx").then((file) => file.Log), 640);
const PaymentContracts = lazySection(() =>
  import("./payments/contracts.tsx").then((file) => file.PaymentContracts),
);
const Orders = lazySection(() => import("./print-room/orders.tsx").then((file) => file.Orders));
const Payments = lazySection(() => import("./payments/payments.tsx").then((file) => file.Payments));
const Debts = lazySection(() => import("./credit/debts.tsx").then((file) => file.Debts));
const PayOuts = lazySection(() => import("./credit/pay-outs.tsx").then((file) => file.PayOuts));
const PrintServers = lazySection(() => import("./print-servers/page.tsx").then((file) => file.PrintServers));
const Prices = lazySection(() => import("./printers/prices.tsx").then((file) => file.Prices));
const Printers = lazySection(() => import("./printers/printers.tsx").then((file) => file.Printers));
const Privacy = lazySection(() => import("./privacy/privacy.tsx").then((file) => file.Privacy));
const Queues = lazySection(() => import("./printers/queues.tsx").then((file) => file.Queues));
const RefundRequests = lazySection(() =>
  import("./credit/refund-requests.tsx").then((file) => file.RefundRequests),
);
const Report = lazySection(() => import("./reports/report.tsx").then((file) => file.ReportPage));
const Rights = lazySection(() => import("./limits/rights.tsx").then((file) => file.Rights));
const Rules = lazySection(() => import("./limits/rules.tsx").then((file) => file.Rules));
const Scans = lazySection(() => import("./scans/scans.tsx").then((file) => file.Scans));
const Settings = lazySection(() => import("./system/settings.tsx").then((file) => file.Settings), 640);
const SignInServices = lazySection(() =>
  import("./sign-in/sign-in-services.tsx").then((file) => file.SignInServices),
);
const Sources = lazySection(() => import("./directories/sources.tsx").then((file) => file.Sources));
const System = lazySection(() => import("./system/system.tsx").then((file) => file.System));
const Terminals = lazySection(() => import("./terminals/terminals.tsx").then((file) => file.Terminals));
const Unit = lazySection(() => import("./people/unit.tsx").then((file) => file.Unit));
const Units = lazySection(() => import("./people/units.tsx").then((file) => file.Units));
const Vat = lazySection(() => import("./credit/vat.tsx").then((file) => file.Vat));
const Vouchers = lazySection(() => import("./vouchers/vouchers.tsx").then((file) => file.Vouchers));

export interface ConsolePage {
  readonly at: string;
  readonly key: Extract<Key, `admin.page.${string}`>;
  /** Its name beside others of the menu; absent: its title. */
  readonly short?: MenuKey;
  /** Any of these opens it. */
  readonly permissions: readonly Permission[];
  readonly Page: ComponentType;
}

type MenuKey = Extract<Key, `menu.${string}`>;

/** An entry of the menu: one page, or several that differ by state or part, shown as tabs. */
export interface MenuEntry {
  readonly key: ConsolePage["key"] | MenuKey;
  readonly pages: readonly [ConsolePage, ...ConsolePage[]];
}

/** A head of the menu; unfolded while one of its pages is open. */
export interface MenuHead {
  readonly key: MenuKey;
  readonly Icon: typeof IconHome;
  readonly entries: readonly [MenuEntry, ...MenuEntry[]];
}

const page = (
  at: string,
  key: ConsolePage["key"],
  permission: Permission | readonly Permission[],
  Page: ComponentType,
  short?: MenuKey,
): MenuEntry => ({
  key: short ?? key,
  pages: [{ at, key, permissions: [permission].flat(), Page }],
});

const waitingJobs = () => <LiveJobs which="waiting" />;
const printingJobs = () => <LiveJobs which="printing" />;
const unclaimedJobs = () => <LiveJobs which="unclaimed" />;
const endedJobs = () => <EndedJobs which="ended" />;
const jobsToReview = () => <EndedJobs which="review" />;

/** Page of a report. `short`: its name among the tabs. */
const report = (name: ReportName, short: MenuKey): ConsolePage => ({
  at: reportAt(name),
  key: `admin.page.report-${name}`,
  short,
  Page: Report,
  permissions: [isAboutDevices(name) ? "reports.devices" : "reports.see"],
});
const groups = () => <Units key="group" kind="group" />;
const departments = () => <Units key="department" kind="department" />;
const activities = () => <Units key="activity" kind="activity" />;
const sites = () => <Units key="site" kind="site" />;
const group = () => <Unit kind="group" />;
const department = () => <Unit kind="department" />;
const activity = () => <Unit kind="activity" />;
const site = () => <Unit kind="site" />;

export const menu: readonly MenuHead[] = [
  {
    key: "menu.home",
    Icon: IconHome,
    entries: [page("/admin", "admin.page.home", ["reports.see", "box.see"], Home)],
  },
  {
    key: "menu.jobs",
    Icon: IconFileText,
    entries: [
      {
        key: "menu.jobs",
        pages: [
          {
            at: "/admin/jobs",
            key: "admin.page.jobs",
            short: "menu.waiting",
            permissions: ["jobs.see"],
            Page: waitingJobs,
          },
          {
            at: "/admin/jobs/printing",
            key: "admin.page.printing",
            short: "menu.printing",
            permissions: ["jobs.see"],
            Page: printingJobs,
          },
          {
            at: "/admin/jobs/ended",
            key: "admin.page.ended",
            short: "menu.history",
            permissions: ["jobs.see"],
            Page: endedJobs,
          },
          {
            at: "/admin/jobs/review",
            key: "admin.page.review",
            short: "menu.review",
            permissions: ["jobs.change"],
            Page: jobsToReview,
          },
          {
            at: "/admin/jobs/unclaimed",
            key: "admin.page.unclaimed",
            short: "menu.unclaimed",
            permissions: ["jobs.change"],
            Page: unclaimedJobs,
          },
          {
            at: "/admin/jobs/fields",
            key: "admin.page.job-fields",
            permissions: ["settings.change"],
            Page: JobFields,
          },
          {
            at: "/admin/orders",
            key: "admin.page.orders",
            short: "menu.orders",
            permissions: ["jobs.see"],
            Page: Orders,
          },
        ],
      },
    ],
  },
  {
    key: "menu.printers",
    Icon: IconPrinter,
    entries: [
      page("/admin/printers", "admin.page.printers", "printers.see", Printers),
      {
        key: "admin.page.queues",
        pages: [
          { at: "/admin/queues", key: "admin.page.queues", permissions: ["queues.change"], Page: Queues },
          {
            at: "/admin/queues/servers",
            key: "admin.page.print-servers",
            permissions: ["queues.change"],
            Page: PrintServers,
          },
        ],
      },
      page("/admin/terminals", "admin.page.terminals", "queues.change", Terminals),
      page("/admin/copiers", "admin.page.copiers", "queues.change", Copiers),
      page("/admin/scans", "admin.page.scans", "queues.change", Scans),
      page("/admin/prices", "admin.page.prices", "prices.change", Prices, "menu.prices"),
      page("/admin/rights", "admin.page.rights", "prices.change", Rights, "menu.rights"),
      page("/admin/rules", "admin.page.rules", "prices.change", Rules, "menu.rules"),
    ],
  },
  {
    key: "menu.people",
    Icon: IconUsers,
    entries: [
      {
        key: "menu.people",
        pages: [
          { at: "/admin/accounts", key: "admin.page.accounts", permissions: ["people.see"], Page: Accounts },
          { at: "/admin/groups", key: "admin.page.groups", permissions: ["people.see"], Page: groups },
          {
            at: "/admin/departments",
            key: "admin.page.departments",
            permissions: ["people.see"],
            Page: departments,
          },
          {
            at: "/admin/activities",
            key: "admin.page.activities",
            permissions: ["people.see"],
            Page: activities,
          },
          { at: "/admin/sites", key: "admin.page.sites", permissions: ["people.see"], Page: sites },
          { at: "/admin/sources", key: "admin.page.sources", permissions: ["people.import"], Page: Sources },
          {
            at: "/admin/school-year",
            key: "admin.page.school-year",
            permissions: ["settings.change"],
            Page: SchoolYear,
          },
          {
            at: "/admin/sign-in",
            key: "admin.page.sign-in",
            short: "menu.sign-in",
            permissions: ["settings.change"],
            Page: SignInServices,
          },
        ],
      },
    ],
  },
  {
    key: "menu.money",
    Icon: IconCoins,
    entries: [
      {
        key: "admin.page.cash-desk",
        pages: [
          { at: "/admin/cash-desk", key: "admin.page.cash-desk", permissions: ["money.add"], Page: CashDesk },
          {
            at: "/admin/cash-desk/closings",
            key: "admin.page.closings",
            permissions: ["money.add"],
            Page: Closings,
          },
        ],
      },
      page("/admin/vouchers", "admin.page.vouchers", "settings.change", Vouchers),
      {
        key: "menu.online",
        pages: [
          {
            at: "/admin/payments",
            key: "admin.page.payments",
            permissions: ["ledger.verify"],
            Page: Payments,
          },
          {
            at: "/admin/payments/contracts",
            key: "admin.page.payment-contracts",
            short: "menu.contracts",
            permissions: ["settings.change"],
            Page: PaymentContracts,
          },
        ],
      },
      {
        key: "menu.refunds",
        pages: [
          {
            at: "/admin/refunds",
            key: "admin.page.refunds",
            permissions: ["money.refund"],
            Page: RefundRequests,
          },
          {
            at: "/admin/refunds/leavers",
            key: "admin.page.pay-outs",
            short: "menu.leavers",
            permissions: ["money.correct"],
            Page: PayOuts,
          },
          {
            at: "/admin/refunds/debts",
            key: "admin.page.debts",
            permissions: ["money.correct"],
            Page: Debts,
          },
        ],
      },
      page("/admin/ledger", "admin.page.ledger", "ledger.see", Ledger),
      page("/admin/vat", "admin.page.vat", "ledger.verify", Vat),
    ],
  },
  {
    key: "menu.reports",
    Icon: IconChartBar,
    entries: [
      {
        key: "menu.by-department",
        pages: [report("departments", "menu.report.volume"), report("comparison", "menu.report.comparison")],
      },
      {
        key: "menu.by-printer",
        pages: [report("printers", "menu.report.volume"), report("rarely-used", "menu.report.rarely-used")],
      },
      {
        key: "menu.report.operations",
        pages: [report("operations", "menu.report.operations"), report("alerts", "menu.report.alerts")],
      },
      {
        key: "menu.by-user",
        pages: [
          report("users", "menu.report.volume"),
          report("largest-users", "menu.report.largest"),
          report("statement", "menu.report.statement"),
        ],
      },
      { key: "menu.by-activity", pages: [report("activities", "menu.by-activity")] },
      { key: "menu.by-group", pages: [report("groups", "menu.by-group")] },
      {
        key: "menu.report.by-kind",
        pages: [report("formats", "menu.report.formats"), report("sources", "menu.report.sources")],
      },
      {
        key: "menu.report.savings",
        pages: [report("savings", "menu.report.savings"), report("environment", "menu.report.environment")],
      },
      { key: "menu.report.transactions", pages: [report("transactions", "menu.report.transactions")] },
    ],
  },
  {
    key: "menu.boxes",
    Icon: IconServer2,
    entries: [
      page("/admin/system", "admin.page.system", "box.see", System, "menu.status"),
      page("/admin/boxes", "admin.page.boxes", "cluster.change", Boxes, "menu.cluster"),
      page("/admin/backup", "admin.page.backup", "settings.change", Backup),
    ],
  },
  {
    key: "menu.system",
    Icon: IconSettings,
    entries: [
      {
        key: "menu.network",
        pages: [
          {
            at: "/admin/network",
            key: "admin.page.network",
            permissions: ["settings.change"],
            Page: Network,
          },
          {
            at: "/admin/certificate",
            key: "admin.page.certificate",
            permissions: ["settings.change"],
            Page: Certificate,
          },
        ],
      },
      page("/admin/settings", "admin.page.settings", "settings.change", Settings),
      page("/admin/privacy", "admin.page.privacy", "settings.change", Privacy, "menu.privacy"),
      page("/admin/log", "admin.page.log", "box.see", Log),
      page("/admin/approvals", "admin.page.approvals", "settings.change", Approvals),
      {
        key: "admin.page.api",
        pages: [
          {
            at: "/admin/api",
            key: "admin.page.api",
            short: "menu.api.calls",
            permissions: ["settings.change"],
            Page: Api,
          },
          {
            at: "/admin/api/keys",
            key: "admin.page.api-keys",
            short: "menu.api.keys",
            permissions: ["settings.change"],
            Page: ApiKeys,
          },
          {
            at: "/admin/api/webhooks",
            key: "admin.page.webhooks",
            permissions: ["settings.change"],
            Page: Webhooks,
          },
        ],
      },
      page("/admin/about", "admin.page.about", "box.see", About),
    ],
  },
];

const entries = menu.flatMap((head) => head.entries);
export const pages: readonly ConsolePage[] = entries.flatMap((entry) => entry.pages);

type HasPermission = (permission: Permission) => boolean;

/** Says whether a user may open a page: one of its permissions is enough. */
export const isOpen = ({ permissions }: Pick<ConsolePage, "permissions">, may: HasPermission): boolean =>
  permissions.some(may);

/** Returns the menu without the pages that a user with these permissions may not open. */
export const menuFor = (may: HasPermission): readonly MenuHead[] =>
  menu.flatMap(({ entries, ...head }) => {
    const open = entries.flatMap(({ pages, key }): MenuEntry[] => {
      const [first, ...others] = pages.filter((each) => isOpen(each, may));
      return first ? [{ key, pages: [first, ...others] }] : [];
    });
    const [first, ...others] = open;
    return first ? [{ ...head, entries: [first, ...others] }] : [];
  });

/** Finds the menu entry of a page, with the pages shown as tabs beside it; undefined where the menu does not have the page. */
export const entryOf = (at: string, may: HasPermission): MenuEntry | undefined =>
  menuFor(may)
    .flatMap((head) => head.entries)
    .find((entry) => entry.pages.some((each) => each.at === at));

/** Pages that are in no menu: each shows one record of a list. */
export const records: readonly Pick<ConsolePage, "at" | "permissions" | "Page">[] = [
  { at: "/admin/accounts/:login", permissions: ["people.see"], Page: Account },
  { at: "/admin/groups/:name", permissions: ["people.see"], Page: group },
  { at: "/admin/departments/:name", permissions: ["people.see"], Page: department },
  { at: "/admin/activities/:name", permissions: ["people.see"], Page: activity },
  { at: "/admin/sites/:name", permissions: ["people.see"], Page: site },
];
