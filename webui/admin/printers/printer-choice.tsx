// Printer for waiting jobs: those of their queue first, of these one that is ready unless another is chosen.
import { Select, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { toneOfPrinter } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { printersAsked } from "../parts/queries.ts";
import { queuesAsked } from "./queries.ts";
import { useWordOfPrinter } from "./printer-words.ts";

const isReady = ({ state }: PrinterView): boolean => toneOfPrinter(state) === "ready";

interface Choice {
  readonly all: readonly PrinterView[];
  readonly printer: PrinterView | undefined;
  readonly choose: (name: string | null) => void;
}

/** Lists the printers for a queue's jobs, its own first; the choice is the user's, else a ready one of the queue, else the first. */
export function usePrinterFor(queue: string | undefined): Choice {
  const { data: printers = [] } = useQuery(printersAsked);
  const { data: queues } = useQuery(queuesAsked);
  const [wanted, choose] = useState<string | null>(null);
  const near = queues?.find(({ name }) => name === queue)?.printers ?? [];
  const ofQueue = near.flatMap((name) => printers.filter((one) => one.name === name));
  const all = [...ofQueue, ...printers.filter(({ name }) => !near.includes(name))];
  return { all, printer: all.find(({ name }) => name === wanted) ?? ofQueue.find(isReady) ?? all[0], choose };
}

/** Selects a printer, each shown with its state, and warns where the chosen one is not ready. */
export function PrinterChoice({ all, printer, choose }: Choice) {
  const { say, printerName } = useWords();
  const wordOf = useWordOfPrinter();
  return (
    <>
      <Select
        label={say("admin.job.release.where")}
        value={printer?.name ?? null}
        allowDeselect={false}
        onChange={choose}
        searchable
        data={all.map(({ name, state }) => ({
          value: name,
          label: `${printerName(name)} · ${wordOf(state)}`,
        }))}
        nothingFoundMessage={say("admin.printers.none")}
      />
      {printer && !isReady(printer) && (
        <Text size="sm">
          {say("admin.job.release.idle", {
            printer: printerName(printer.name),
            state: wordOf(printer.state),
          })}
        </Text>
      )}
    </>
  );
}
