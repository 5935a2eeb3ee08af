// Releases a user's job for them: the price on the button is that of the chosen printer.
import { Button, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { JobView } from "../../../daemon/features/jobs/routes/jobs.ts";
import { effectText } from "../../../daemon/words/rule-effect.ts";
import { useMoneyAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { PrinterChoice, usePrinterFor } from "../printers/printer-choice.tsx";

export function ReleaseJob({ job }: { readonly job: JobView }) {
  const { say, money, printerName, language } = useWords();
  const choice = usePrinterFor(job.queue);
  const printer = choice.printer?.name;
  const { data: there } = useQuery({
    queryKey: ["job", job.id, printer],
    queryFn: () =>
      ask("GET /api/v1/jobs/{job}", { params: { job: job.id }, query: { printer: printer ?? "" } }),
    enabled: printer !== undefined,
  });
  const { mutate, error, isPending } = useMoneyAct(
    (at: { printer: string; shown: number; effect: string }, key) =>
      ask("POST /api/v1/jobs/{job}/release", { params: { job: job.id }, body: at, key }),
  );
  const price = there?.price;
  const effect = there?.places?.find((place) => place.printer === printer)?.effect ?? "none";
  return (
    <Stack gap="xs" align="stretch">
      <PrinterChoice {...choice} />
      {there?.sentence !== undefined && <Text size="sm">{there.sentence}</Text>}
      {effect !== "none" && <Text size="sm">{effectText(language, effect)}</Text>}
      <ProblemNotice error={error} />
      <Button
        style={{ alignSelf: "flex-start" }}
        className="figures"
        loading={isPending}
        disabled={printer === undefined || price === undefined}
        onClick={() =>
          printer !== undefined && price !== undefined && mutate({ printer, shown: price, effect })
        }
      >
        {price === undefined
          ? say("admin.job.release")
          : say("admin.job.release.for", { printer: printerName(printer ?? ""), price: money(price) })}
      </Button>
    </Stack>
  );
}
