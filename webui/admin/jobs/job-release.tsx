// Form that releases a job on its owner's behalf. The button shows the price at the chosen printer.
import { Button, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { Problem } from "#shared/api.ts";
import { JobFieldInput } from "#shared/forms/job-field-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "#shared/layout/states.tsx";
import { OfferNotice } from "#shared/money/offer-notice.tsx";
import { useApi } from "#shared/queries.ts";
import { effectText } from "#words/printing/rule-effect.ts";
import { PrinterChoice, usePrinterChoice } from "../printers/printer/printer-choice.tsx";
import { ObstacleList } from "./obstacle-list.tsx";

export function ReleaseJobForm({ job }: { readonly job: JobView }) {
  const { say, money, printerName, language } = useWords();
  const { places = [] } = useApi("GET /api/v1/jobs/{job}", { params: { job: job.id } }).data ?? {};
  // The places come best first: a colour document goes to a colour printer, although black costs less.
  const choice = usePrinterChoice(
    job.queue,
    places.flatMap((place) => (place.price === undefined ? [] : place.printer)),
  );
  const printer = choice.printer?.name;
  const { data: jobAtPrinter } = useApi("GET /api/v1/jobs/{job}", {
    params: { job: job.id },
    query: { printer: printer ?? "" },
    enabled: printer !== undefined,
  });
  const price = jobAtPrinter?.price;
  // An order is charged its quote, whatever its pages cost at the printer.
  const isOrder = jobAtPrinter?.order !== undefined;
  const place = jobAtPrinter?.places?.find((each) => each.printer === printer);
  const { effect = "none", otherwise = [], obstacles: all = [] } = place ?? {};
  // Pressing the button agrees to a rule's question, and to the other size that `otherwise` tells.
  const obstacles = all.filter(({ code }) => code !== "size-changes" && code !== "job-field-needed");
  const agrees = obstacles.some(({ code }) => code === "rule-asks");
  const [first] = obstacles.filter(({ code }) => code !== "rule-asks");
  const asksApproval = first?.code === "rule-approval-needed";
  const needsFields = all.some(({ code }) => code === "job-field-needed");
  const known = useApi("GET /api/v1/job-fields", { enabled: needsFields }).data?.fields ?? [];
  const lacking = needsFields ? known.filter(({ name, required }) => required && !job.fields?.[name]) : [];
  const [fields, setFields] = useState<Record<string, string>>({});
  const { mutate, error, isPending } = useApiAction(
    "POST /api/v1/jobs/{job}/release",
    (request: { printer: string; shown: number; effect: string }) => ({
      params: { job: job.id },
      body: { ...request, ...(needsFields && { fields }), ...(agrees && { agreed: true as const }) },
    }),
  );
  const isAnswered = lacking.every(({ name }) => fields[name]?.trim());
  // A release that lacks an approval asks for it, and the list then says so.
  const isAsked = error instanceof Problem && error.code === "rule-approval-awaited";
  return (
    <Stack gap="xs">
      {isOrder && <Text size="sm">{say("reroute.kept.print-room")}</Text>}
      <PrinterChoice {...choice} />
      {jobAtPrinter?.sentence !== undefined && all.length === 0 && (
        <Text size="sm">{jobAtPrinter.sentence}</Text>
      )}
      {otherwise.length > 0 && <Text size="sm">{otherwise.join(" ")}</Text>}
      {effect !== "none" && <Text size="sm">{effectText(language, effect)}</Text>}
      {jobAtPrinter?.offer?.beyond && <OfferNotice job={jobAtPrinter} />}
      {obstacles.length > 0 && (
        <ErrorAlert {...(!first && { color: "yellow" })}>
          <ObstacleList obstacles={obstacles} login={job.login ?? ""} printer={printer} />
        </ErrorAlert>
      )}
      {lacking.map((field) => (
        <JobFieldInput
          key={field.name}
          field={field}
          value={fields[field.name] ?? ""}
          change={(text) => setFields({ ...fields, [field.name]: text })}
        />
      ))}
      {!isAsked && <ProblemNotice error={error} />}
      <Button
        style={{ alignSelf: "flex-start" }}
        className="figures"
        loading={isPending}
        disabled={
          printer === undefined ||
          price === undefined ||
          !isAnswered ||
          (first !== undefined && !asksApproval)
        }
        onClick={() =>
          printer !== undefined && price !== undefined && mutate({ printer, shown: price, effect })
        }
      >
        {asksApproval
          ? say("print-approval.ask")
          : price === undefined || isOrder
            ? say("admin.job.release")
            : say("admin.job.release.for", { printer: printerName(printer ?? ""), price: money(price) })}
      </Button>
    </Stack>
  );
}
