// Changes the activity of a waiting job.
import { Button } from "@mantine/core";
import { useState } from "react";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ActivityPicker, type PickedActivity, useHasActivities } from "../parts/inputs/activity-picker.tsx";

export function WaitingJobActivity({ job }: { readonly job: JobView }) {
  const { say } = useWords();
  const [isOpen, setOpen] = useState(false);
  const [chosen, choose] = useState<PickedActivity>();
  const close = (): void => setOpen(false);
  const change = useApiAction(
    "POST /api/v1/jobs/{job}/activity",
    { params: { job: job.id }, body: { activity: chosen?.name ?? "" } },
    close,
  );
  const label = say("acts.job.other-activity");
  if (!useHasActivities()) return null;
  return isOpen ? (
    <Form record={job.id} action={change} isReady={chosen !== undefined} aria-label={label} gap="xs">
      <ActivityPicker label={label} except={undefined} chosen={chosen} choose={choose} />
      <FormFoot label={label} variant="default" cancel={close} />
    </Form>
  ) : (
    <Button variant="default" style={{ alignSelf: "flex-start" }} onClick={() => setOpen(true)}>
      {label}
    </Button>
  );
}
