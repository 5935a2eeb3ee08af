// The line of a setup step that remains. It disappears once the step is done or declined.
import { Button } from "@mantine/core";
import { IconAlertTriangle, IconChecklist } from "@tabler/icons-react";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { stepUrl } from "../parts/first-steps.ts";
import { undoOf } from "../parts/undo.ts";
import type { StepTask } from "./step-tasks.ts";
import { TaskLine, TaskLink } from "./task-line.tsx";

export function StepLine({ task: { step, copier = "", isUrgent } }: { readonly task: StepTask }) {
  const { say } = useWords();
  const name = say(`first-run.step.${step}`);
  const decline = useApiAction(
    "PUT /api/v1/first-run/steps/{step}",
    { params: { step }, body: { declined: true } },
    { toast: (answer) => ({ sentence: say("first-run.declined", { step: name }), undo: undoOf(answer) }) },
  );
  return (
    <TaskLine
      tone={isUrgent ? "needs" : "held"}
      icon={isUrgent ? IconAlertTriangle : IconChecklist}
      what={step === "terminal" ? say("first-run.todo.copier", { copier }) : say(`first-run.todo.${step}`)}
      why={[]}
      below={decline.error && <ProblemNotice error={decline.error} />}
    >
      <Button
        variant="subtle"
        color="gray"
        c="dimmed"
        size="xs"
        aria-label={say("first-run.decline.of", { step: name })}
        loading={decline.isPending}
        onClick={() => decline.mutate()}
      >
        {say("first-run.decline")}
      </Button>
      <TaskLink href={stepUrl(step)}>{say(`first-run.do.${step}`)}</TaskLink>
    </TaskLine>
  );
}
