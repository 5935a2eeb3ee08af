// The task about a change that nobody watched. It names the worst harm, and unfolds the panel of consequences.
import { useDisclosure } from "@mantine/hooks";
import { IconAlertTriangle } from "@tabler/icons-react";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { Consequences } from "../parts/review/consequences.tsx";
import { TaskButton, TaskLine, type TaskOf, useRecent } from "./task-line.tsx";

export function ChangeTask({ task: { id, at, cause, consequences } }: TaskOf<"change">) {
  const { say } = useWords();
  const [isOpen, { toggle }] = useDisclosure(false);
  const mayDismiss = usePermissions()("settings.change");
  const dismiss = useApiAction(
    "DELETE /api/v1/inbox/changes/{change}",
    { params: { change: id } },
    { toast: () => say("home.change.dismissed") },
  );
  const [worst] = consequences.harms;
  return (
    <TaskLine
      tone={worst?.kind === "cannot-print" ? "needs" : "held"}
      icon={IconAlertTriangle}
      what={worst?.sentence ?? ""}
      why={[useRecent(at), cause]}
      below={
        dismiss.error ? (
          <ProblemNotice error={dismiss.error} />
        ) : (
          isOpen && <Consequences view={consequences} />
        )
      }
    >
      {mayDismiss && (
        <ActionButton action={dismiss} variant="subtle" color="gray" c="dimmed" size="xs">
          {say("home.change.dismiss")}
        </ActionButton>
      )}
      <TaskButton aria-expanded={isOpen} onClick={toggle}>
        {say("home.change.show")}
      </TaskButton>
    </TaskLine>
  );
}
