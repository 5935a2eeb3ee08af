// What the card of a released job says of its print, with the button that stops it.
import { Stack, Text } from "@mantine/core";
import { IconPlayerStop } from "@tabler/icons-react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { phaseOfView, printingKeyOf } from "#words/printing/job-phase.ts";
import { FinishElsewhereButton } from "./job-rest.tsx";

/** Status of a job that is printing, with a button to stop it. */
export function PrintingStatus({ job }: { readonly job: MyJobView }) {
  const { say, printerName } = useWords();
  // Report the outcome in a toast, because the job disappears from the list when it ends.
  const stop = useApiAction(
    "POST /api/v1/me/jobs/{job}/stop",
    { params: { job: job.id } },
    { toast: ({ sentence = "" }) => sentence },
  );
  const isStopped = phaseOfView(job) === "stopped";
  return (
    <Stack gap="sm">
      <StatusBadge tone={isStopped ? "needs" : job.waitsForPrinter ? "waiting" : "ready"}>
        {job.printer === undefined
          ? say("job.printing")
          : say(printingKeyOf(job), { printer: printerName(job.printer) })}
      </StatusBadge>
      {job.sentence !== undefined && (
        <Text size="sm" role="status">
          {job.sentence}
        </Text>
      )}
      {isStopped && job.order === undefined && <FinishElsewhereButton job={job} />}
      <ProblemNotice error={stop.error} />
      <ActionButton action={stop} leftSection={<IconPlayerStop size={18} aria-hidden />}>
        {say("job.stop")}
      </ActionButton>
    </Stack>
  );
}
