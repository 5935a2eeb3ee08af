// The tabs that a kind of place may do without: their addresses, and which of them this place hides.
import { useQuery } from "@tanstack/react-query";
import { establishmentQuery } from "#shared/establishment-query.ts";
import { useApi } from "#shared/queries.ts";
import { type OptionalTab, optionalTabs, placePresets, type TabTopic } from "#words/place-kinds.ts";
import { usePermissions } from "../permissions.tsx";

export const topicUrls: Readonly<Record<OptionalTab, string>> = {
  "print-room": "/admin/orders",
  queues: "/admin/queues",
  leases: "/admin/leases",
  groups: "/admin/groups",
  activities: "/admin/activities",
  directories: "/admin/sources",
  "new-year": "/admin/school-year",
  visitors: "/admin/visitors",
  "who-may-what": "/admin/who-may-what",
  rules: "/admin/rules",
  "cash-desk": "/admin/cash-desk",
  budgets: "/admin/budgets",
  payments: "/admin/payments",
  vouchers: "/admin/vouchers",
};

export const moneyTopics: readonly TabTopic[] = ["cash-desk", "budgets", "payments", "vouchers"];

/** Until the box has said what is in use, the kind of place alone decides. */
export function useHiddenTabs(): readonly TabTopic[] {
  const { tabs } = placePresets[useQuery(establishmentQuery).data?.kind ?? "school"];
  const { data } = useApi("GET /api/v1/unused-services");
  const hidden = data?.hiddenTabs ?? optionalTabs.filter((topic) => !tabs.includes(topic));
  return usePermissions()("money.shown") ? hidden : [...hidden, ...moneyTopics];
}
