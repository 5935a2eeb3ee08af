// Shows how far the update of all boxes is, and stops, resumes or cancels it.
import { Button, Progress, Text } from "@mantine/core";
import type { RolloutView } from "#features/updates/routes/rollout.ts";
import { useApiAction } from "#shared/actions.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { EditableFact, Facts } from "../parts/facts.tsx";

export function RolloutProgress({ rollout }: { readonly rollout: RolloutView }) {
  const { say } = useWords();
  const steer = useApiAction(
    "PATCH /api/v1/update/all",
    (state: "running" | "stopped" | "canceled") => ({ body: { state } }),
    { refetch: "awaited" },
  );
  const { boxes, sentence } = rollout;
  if (boxes.length === 0) return <Text role="status">{sentence}</Text>;
  const isRunning = rollout.state === "running";
  const installed = boxes.filter(({ stage }) => stage === "installed").length;
  const count = say("rollout.count", { installed, all: boxes.length });
  return (
    <Form action={steer} onSubmit={() => steer.mutate(isRunning ? "stopped" : "running")} gap="xs">
      <Text role="status" fw={600}>
        {sentence}
      </Text>
      <Progress value={(100 * installed) / boxes.length} aria-label={count} />
      <Text size="sm">{count}</Text>
      <Facts>
        {boxes.map((box) => (
          <EditableFact key={box.id} name={box.name} value={box.sentence} />
        ))}
      </Facts>
      <FormFoot
        label={say(isRunning ? "rollout.stop" : "rollout.resume")}
        variant="default"
        row={{ gap: "xs" }}
      >
        {!isRunning && (
          <Button variant="default" onClick={() => steer.mutate("canceled")}>
            {say("rollout.cancel")}
          </Button>
        )}
      </FormFoot>
    </Form>
  );
}
