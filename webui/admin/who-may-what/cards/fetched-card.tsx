// Fetches one group's card, which then names the members that it counts.
import type { ReactNode } from "react";
import { Pending } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { type Card, indexOverview } from "./overview.ts";

export function FetchedCard({
  name,
  show,
}: {
  readonly name: string;
  readonly show: (card: Card) => ReactNode;
}) {
  const { data, error } = useApi("GET /api/v1/limits/overview", {
    query: { limit: 0, include: name },
    isAbortable: true,
    // A form keeps the values with which it opened, so they must not come from the cache.
    gcTime: 0,
    meta: { isCostly: () => true },
  });
  const card = data && indexOverview(data).cardOf(name);
  return card ? show(card) : <Pending error={error} />;
}
