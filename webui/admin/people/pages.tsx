// Console pages for users, groups, departments, activities and sites.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage, RecordPage } from "../parts/console-page.ts";
import { accountUrl } from "../parts/urls.ts";

const AccountPage = lazySection(() => import("./account.tsx").then((file) => file.AccountPage));
const AccountsPage = lazySection(() => import("./accounts.tsx").then((file) => file.AccountsPage));
const UnitPage = lazySection(() => import("./unit.tsx").then((file) => file.UnitPage));
const UnitsPage = lazySection(() => import("./units.tsx").then((file) => file.UnitsPage));

export const peoplePages: readonly ConsolePage[] = [
  {
    at: "/admin/accounts",
    title: "admin.page.accounts",
    label: "admin.page.everybody",
    permissions: ["people.see"],
    help: "people",
    fixes: [
      { codes: ["codes-short"], label: "admin.fix.code", at: accountUrl },
      { codes: ["credentials-untrusted", "delegate-untrusted"], label: "admin.fix.person", at: accountUrl },
      { codes: ["card-claimed"], label: "admin.fix.card", at: accountUrl },
    ],
    Page: AccountsPage,
  },
  {
    at: "/admin/groups",
    title: "admin.page.groups",
    label: "admin.page.groups",
    permissions: ["people.see"],
    help: "people#units",
    fixes: [],
    Page: () => <UnitsPage key="group" kind="group" />,
  },
  {
    at: "/admin/departments",
    title: "admin.page.departments",
    label: "admin.page.departments",
    permissions: ["people.see"],
    help: "people#units",
    fixes: [],
    Page: () => <UnitsPage key="department" kind="department" />,
  },
  {
    at: "/admin/activities",
    title: "admin.page.activities",
    label: "admin.page.activities",
    permissions: ["people.see"],
    help: "people#units",
    fixes: [],
    Page: () => <UnitsPage key="activity" kind="activity" />,
  },
  {
    at: "/admin/sites",
    title: "admin.page.sites",
    label: "admin.page.sites",
    permissions: ["people.see"],
    help: "people#units",
    fixes: [],
    Page: () => <UnitsPage key="site" kind="site" />,
  },
];

export const peopleRecords: readonly RecordPage[] = [
  { at: "/admin/accounts/:login", permissions: ["people.see"], help: "people#record", Page: AccountPage },
  {
    at: "/admin/groups/:name",
    permissions: ["people.see"],
    help: "people#units",
    Page: () => <UnitPage kind="group" />,
  },
  {
    at: "/admin/departments/:name",
    permissions: ["people.see"],
    help: "people#units",
    Page: () => <UnitPage kind="department" />,
  },
  {
    at: "/admin/activities/:name",
    permissions: ["people.see"],
    help: "people#units",
    Page: () => <UnitPage kind="activity" />,
  },
  {
    at: "/admin/sites/:name",
    permissions: ["people.see"],
    help: "people#units",
    Page: () => <UnitPage kind="site" />,
  },
];
