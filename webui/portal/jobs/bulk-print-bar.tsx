// Prints several jobs with one button, on one printer, for a total price that the box calculates. Each job is
// still released separately, and has its own result.
import { Button, Group, Paper, Stack, Text } from "@mantine/core";
import { useRef } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useAction } from "#shared/actions.ts";
import { callApi, newIdempotencyKey, Problem } from "#shared/api.ts";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice, StatusBadge, toneOfPrinter } from "#shared/layout/states.tsx";
import { OfferNotice } from "#shared/money/offer-notice.tsx";
import { useApi } from "#shared/queries.ts";
import { priceOrOfferedText, withPrice } from "#words/money/offered-pages.ts";
import { effectText } from "#words/printing/rule-effect.ts";
import { AddCreditLink } from "../credit/to-add-credit.tsx";
import { DeleteButton } from "./delete-button.tsx";
import {
  choosePrinter,
  scannedCodeOf,
  toKnownPrinterState,
  useChosenPrinter,
  wrappingButtonProps,
} from "./printer-choice.tsx";
import classes from "./together.module.css";

interface Props {
  readonly jobs: readonly MyJobView[];
  readonly remove: () => void;
  readonly done: () => void;
}

export function BulkPrintBar({ jobs, remove, done }: Props) {
  const words = useWords();
  const { say, printerName } = words;
  const selectedPrinter = useChosenPrinter();
  // An earlier selection's quote stays in view until the new one arrives, but must not be printed.
  const { data, isPlaceholderData: isStale } = useQuote(jobs);
  // One idempotency key per job and price, so that a retry after a lost response resumes without printing
  // anything twice.
  const keys = useRef(new Map<string, string>());
  const places = data?.places.map(withoutRefusedJobs);
  const place = places?.find(({ printer }) => printer === selectedPrinter);
  const { mutate, error, isPending } = useAction(
    async (quote: NonNullable<typeof place>) => {
      let firstRefusal: Problem | undefined;
      for (const { id, price, effect = "none" } of quote.jobs) {
        const releaseId = `${id} ${quote.printer} ${price} ${effect}`;
        const key = keys.current.get(releaseId) ?? newIdempotencyKey();
        keys.current.set(releaseId, key);
        const body = { printer: quote.printer, shown: price, effect, ...scannedCodeOf(quote.printer) };
        await callApi("POST /api/v1/me/jobs/{job}/release", {
          params: { job: id },
          body,
          key,
        }).catch((error) => {
          if (!(error instanceof Problem)) throw error;
          keys.current.delete(releaseId);
          const title = jobs.find((job) => job.id === id)?.title ?? "";
          firstRefusal ??= new Problem({
            ...error,
            detail: say("portal.together.refused", { title, why: error.message }),
          });
        });
      }
      // A refusal does not stop the other jobs from printing. Throwing here keeps the refused job selected.
      if (firstRefusal) throw firstRefusal;
    },
    { onSuccess: done, refetch: "awaited", retries: false },
    "POST /api/v1/me/jobs/{job}/release",
  );
  return (
    <Paper
      className={classes.bar}
      p="sm"
      withBorder
      shadow="sm"
      component="section"
      aria-label={say("portal.together", { n: jobs.length })}
    >
      <Stack gap="xs">
        <ProblemNotice error={error} />
        <Group wrap="nowrap" gap="sm">
          <LongSelect
            aria-label={say("portal.where")}
            flex={1}
            value={place?.printer ?? ""}
            change={choosePrinter}
            data={[
              ...(place ? [] : [{ value: "", label: say("portal.printer.choose"), disabled: true }]),
              ...(places?.map((each) => ({
                value: each.printer,
                label: labelPlace(words, each, jobs.length),
              })) ?? []),
            ]}
          />
          {place && (
            <StatusBadge tone={toneOfPrinter(place.state)}>
              {say(`printer.${toKnownPrinterState(place.state)}`)}
            </StatusBadge>
          )}
          <DeleteButton label={say("portal.together.delete", { n: jobs.length })} remove={remove} />
        </Group>
        {place && <LeftOutJobs jobs={jobs} place={place} />}
        {place && <RuleEffects effects={place.jobs.flatMap(({ effect }) => effect ?? [])} />}
        {place?.offer && <OfferNotice job={{ price: place.total, offer: place.offer }} />}
        {place?.missing === undefined ? (
          <Button
            {...wrappingButtonProps}
            size="lg"
            className="figures"
            disabled={isStale || !place?.jobs.length}
            loading={isPending}
            onClick={() => place && mutate(place)}
          >
            {place
              ? say("portal.together.print", {
                  n: place.jobs.length,
                  printer: printerName(place.printer),
                  price: priceOrOfferedText(words, { price: place.total, offer: place.offer }),
                })
              : say(data ? "portal.printer.choose" : "job.checking")}
          </Button>
        ) : (
          <MissingCredit place={place} isStale={isStale} print={mutate} />
        )}
      </Stack>
    </Paper>
  );
}

