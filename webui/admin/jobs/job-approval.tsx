// Approves charges without proof after an administrator looked at the paper: one press, and they leave the list.
import { Button, Text } from "@mantine/core";
import { IconCheck } from "@tabler/icons-react";
import type { JobView } from "../../../daemon/features/jobs/routes/jobs.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

const approve = ({ id }: JobView) => ask("PUT /api/v1/jobs/{job}/approval", { params: { job: id } });

/** Button that approves the charge of one job; absent where the job needs no review. */
export function ApproveCharge({ job }: { readonly job: JobView }) {
  const { say } = useWords();
  const { mutate, error, isPending, isSuccess } = useAct(() => approve(job));
  // The ledger, which the job is read from, may be a moment behind.
  if (isSuccess) return <Text role="status">{say("admin.review.approved")}</Text>;
  if (job.review === undefined) return null;
  return (
    <>
      <Button
        variant="default"
        leftSection={<IconCheck size={18} aria-hidden />}
        loading={isPending}
        onClick={() => mutate()}
        style={{ alignSelf: "flex-start" }}
      >
        {say("admin.review.approve")}
      </Button>
      <ProblemNotice error={error} />
    </>
  );
}

/** An old printer that never counts fills a page with them. */
export function ApproveCharges({
  chosen,
  done,
}: {
  readonly chosen: readonly JobView[];
  readonly done: () => void;
}) {
  const { say } = useWords();
  const { mutate, error, isPending } = useAct(async () => {
    for (const job of chosen) await approve(job);
  }, done);
  return (
    <>
      <Button
        variant="default"
        leftSection={<IconCheck size={18} aria-hidden />}
        disabled={chosen.length === 0}
        loading={isPending}
        onClick={() => mutate()}
      >
        {chosen.length === 0
          ? say("admin.review.approve")
          : say("admin.review.approve.several", { n: chosen.length })}
      </Button>
      <ProblemNotice error={error} />
    </>
  );
}
