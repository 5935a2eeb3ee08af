// Compatibility of one printer: the queues whose documents it can print, each with the other printers that do.
import { Checkbox, Skeleton, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import type { QueueView } from "../../../daemon/features/printers/routes/queues.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { queuesAsked } from "./queries.ts";

export function PrinterQueues({ printer }: { readonly printer: PrinterView }) {
  const { say, printerName } = useWords();
  const { data: queues } = useQuery(queuesAsked);
  const { mutate, error, isPending } = useAct(
    ({ queue, printers }: { queue: QueueView; printers: readonly string[] }) =>
      ask("PUT /api/v1/queues/{queue}", {
        params: { queue: queue.name },
        body: { mode: queue.mode, printers: [...printers], version: queue.version },
      }),
  );
  if (!queues) return <Skeleton h={160} />;
  const pull = queues.filter(
    ({ mode, printers }) => mode === "pull" || printers.length > 1 || printers.includes(printer.name),
  );
  return (
    <Stack>
      <Text>{say("printer.queues.hint")}</Text>
      {pull.map((queue) => {
        const { name, title = name, mode, printers } = queue;
        const others = printers.filter((each) => each !== printer.name);
        const isHere = others.length < printers.length;
        return (
          <Checkbox
            key={name}
            label={title}
            description={
              others.length === 0
                ? say(`mode.${mode}`)
                : say("printer.queues.others", { names: others.map(printerName).join(", ") })
            }
            checked={isHere}
            // A queue has one printer at least.
            disabled={isPending || (isHere && others.length === 0)}
            onChange={() => mutate({ queue, printers: isHere ? others : [...printers, printer.name] })}
          />
        );
      })}
      <ProblemNotice error={error} />
    </Stack>
  );
}
