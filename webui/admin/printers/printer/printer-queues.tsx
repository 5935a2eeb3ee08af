// Compatibility tab of a printer: chooses the queues whose jobs it can print, and shows each queue's other
// printers.
import { Checkbox, Skeleton, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import type { QueueView } from "#features/printers/routes/queues.ts";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { queuesQuery } from "../queries.ts";

export function PrinterQueues({ printer }: { readonly printer: PrinterView }) {
  const { say, printerName } = useWords();
  const { data: queues } = useQuery(queuesQuery);
  const { mutate, error, isPending } = useApiAction(
    "PUT /api/v1/queues/{queue}",
    ({ queue, printers }: { queue: QueueView; printers: readonly string[] }) => ({
      params: { queue: queue.name },
      body: { mode: queue.mode, printers: [...printers], version: queue.version },
    }),
  );
  if (!queues) return <Skeleton h={160} />;
  const candidateQueues = queues.filter(
    ({ mode, printers }) => mode === "pull" || printers.length > 1 || printers.includes(printer.name),
  );
  return (
    <Stack>
      <Text>{say("printer.queues.hint")}</Text>
      {candidateQueues.map((queue) => {
        const { name, title = name, mode, printers } = queue;
        const others = printers.filter((each) => each !== printer.name);
        const isMember = others.length < printers.length;
        return (
          <Checkbox
            key={name}
            label={title}
            description={
              others.length === 0
                ? say(`mode.${mode}`)
                : say("printer.queues.others", { names: others.map(printerName).join(", ") })
            }
            checked={isMember}
            // A queue must keep at least one printer.
            disabled={
              isPending || (mode !== "pull" && queue.shared === true) || (isMember && others.length === 0)
            }
            onChange={() => mutate({ queue, printers: isMember ? others : [...printers, printer.name] })}
          />
        );
      })}
      <ProblemNotice error={error} />
    </Stack>
  );
}
