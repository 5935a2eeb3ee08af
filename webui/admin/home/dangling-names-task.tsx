// The task that takes the names of removed things out of the settings that still have them.
import { IconBulb } from "@tabler/icons-react";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { TaskButton, TaskLine, type TaskOf } from "./task-line.tsx";

export function DanglingNamesLine({ task: { finding, why } }: TaskOf<"finding">) {
  const { say } = useWords();
  const mayDrop = usePermissions()("settings.change");
  const drop = useApiAction("DELETE /api/v1/dangling-names", {}, { toast: () => say("reference.dropped") });
  return (
    <TaskLine
      tone="waiting"
      icon={IconBulb}
      what={finding.sentence}
      why={[why]}
      below={drop.error && <ProblemNotice error={drop.error} />}
    >
      {mayDrop && <TaskButton onClick={() => drop.mutate()}>{say("reference.drop")}</TaskButton>}
    </TaskLine>
  );
}
