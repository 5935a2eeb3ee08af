// Lists other people's jobs that the user may print by delegation, grouped by owner.
import { Text } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";
import { MoreJobs, useJobPages } from "./job-pages.tsx";
import { JobSearch } from "./job-search.tsx";
import { PrinterChoice } from "./printer-choice.tsx";
import { JobCard } from "./waiting-job-card.tsx";

/** Polling interval, because the box sends live events only for the user's own jobs. */
const refreshMs = 30_000;

/**
 * Lists the jobs that other users have delegated to this user. `alone` means that the user has no jobs of
 * their own. The drop-down for choosing the printer is then shown here, instead of above the user's own jobs.
 */
export function SharedJobs({ alone }: { readonly alone: boolean }) {
  const { say } = useWords();
  const pages = useJobPages();
  const { data } = useApi("GET /api/v1/me/shared-jobs", {
    query: pages.query,
    isAbortable: true,
    keepsPrevious: true,
    refetchInterval: refreshMs,
  });
  return (
    <>
      {alone && data && <PrinterChoice jobs={data.jobs} />}
      <JobSearch list={data} pages={pages} />
      <SteadyRows>
        {data?.jobs.map((job, index) => (
          <div key={job.id}>
            {data.jobs[index - 1]?.owner !== job.owner && (
              <Text component="h2" fw={600} mb="xs" dir="auto">
                {say("delegation.jobs", { name: job.owner })}
              </Text>
            )}
            <JobCard job={job} fixed />
          </div>
        ))}
      </SteadyRows>
      <MoreJobs list={data} pages={pages} />
    </>
  );
}
