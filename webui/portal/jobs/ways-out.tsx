// Says what a job lacks at a printer, with a button for each change after which it would print.

import { Alert, Button, Stack, Text } from "@mantine/core";
import type { MyJobView, WayView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { defined } from "#words/defined.ts";
import { priceOrOfferedText, withPrice } from "#words/money/offered-pages.ts";
import { AddCreditLink } from "../credit/to-add-credit.tsx";
import { KeptFor } from "./kept-for.tsx";
import { formatPrinterLabel, type PrinterPlace, wrappingButtonProps } from "./printer-choice.tsx";

interface Props {
  readonly job: MyJobView;
  readonly place: PrinterPlace;
  /** The job belongs to another user, so it cannot be changed. */
  readonly fixed: boolean;
}

/** Stands in the place of the print button. */
export function Shortage({ job, place, fixed }: Props) {
  const { say } = useWords();
  return (
    <>
      {place.lacks && awaitsPayment(place) ? (
        <Alert color="yellow">
          <Text fw={650}>{say("portal.received")}</Text>
          {place.lacks.sentence}
        </Alert>
      ) : (
        <ErrorAlert>{place.lacks?.sentence}</ErrorAlert>
      )}
      <WaysOut job={job} place={place} fixed={fixed} />
    </>
  );
}

export function WaysOut({ job, place, fixed }: Props) {
  const { say } = useWords();
  const params = { job: job.id };
  const { data } = useApi("GET /api/v1/me/jobs/{job}/ways", {
    params,
    query: { printer: place.printer },
    dependsOn: [place, job.impressions, job.color],
    enabled: !fixed,
  });
  const { mutate, error, isPending } = useApiAction(
    "PATCH /api/v1/me/jobs/{job}",
    (change: NonNullable<WayView["change"]>) => ({ params, body: defined(change) }),
    { refetch: "awaited" },
  );
  if (!data?.ways.length) return null;
  return (
    <Stack gap="xs">
      <ProblemNotice error={error} />
      {data.ways.map(({ label, change }) =>
        change ? (
          <Button
            key={label}
            {...wrappingButtonProps}
            variant="default"
            className="figures"
            disabled={isPending}
            onClick={() => mutate(change)}
          >
            {label}
          </Button>
        ) : (
          <AddCreditLink key={label} otherwise={<Text size="sm">{label}</Text>} />
        ),
      )}
      {awaitsPayment(place) && (
        <Text size="sm">
          {say("portal.collect")} <KeptFor hours={data.keepHours} />
        </Text>
      )}
    </Stack>
  );
}

/** During an outage, somebody who has the money may be refused too. */
const awaitsPayment = ({ lacks, missing }: Props["place"]): boolean =>
  lacks?.code === "account-limit-reached" && missing !== undefined;

interface OtherPrinterChoiceProps {
  readonly job: MyJobView;
  readonly wanted: string;
  readonly place: PrinterPlace | undefined;
  readonly choose: (printer: string) => void;
}

/** Explains why the selected printer cannot print this job, and lets the user pick another. */
export function OtherPrinterChoice({ job, wanted, place, choose }: OtherPrinterChoiceProps) {
  const words = useWords();
  const { say, printerName } = words;
  const others = job.places.filter(({ price }) => price !== undefined);
  return (
    <Stack gap="sm">
      <Text size="sm">
        {place?.sentence ?? say("portal.printer.not-there", { printer: printerName(wanted) })}
      </Text>
      <LongSelect
        aria-label={say("portal.where")}
        size="md"
        value=""
        change={choose}
        data={[
          { value: "", label: say("portal.printer.choose"), disabled: true },
          ...others.map(({ printer, price, offer, state }) => ({
            value: printer,
            label: withPrice(
              formatPrinterLabel(printerName(printer), state, say),
              priceOrOfferedText(words, { price, offer }),
            ),
          })),
        ]}
      />
    </Stack>
  );
}
