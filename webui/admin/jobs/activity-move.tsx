// Moves an ended job to another activity, and shows what that changes for both.
import { Button, Divider, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { PlannedMove } from "#features/credit/routes/refunds.ts";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { purseLabel } from "#words/money/purses.ts";
import {
  ActivityPicker,
  type PickedActivity,
  useActivityLabel,
  useHasActivities,
} from "../parts/inputs/activity-picker.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { unitLabel } from "../parts/unit-kinds.ts";

interface Props {
  readonly job: Pick<JobView, "id" | "title" | "activity" | "impressions">;
  /** Called after the move, and by the button that cancels it. */
  readonly close: () => void;
}

/** The form alone, for a drawer or a popover. */
export function MoveJob({ job, close }: Props) {
  const { say, money, language } = useWords();
  const [chosen, choose] = useState<PickedActivity>();
  const params = { job: job.id };
  const activity = chosen?.name ?? "";
  const name = job.title || say("portal.untitled");
  const target = chosen ? unitLabel(chosen) : "";
  const move = useApiAction(
    "PUT /api/v1/jobs/{job}/payer",
    { params, body: { activity } },
    {
      onSuccess: close,
      retries: true,
      toast: () => say("move.activity.done", { title: name, activity: target }),
    },
  );
  const { data: trial } = useApi("GET /api/v1/jobs/{job}", {
    params,
    query: { activity },
    enabled: chosen !== undefined && !move.isPending,
  });
  const former = useActivityLabel(job.activity);
  const plan = chosen && trial?.move;
  const title = say("move.activity.title", { title: name });
  const pages = say("move.activity.act", { n: job.impressions ?? 0 });
  return (
    <Form record={job.id} action={move} isReady={plan !== undefined} aria-label={title} gap="xs">
      <Text fw={600} className="wraps">
        {title}
      </Text>
      <ActivityPicker label={title} except={job.activity} chosen={chosen} choose={choose} />
      {plan && (
        <Stack gap={4}>
          <Divider mb={6} />
          <Text fw={600}>{say("move.changes")}</Text>
          <MonthChange label={former} activity={job.activity ?? ""} plan={plan} sign={-1} />
          <MonthChange label={target} activity={activity} plan={plan} sign={1} />
          {plan.purse && (
            <Text size="sm">
              {say("move.new-payer", {
                payer: purseLabel(
                  language,
                  plan.purse,
                  plan.purse.startsWith("activity:") ? target : undefined,
                ),
              })}
            </Text>
          )}
          {plan.keptPurse && plan.amount > 0 && (
            <Text size="sm">{say("move.same-payer", { payer: purseLabel(language, plan.keptPurse) })}</Text>
          )}
          {plan.late && <Hint>{say("move.late")}</Hint>}
        </Stack>
      )}
      {trial?.refusal && !move.error && <ErrorAlert>{trial.refusal}</ErrorAlert>}
      <FormFoot label={plan?.amount ? `${pages} · ${money(plan.amount)}` : pages} cancel={close} />
    </Form>
  );
}

interface MonthChangeProps {
  readonly label: string;
  readonly activity: string;
  readonly plan: PlannedMove;
  readonly sign: 1 | -1;
}

/** Shows an activity's cost in the month of the move, before and after. Without the reports, the difference. */
function MonthChange({ label, activity, plan: { month, amount }, sign }: MonthChangeProps) {
  const { money } = useWords();
  const lastDay = new Date(Date.UTC(Number(month.slice(0, 4)), Number(month.slice(5)), 0));
  const { data } = useApi("GET /api/v1/reports/{report}", {
    params: { report: "costs" },
    query: { by: "activity", activity, from: `${month}-01`, to: lastDay.toISOString().slice(0, 10) },
    enabled: usePermissions()("reports.see"),
  });
  const before = data?.total.values[0] ?? undefined;
  return (
    <Group justify="space-between" gap={8} wrap="nowrap" align="baseline">
      <Hint className="wraps">{label}</Hint>
      <Text size="sm" className="figures" flex="none">
        {before === undefined ? sign > 0 && "+" : <Hint span>{money(before)} → </Hint>}
        <b>{money((before ?? 0) + sign * amount)}</b>
      </Text>
    </Group>
  );
}

/** The button of a job's page that opens the form. Nothing is offered at a site without activities. */
export function ActivityMove({ job }: { readonly job: JobView }) {
  const { say } = useWords();
  const [isOpen, setOpen] = useState(false);
  const hasActivities = useHasActivities();
  if (!hasActivities || job.endedAt === undefined || !(job.impressions || job.charged)) return null;
  return isOpen ? (
    <MoveJob job={job} close={() => setOpen(false)} />
  ) : (
    <Button variant="default" style={{ alignSelf: "flex-start" }} onClick={() => setOpen(true)}>
      {say("move.activity.open")}
    </Button>
  );
}
