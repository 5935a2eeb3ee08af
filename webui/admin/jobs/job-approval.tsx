// Lets an administrator approve a job's charge that the box could not verify, after checking the printout.
// Approving removes the job from the list of charges to review.
import { Text } from "@mantine/core";
import { IconCheck } from "@tabler/icons-react";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton, ActionRow } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

const approve = ({ id }: JobView) => callApi("PUT /api/v1/jobs/{job}/approval", { params: { job: id } });

/** Button that approves one job's charge. Renders nothing if the job needs no review. */
export function ApproveChargeButton({ job }: { readonly job: JobView }) {
  const { say } = useWords();
  const approval = useAction(() => approve(job));
  // Show the success message at once, without waiting for the job to update. The job is read from the ledger,
  // which may lag a moment behind.
  if (approval.isSuccess) return <Text role="status">{say("admin.review.approved")}</Text>;
  if (job.review === undefined) return null;
  return (
    <ActionRow action={approval} leftSection={<IconCheck aria-hidden />}>
      {say("admin.review.approve")}
    </ActionRow>
  );
}

/**
 * Approves several unverified charges at once. This is needed because one old printer that reports no page
 * counts can fill the whole list of charges to review.
 */
export function ApproveChargesButton({
  chosen,
  done,
}: {
  readonly chosen: readonly JobView[];
  readonly done: () => void;
}) {
  const { say } = useWords();
  const approval = useAction(async () => {
    for (const job of chosen) await approve(job);
  }, done);
  return (
    <>
      <ActionButton action={approval} leftSection={<IconCheck aria-hidden />} disabled={chosen.length === 0}>
        {say("admin.review.approve")}
      </ActionButton>
      <ProblemNotice error={approval.error} />
    </>
  );
}
