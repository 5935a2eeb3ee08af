// Trial copies: the operator makes three and sees what was counted; then a test of whether the copier can be locked.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { IconCopy, IconLock } from "@tabler/icons-react";
import type { CopierView } from "../../daemon/api/contract/copiers.ts";
import { useAct } from "../shared/act.ts";
import { ask } from "../shared/api.ts";
import { State, ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

/** Runs the two trials of a copier, and shows their results and its alarm. */
export function CopierTrial({ copier }: { readonly copier: CopierView }) {
  const { say } = useWords();
  const params = { copier: copier.name };
  const count = useAct(() => ask("POST /api/v1/copiers/{copier}/trial", { params, body: { part: "counted", made: 3 } }));
  const lock = useAct(() => ask("POST /api/v1/copiers/{copier}/trial", { params, body: { part: "stopped", made: 10 } }));
  const { trial, alarm } = copier;
  const isRight = trial !== undefined && trial.made === trial.counted;
  return (
    <Stack gap="sm" mb="lg">
      {alarm && <Alert color="red">{say(`admin.copier.alarm.${alarm.why}`)}</Alert>}
      <Text fw={550}>{say("admin.copier.trial")}</Text>
      {!isRight && <Text size="sm">{say("admin.copier.trial.hint")}</Text>}
      {!isRight && <Text size="sm">{say("admin.copier.uncharged")}</Text>}
      {trial && !count.isPending && (
        <State tone={isRight ? "ready" : "needs"}>
          {isRight ? say("admin.copier.trial.right") : say("admin.copier.trial.wrong", { made: trial.made, counted: trial.counted })}
        </State>
      )}
      {trial?.locked && !lock.isPending && <State tone="ready">{say("admin.copier.lock.right", { n: trial.runsOn ?? 0 })}</State>}
      {lock.isSuccess && !lock.data.trial?.locked && <State tone="needs">{say("admin.copier.lock.wrong")}</State>}
      <Group gap="xs">
        <Button
          variant={isRight ? "default" : "filled"}
          leftSection={<IconCopy size={18} aria-hidden />}
          loading={count.isPending}
          disabled={lock.isPending}
          onClick={() => count.mutate()}
        >
          {say("admin.copier.trial.start")}
        </Button>
        {isRight && copier.interface === "coin-box" && (
          <Button
            variant={trial.locked ? "default" : "filled"}
            leftSection={<IconLock size={18} aria-hidden />}
            loading={lock.isPending}
            disabled={count.isPending}
            onClick={() => lock.mutate()}
          >
            {say("admin.copier.lock")}
          </Button>
        )}
      </Group>
      {count.isPending && <Text role="status">{say("admin.copier.trial.now")}</Text>}
      {lock.isPending && <Text role="status">{say("admin.copier.lock.now")}</Text>}
      <ProblemNotice error={count.error ?? lock.error} />
    </Stack>
  );
}
