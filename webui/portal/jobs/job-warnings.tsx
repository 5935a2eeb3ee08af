// The warnings on the card of a waiting job. Few jobs have one, so they are loaded lazily.
import { Text } from "@mantine/core";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useWords } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";

const waitReasons = ["copier-code-missing", "job-waited-too-long", "pool-stopped", "watermark-unavailable"];

/**
 * Warnings about a job: its document is stored on an unreachable box, its printing is postponed, it was sent
 * twice or under a typed name, or it waits for a reason that its printers do not show.
 */
export function JobWarnings({ job }: { readonly job: MyJobView }) {
  const { say, away } = useWords();
  return (
    <>
      {job.away && (
        <div>
          <StatusBadge tone="unknown">{away(job.away)}</StatusBadge>
          {job.held && <Text size="sm">{say("refused.job-not-here.named", { box: job.away.box })}</Text>}
        </div>
      )}
      {job.later && (
        <div>
          <StatusBadge tone="waiting">{say(`job.later.${job.later}`)}</StatusBadge>
          <Text size="sm">{say("job.later.why")}</Text>
        </div>
      )}
      {waitReasons.includes(job.question?.code ?? "") && <Text size="sm">{job.question?.sentence}</Text>}
      {job.unverified && (
        <div>
          <StatusBadge tone="unknown">{say("job.unverified")}</StatusBadge>
          <Text size="sm">{say("job.unverified.why")}</Text>
        </div>
      )}
      {job.sentTwice && (
        <div>
          <StatusBadge tone="needs">{say("job.twice")}</StatusBadge>
          <Text size="sm">{say("refused.job-sent-twice")}</Text>
        </div>
      )}
    </>
  );
}
