// Documents of others that the user may print, each under its owner's name.
import { Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { ask } from "../shared/api.ts";
import { useWords } from "../shared/words.tsx";
import { Job } from "./job.tsx";
import { PrinterChoice } from "./printer-choice.tsx";

/** Refresh interval: the box tells a page only about its user's own documents. */
const refreshMs = 30_000;

/** Lists the jobs of others that the user may print. `alone`: nothing of the user's own waits, so that the printer is chosen here. */
export function SharedJobs({ alone }: { readonly alone: boolean }) {
  const { say } = useWords();
  const { data } = useQuery({
    queryKey: ["me", "shared-jobs"],
    queryFn: () => ask("GET /api/v1/me/shared-jobs"),
    refetchInterval: refreshMs,
  });
  return (
    <>
      {alone && data && <PrinterChoice jobs={data.jobs} />}
      {data?.jobs.map((job, place) => (
        <div key={job.id}>
          {data.jobs[place - 1]?.owner !== job.owner && (
            <Text component="h2" fw={600} mb="xs" dir="auto">
              {say("delegation.jobs", { name: job.owner })}
            </Text>
          )}
          <Job job={job} fixed />
        </div>
      ))}
    </>
  );
}
