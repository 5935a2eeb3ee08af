// Waiting job that its owner deletes with one press and restores with another. The box deletes for good, so it is told ten seconds later.
import { Button, Card, Group, Text } from "@mantine/core";
import { IconArrowBackUp } from "@tabler/icons-react";
import { useAct } from "../shared/act.ts";
import { ask } from "../shared/api.ts";
import { namedInside } from "../shared/names.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { Job, type Props } from "./job.tsx";

/** Long enough to read the line and press; a job deleted for good is sent again in a moment. */
const undoWithinS = 10;

/** Returns the act that deletes the user's jobs one after the other, each with time for an undo. */
export const useRemove = () =>
  useAct(async (ids: readonly string[]) => {
    for (const job of ids)
      await ask("DELETE /api/v1/me/jobs/{job}", { params: { job }, query: { undo: undoWithinS } });
  });

/** Shows a waiting job, or the undo in its place while it is being deleted. */
export function Removable({ job, chosen }: Pick<Props, "job" | "chosen">) {
  const removing = useRemove();
  const keeping = useAct(() => ask("POST /api/v1/me/jobs/{job}/keep", { params: { job: job.id } }));
  return (
    <>
      <ProblemNotice error={removing.error ?? keeping.error} />
      {job.deleting ? (
        <Deleted title={job.title} undo={() => keeping.mutate()} />
      ) : (
        <Job job={job} remove={() => removing.mutate([job.id])} {...(chosen ? { chosen } : {})} />
      )}
    </>
  );
}

function Deleted({ title, undo }: { readonly title: string; readonly undo: () => void }) {
  const { say } = useWords();
  return (
    <Card bg="var(--quoin-card)" p="sm" withBorder role="status">
      <Group justify="space-between" wrap="nowrap">
        <Text lineClamp={2} style={{ overflowWrap: "anywhere" }}>
          {say("portal.deleted", { title: namedInside(title) || say("portal.untitled") })}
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
