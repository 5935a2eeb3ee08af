// Console pages for jobs.
import { lazySection } from "../../shared/lazy-section.tsx";
import type { ConsolePage } from "../parts/console-page.ts";

const EndedJobsPage = lazySection(() => import("./ended-jobs.tsx").then((file) => file.EndedJobsPage));
const LiveJobsPage = lazySection(() => import("./live-jobs.tsx").then((file) => file.LiveJobsPage));

export const jobPages: readonly ConsolePage[] = [
  {
    at: "/admin/jobs",
    title: "admin.page.jobs",
    label: "menu.waiting",
    permissions: ["jobs.see"],
    help: "jobs#now",
    fixes: [
      {
        codes: ["documents-unreadable", "documents-lost"],
        label: "admin.fix.review",
        at: () => "/admin/jobs?sort=since",
      },
      { codes: ["spool-full"], label: "admin.fix.spool", at: () => "/admin/jobs?sort=since" },
    ],
    Page: () => <LiveJobsPage which="waiting" />,
  },
  {
    at: "/admin/jobs/printing",
    title: "admin.page.printing",
    label: "menu.printing",
    permissions: ["jobs.see"],
    help: "jobs#now",
    Page: () => <LiveJobsPage which="printing" />,
  },
  {
    at: "/admin/jobs/ended",
    title: "admin.page.ended",
    label: "menu.history",
    permissions: ["jobs.see"],
    help: "jobs#ended",
    Page: () => <EndedJobsPage which="ended" />,
  },
  {
    at: "/admin/jobs/review",
    title: "admin.page.review",
    label: "menu.review",
    permissions: ["jobs.change"],
    help: "jobs#review",
    fixes: [{ codes: ["reviews"], label: "admin.fix.review" }],
    Page: () => <EndedJobsPage which="review" />,
  },
  {
    at: "/admin/jobs/unclaimed",
    title: "admin.page.unclaimed",
    label: "menu.unclaimed",
    permissions: ["jobs.change"],
    help: "jobs#unclaimed",
    Page: () => <LiveJobsPage which="unclaimed" />,
  },
];

export const jobFieldPages: readonly ConsolePage[] = [
  {
    at: "/admin/jobs/fields",
    title: "admin.page.job-fields",
    permissions: ["settings.change"],
    help: "jobs#fields",
    Page: lazySection(() => import("./job-fields.tsx").then((file) => file.JobFieldsPage)),
  },
];
