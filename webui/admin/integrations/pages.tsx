// Console pages for approvals, the API and webhooks.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { ConsolePage } from "../parts/frame/console-page.ts";

export const approvalPages: readonly ConsolePage[] = [
  {
    at: "/admin/approvals",
    title: "admin.page.approvals",
    permissions: ["settings.change"],
    help: "roles#approvals",
    fixes: [{ codes: ["approvals-wait"], label: "admin.fix.approvals" }],
    Page: lazySection(() => import("./approvals.tsx").then((file) => file.ApprovalsPage)),
  },
];

export const apiPages: readonly ConsolePage[] = [
  {
    at: "/admin/api",
    title: "admin.page.api",
    permissions: ["settings.change"],
    help: "integrations#api",
    Page: lazySection(() => import("./api-reference/page.tsx").then((file) => file.ApiPage), 640),
  },
  {
    at: "/admin/api/keys",
    title: "admin.page.api-keys",
    permissions: ["settings.change"],
    help: "integrations#keys",
    fixes: [{ codes: ["key-ended"], label: "admin.fix.api-keys" }],
    Page: lazySection(() => import("./api-keys.tsx").then((file) => file.ApiKeysPage)),
  },
  {
    at: "/admin/api/webhooks",
    title: "admin.page.webhooks",
    permissions: ["settings.change"],
    help: "integrations#webhooks",
    fixes: [{ codes: ["secret-exposed-webhook"], label: "admin.fix.webhooks" }],
    Page: lazySection(() => import("./webhooks.tsx").then((file) => file.WebhooksPage)),
  },
];
