// Asks for all that the portal's first screen shows before drawing it, so that a phone draws it only once.
import type { QueryClient } from "@tanstack/react-query";
import { apiQuery } from "#shared/queries.ts";
import { sessionQuery } from "#shared/sign-in/session.tsx";
import { jobsPerPage } from "./jobs/job-pages.tsx";
import { selectProposedPrinter } from "./jobs/printer-choice.tsx";
import { meQuery } from "./me-query.ts";

export async function prefetchPortal(client: QueryClient): Promise<void> {
  const session = await client.fetchQuery(sessionQuery);
  if (!session || session.visit || session.mustChangePassword) return;
  await Promise.all([client.prefetchQuery(meQuery), location.pathname === "/" && prefetchJobs(client)]);
}

async function prefetchJobs(client: QueryClient): Promise<void> {
  const firstPage = apiQuery("GET /api/v1/me/jobs", { query: { limit: jobsPerPage } });
  const { jobs } = await client.fetchQuery(firstPage);
  selectProposedPrinter(jobs);
}
