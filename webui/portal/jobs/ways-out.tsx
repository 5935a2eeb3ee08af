// Offers each change after which a refused job would print, and the other printers.

import { Button, Stack, Text } from "@mantine/core";
import type { MyJobView, WayView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { defined } from "#words/defined.ts";
import { priceOrOfferedText, withPrice } from "#words/money/offered-pages.ts";
import { AddCreditLink } from "../credit/to-add-credit.tsx";
import { KeptFor } from "./kept-for.tsx";
import { formatPrinterLabel, type PrinterPlace, wrappingButtonProps } from "./printer-choice.tsx";

interface Props {
  readonly job: MyJobView;
  readonly place: PrinterPlace;
}

export function WaysOut({ job, place }: Props) {
  const { say } = useWords();
  const params = { job: job.id };
  const { data } = useApi("GET /api/v1/me/jobs/{job}/ways", {
    params,
    query: { printer: place.printer },
    dependsOn: [place, job.impressions, job.color],
  });
  const { mutate, error, isPending } = useApiAction(
    "PATCH /api/v1/me/jobs/{job}",
    (change: NonNullable<WayView["change"]>) => ({ params, body: defined(change) }),
    { refetch: "awaited" },
  );
  // A refusal of colour has its own button.
  const ways = data?.ways.filter(({ way }) => way !== "black" || !offersBlack(place)) ?? [];
  if (!data || ways.length === 0) return null;
  return (
    <Stack gap="xs">
      <ProblemNotice error={error} />
      {ways.map(({ label, change }) =>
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

const offersBlack = ({ obstacles, approval }: PrinterPlace): boolean =>
  approval?.inBlack !== undefined || (obstacles?.some(({ isColor }) => isColor) ?? false);

/** During an outage, somebody who has the money may be refused too. */
export const awaitsPayment = ({ lacks, missing }: Props["place"]): boolean =>
  lacks?.code === "account-limit-reached" && missing !== undefined;

interface OtherPrinterChoiceProps {
  readonly job: MyJobView;
  readonly choose: (printer: string) => void;
}

/** Lets the user pick one of the printers that have a price for this job. */
export function OtherPrinterChoice({ job, choose }: OtherPrinterChoiceProps) {
  const words = useWords();
  const { say, printerName } = words;
  const others = job.places.filter(({ price }) => price !== undefined);
  if (others.length === 0) return null;
  return (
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
  );
}
