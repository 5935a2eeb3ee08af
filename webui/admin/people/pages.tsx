// Console pages for users, groups, departments, activities and sites.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage, RecordPage } from "../parts/frame/console-page.ts";
import { unitListTitle, unitListUrl } from "../parts/unit-kinds.ts";
import { accountUrl } from "../parts/urls.ts";

const ActivityPage = lazySection(() => import("./activity.tsx").then((file) => file.ActivityPage));
const UnitPage = lazySection(() => import("./unit.tsx").then((file) => file.UnitPage));
const UnitsPage = lazySection(() => import("./units.tsx").then((file) => file.UnitsPage));

const unitKinds = ["group", "department", "activity", "site"] as const;

export const peoplePages: readonly ConsolePage[] = [
  {
    at: "/admin/accounts",
    title: "admin.page.accounts",
    label: "admin.page.everybody",
    permissions: ["people.see"],
    help: "people",
    fixes: [
      { codes: ["codes-short"], label: "admin.fix.code", at: accountUrl },
      {
        codes: ["credentials-untrusted", "delegate-untrusted", "leaver-role", "login-shared", "pins-refused"],
        label: "admin.fix.person",
        at: accountUrl,
      },
      { codes: ["card-claimed"], label: "admin.fix.card", at: accountUrl },
      { codes: ["action-*"], label: "admin.fix.people" },
      { codes: ["import-interrupted"], label: "admin.fix.import", at: () => "/admin/accounts?edit=import" },
    ],
    Page: lazySection(() => import("./accounts.tsx").then((file) => file.AccountsPage)),
  },
];

export const visitorPages: readonly ConsolePage[] = [
  {
    at: "/admin/visitors",
    title: "admin.page.visitors",
    label: "menu.visitors",
    permissions: ["visits.see"],
    help: "guests#list",
    Page: lazySection(() => import("./visitors.tsx").then((file) => file.VisitorsPage)),
  },
  {
    at: "/admin/visitors/guests",
    title: "admin.page.guests",
    permissions: ["people.see"],
    help: "guests#guests",
    Page: lazySection(() => import("./accounts.tsx").then((file) => file.GuestsPage)),
  },
];

const unitListPage = (kind: "group" | "department" | "site"): ConsolePage => ({
  at: unitListUrl(kind),
  title: unitListTitle(kind),
  permissions: ["people.see"],
  help: "people#units",
  // biome-ignore lint/correctness/noComponentHookFactories: made once, when the file loads
  Page: () => <UnitsPage key={kind} kind={kind} />,
});

export const groupListPages: readonly ConsolePage[] = [unitListPage("group")];
export const departmentPages: readonly ConsolePage[] = [unitListPage("department")];
export const activityPages: readonly ConsolePage[] = [
  {
    at: unitListUrl("activity"),
    title: unitListTitle("activity"),
    permissions: ["people.see"],
    help: "rules#activities",
    fixes: [{ codes: ["activity-unasked"], label: "admin.fix.activities" }],
    Page: lazySection(() => import("./activities.tsx").then((file) => file.ActivitiesPage)),
  },
];
export const sitePages: readonly ConsolePage[] = [unitListPage("site")];

export const peopleRecords: readonly RecordPage[] = [
  {
    at: "/admin/accounts/:login",
    permissions: ["people.see"],
    help: "people#record",
    Page: lazySection(() => import("./account/account.tsx").then((file) => file.AccountPage)),
  },
  ...unitKinds.map(
    (kind): RecordPage => ({
      at: `${unitListUrl(kind)}/:name`,
      permissions: ["people.see"],
      help: kind === "activity" ? "reports#statements" : "people#units",
      // biome-ignore lint/correctness/noComponentHookFactories: made once, when the file loads
      Page: () => (kind === "activity" ? <ActivityPage /> : <UnitPage kind={kind} />),
    }),
  ),
];
