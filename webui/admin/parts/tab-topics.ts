// The address of each tab that a kind of place may do without.
import type { TabTopic } from "../../../daemon/words/place-kinds.ts";

export const topicUrls: Readonly<Record<TabTopic, string>> = {
  "print-room": "/admin/orders",
  queues: "/admin/queues",
  leases: "/admin/leases",
  groups: "/admin/groups",
  directories: "/admin/sources",
  "new-year": "/admin/school-year",
  "who-may-what": "/admin/who-may-what",
  rules: "/admin/rules",
  "cash-desk": "/admin/cash-desk",
  budgets: "/admin/budgets",
  payments: "/admin/payments",
  vouchers: "/admin/vouchers",
  costs: "/admin/reports/departments",
  paper: "/admin/reports/savings",
};
