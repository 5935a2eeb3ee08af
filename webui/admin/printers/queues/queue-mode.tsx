// Control in the queue list that switches a queue between printing at once, holding jobs for a card, and only
// recording them. It offers an undo.
import { SegmentedControl } from "@mantine/core";
import { queueModes } from "#admin/parts/queue-modes.ts";
import { undoOf } from "#admin/parts/undo.ts";
import type { QueueView } from "#features/printers/routes/queues.ts";
import { useAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { putQueue } from "./queue-form.tsx";

export function QueueModeSwitch({ queue }: { readonly queue: QueueView }) {
  const { say, optionsOf } = useWords();
  const { mutate, error, isPending, variables } = useAction(
    (mode: QueueView["mode"]) => putQueue({ ...queue, mode }),
    {
      toast: (answer, mode) => ({
        sentence: say("admin.queue.switched", { name: queue.name, mode: say(`mode.${mode}`) }),
        undo: undoOf(answer),
      }),
    },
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
        data={optionsOf("mode", queueModes)}
        onChange={(value) => mutate(queueModes.find((each) => each === value) ?? mode)}
      />
      <Hint mt={4}>
        {say(`admin.queue.mode.${mode}`)} {isPool && say("admin.queue.mode.shared")}
      </Hint>
      <ProblemNotice error={error} />
    </div>
  );
}
