// The short address of terminals, posters, slips and mails. It leads to what the person came for.
import { Redirect } from "wouter";
import { PageSpinner } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";

/** Opens the list if a document waits to be claimed from here, and otherwise the page that adds this device. */
export function ShortAddress() {
  const { data, isFetchedAfterMount } = useApi("GET /api/v1/me/unclaimed", { refetchOnMount: "always" });
  if (!isFetchedAfterMount) return <PageSpinner />;
  return <Redirect to={data?.jobs.length === 0 ? "/my/device" : "/"} replace />;
}
