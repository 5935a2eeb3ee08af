// Switches a queue's mode in its list with one click, and back with another.
import { SegmentedControl, Text } from "@mantine/core";
import type { QueueView } from "../../../daemon/features/printers/routes/queues.ts";
import { useAct } from "../../shared/act.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import { modes, putQueue } from "./queue-form.tsx";

export function QueueMode({ queue }: { readonly queue: QueueView }) {
  const { say } = useWords();
  const undo = useUndo();
  const { version: _seen, ...before } = queue;
  const { mutate, error, isPending, variables } = useAct(
    (mode: QueueView["mode"]) => putQueue({ ...queue, mode }),
    (_answer, mode) =>
      undo({
        sentence: say("admin.queue.switched", { name: queue.name, mode: say(`mode.${mode}`) }),
        undo: () => putQueue(before),
      }),
  );
  const mode = (isPending && variables) || queue.mode;
  const isPool = mode !== "pull" && queue.printers.length > 1;
  return (
    <div>
      <SegmentedControl
        size="sm"
        aria-label={say("admin.queue.mode.of", { name: queue.name })}
        value={mode}
        disabled={isPending}
        data={modes.map((value) => ({ value, label: say(`mode.${value}`) }))}
        onChange={(value) => mutate(modes.find((each) => each === value) ?? mode)}
      />
      <Text size="sm" c="dimmed" mt={4}>
        {say(`admin.queue.mode.${mode}`)} {isPool && say("admin.queue.mode.shared")}
      </Text>
      <ProblemNotice error={error} />
    </div>
  );
}
