// A waiting job that its owner can delete or disown, and restore with one tap. The box acts after ten seconds.
import { Button, Card, Group, Text } from "@mantine/core";
import { IconArrowBackUp } from "@tabler/icons-react";
import { useAction, useApiAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { undoWithinS } from "#shared/layout/toast.tsx";
import { isolateName } from "#shared/names.ts";
import { useDeclinedJobs } from "./jobs/declined-jobs.ts";
import { JobCard, type JobCardProps } from "./jobs/waiting-job-card.tsx";

/** Returns a mutation that deletes the user's jobs one by one, each with time for an undo. */
export const useDeleteJobs = () =>
  useAction(async (ids: readonly string[]) => {
    for (const job of ids)
      await callApi("DELETE /api/v1/me/jobs/{job}", { params: { job }, query: { undo: undoWithinS } });
  });

/** Shows a waiting job, or an undo button in its place while its deletion is pending. */
export function DeletableJob({ job, chosen }: Pick<JobCardProps, "job" | "chosen">) {
  const deletion = useDeleteJobs();
  const restoration = useApiAction("POST /api/v1/me/jobs/{job}/keep", { params: { job: job.id } });
  const [, decline] = useDeclinedJobs();
  const disowning = useApiAction(
    "DELETE /api/v1/me/jobs/{job}",
    { params: { job: job.id }, query: { undo: undoWithinS, notMine: true } },
    () => decline(job.id),
  );
  const remove = (): void => {
    disowning.reset();
    deletion.mutate([job.id]);
  };
  return (
    <>
      <ProblemNotice error={deletion.error ?? disowning.error ?? restoration.error} />
      {job.deleting ? (
        <DeletedNotice title={job.title} isDisowned={!disowning.isIdle} undo={() => restoration.mutate()} />
      ) : (
        <JobCard
          job={job}
          remove={remove}
          disown={() => disowning.mutate()}
          {...(chosen ? { chosen } : {})}
        />
      )}
    </>
  );
}

interface NoticeProps {
  readonly title: string;
  readonly isDisowned: boolean;
  readonly undo: () => void;
}

function DeletedNotice({ title, isDisowned, undo }: NoticeProps) {
  const { say } = useWords();
  return (
    <Card p="sm" withBorder role="status">
      <Group justify="space-between" wrap="nowrap">
        <Text lineClamp={2} className="wraps">
          {say(isDisowned ? "portal.not-mine.done" : "portal.deleted", {
            title: isolateName(title) || say("portal.untitled"),
          })}
        </Text>
        <Button
          variant="light"
          flex="none"
          leftSection={<IconArrowBackUp size={18} aria-hidden />}
          onClick={undo}
        >
          {say("page.undo")}
        </Button>
      </Group>
    </Card>
  );
}
