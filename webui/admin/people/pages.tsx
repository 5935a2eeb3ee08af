// Console pages for users, groups, departments, activities and sites.
import { lazySection } from "../../shared/lazy-section.tsx";
import { accountAt } from "../parts/addresses.ts";
import type { ConsolePage, RecordPage } from "../parts/console-page.ts";

const Account = lazySection(() => import("./account.tsx").then((file) => file.Account));
const Accounts = lazySection(() => import("./accounts.tsx").then((file) => file.Accounts));
const Unit = lazySection(() => import("./unit.tsx").then((file) => file.Unit));
const Units = lazySection(() => import("./units.tsx").then((file) => file.Units));

export const peoplePages: readonly ConsolePage[] = [
  {
    at: "/admin/accounts",
    title: "admin.page.accounts",
    label: "admin.page.accounts",
    permissions: ["people.see"],
    help: "people",
    fixes: [
      { codes: ["codes-short"], label: "admin.fix.code", at: accountAt },
      { codes: ["card-claimed"], label: "admin.fix.card", at: accountAt },
    ],
    Page: Accounts,
  },
  {
    at: "/admin/groups",
    title: "admin.page.groups",
    label: "admin.page.groups",
    permissions: ["people.see"],
    help: "people#units",
    fixes: [],
    Page: () => <Units key="group" kind="group" />,
  },
  {
    at: "/admin/departments",
    title: "admin.page.departments",
    label: "admin.page.departments",
    permissions: ["people.see"],
    help: "people#units",
    fixes: [],
    Page: () => <Units key="department" kind="department" />,
  },
  {
    at: "/admin/activities",
    title: "admin.page.activities",
    label: "admin.page.activities",
    permissions: ["people.see"],
    help: "people#units",
    fixes: [],
    Page: () => <Units key="activity" kind="activity" />,
  },
  {
    at: "/admin/sites",
    title: "admin.page.sites",
    label: "admin.page.sites",
    permissions: ["people.see"],
    help: "people#units",
    fixes: [],
    Page: () => <Units key="site" kind="site" />,
  },
];

export const peopleRecords: readonly RecordPage[] = [
  { at: "/admin/accounts/:login", permissions: ["people.see"], help: "people#record", Page: Account },
  {
    at: "/admin/groups/:name",
    permissions: ["people.see"],
    help: "people#units",
    Page: () => <Unit kind="group" />,
  },
  {
    at: "/admin/departments/:name",
    permissions: ["people.see"],
    help: "people#units",
    Page: () => <Unit kind="department" />,
  },
  {
    at: "/admin/activities/:name",
    permissions: ["people.see"],
    help: "people#units",
    Page: () => <Unit kind="activity" />,
  },
  {
    at: "/admin/sites/:name",
    permissions: ["people.see"],
    help: "people#units",
    Page: () => <Unit kind="site" />,
  },
];