type QuotedPlace = NonNullable<ReturnType<typeof useQuote>["data"]>["places"][number];
type Place = Pick<QuotedPlace, "printer" | "state" | "jobs"> &
  QuotedPlace["printable"] & { readonly refused: NonNullable<QuotedPlace["refused"]> };

/** Reduces a printer's quote to the jobs that the button prints. */
const withoutRefusedJobs = ({ printer, state, jobs, refused = [], printable }: QuotedPlace): Place => ({
  printer,
  state,
  refused,
  jobs: jobs.filter((job) => !refused.some(({ id }) => id === job.id)),
  ...printable,
});

/** A price that leaves a document out says so, or it would look cheaper than the others. */
function labelPlace({ say, priceText, printerName }: Words, place: Place, chosen: number): string {
  const n = place.jobs.length;
  const part = n < chosen ? ` (${say("portal.together.some", { n, of: chosen })})` : "";
  return withPrice(printerName(place.printer) + part, priceText(place.total));
}

/** Names the chosen jobs that will not print: each one that a quota or a budget refuses, and how many others. */
function LeftOutJobs({ jobs, place }: { readonly jobs: readonly MyJobView[]; readonly place: Place }) {
  const { say } = useWords();
  const { refused } = place;
  const n = jobs.length - place.jobs.length - refused.length;
  return (
    <>
      {n > 0 && <Text size="sm">{say("portal.together.not-there", { n })}</Text>}
      {refused.slice(0, maxNamedRefusals).map(({ id, sentence: why }) => (
        <ErrorAlert key={id}>
          {say("portal.together.refused", { title: jobs.find((job) => job.id === id)?.title ?? "", why })}
        </ErrorAlert>
      ))}
    </>
  );
}

/** The bar must leave room for the list. */
const maxNamedRefusals = 2;

interface MissingCreditProps {
  readonly place: Place;
  readonly isStale: boolean;
  readonly print: (place: Place) => void;
}

/** Says how much credit is missing, and offers to print the jobs that the credit covers. */
function MissingCredit({ place, isStale, print }: MissingCreditProps) {
  const { say, money } = useWords();
  const jobs = place.jobs.filter(({ id }) => place.covered?.includes(id));
  const price = money(jobs.reduce((sum, job) => sum + job.price, 0));
  return (
    <>
      <ErrorAlert>{say("portal.missing", { missing: money(place.missing ?? 0) })}</ErrorAlert>
      {jobs.length > 0 && (
        <Button
          {...wrappingButtonProps}
          variant="default"
          className="figures"
          disabled={isStale}
          onClick={() => print({ ...place, jobs })}
        >
          {say("way.covered", { n: jobs.length, price })}
        </Button>
      )}
      <AddCreditLink />
    </>
  );
}

/** Fetches the total price of these jobs, and refetches it when one of their prices or payers changes. */
function useQuote(jobs: readonly MyJobView[]) {
  const ids = jobs.map(({ id }) => id).join(",");
  const prices = jobs.map(({ price, purse }) => `${price} ${purse}`).join(",");
  return useApi("GET /api/v1/me/quote", { query: { jobs: ids }, dependsOn: prices, keepsPrevious: true });
}

/** Describes what print rules and the paper do to the selected jobs, one line per effect. */
function RuleEffects({ effects }: { readonly effects: readonly string[] }) {
  const { say, language } = useWords();
  return [...new Set(effects)].map((effect) => (
    <Text key={effect} size="sm">
      {say("portal.together.ruled", {
        n: effects.filter((each) => each === effect).length,
        effect: effectText(language, effect),
      })}
    </Text>
  ));
}
