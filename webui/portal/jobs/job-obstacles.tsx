// Replaces the print button with every reason why the job cannot print, each with its remedy.
import { Alert, Stack, Text } from "@mantine/core";
import { Fragment, type ReactNode } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import type { ObstacleView } from "#http/schemas/obstacles.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { priceOrOfferedText, withPrice } from "#words/money/offered-pages.ts";
import { listRefusals, type PrinterPlace, wrappingButtonProps } from "./printer-choice.tsx";
import { awaitsPayment, OtherPrinterChoice, WaysOut } from "./ways-out.tsx";

interface Props {
  readonly job: MyJobView;
  /** Absent if the job cannot go to the printer that is `wanted`. */
  readonly place: PrinterPlace | undefined;
  readonly wanted: string | null;
  readonly choose: (printer: string) => void;
  /** The fields for what is still to be answered. */
  readonly questions: ReactNode;
  /** The job belongs to another user, so it cannot be changed. */
  readonly fixed: boolean;
}

export function JobObstacles({ job, place, wanted, choose, questions, fixed }: Props) {
  const { say, printerName } = useWords();
  const elsewhere = job.places.some(({ price }) => price !== undefined);
  if (!place)
    return (
      <>
        {elsewhere ? (
          <Text size="sm">{say("portal.printer.not-there", { printer: printerName(wanted ?? "") })}</Text>
        ) : (
          <ErrorAlert role="alert">{job.sentence}</ErrorAlert>
        )}
        <OtherPrinterChoice job={job} choose={choose} />
      </>
    );
  const refusals = listRefusals(place);
  return (
    <Stack gap="sm">
      {questions}
      {refusals.map((obstacle, n) => (
        <Fragment key={obstacle.sentence}>
          <ObstacleNotice obstacle={obstacle} place={place} />
          {n === 0 && place.price === undefined && <OtherPrinterChoice job={job} choose={choose} />}
          {obstacle.code.startsWith("rule-approv") && <ApprovalRequest job={job} place={place} />}
          {!fixed && <InBlackButton job={job} place={place} obstacle={obstacle} />}
        </Fragment>
      ))}
      {!fixed && <WaysOut job={job} place={place} />}
      {fixed && refusals.some(({ remedy }) => remedy !== "approval") && (
        <Hint>{say("delegation.owner-only")}</Hint>
      )}
    </Stack>
  );
}

interface PlacedJob {
  readonly job: MyJobView;
  readonly place: PrinterPlace;
}

interface PlacedObstacle {
  readonly obstacle: ObstacleView;
  readonly place: PrinterPlace;
}

/** An approval and a payment are usual steps on the way, so they are not shown as errors. */
function ObstacleNotice({ obstacle: { remedy, sentence }, place }: PlacedObstacle) {
  const { say } = useWords();
  const isDue = remedy === "credit" && awaitsPayment(place);
  if (remedy !== "approval" && remedy !== "credit") return <ErrorAlert>{sentence}</ErrorAlert>;
  return (
    <Alert color="yellow" role="status">
      {isDue && <Text fw={650}>{say("portal.received")}</Text>}
      {sentence}
    </Alert>
  );
}

function ApprovalRequest({ job, place }: PlacedJob) {
  const words = useWords();
  const ask = useApiAction(
    "POST /api/v1/me/jobs/{job}/approval",
    { params: { job: job.id }, body: { printer: place.printer } },
    { refetch: "awaited" },
  );
  return (
    <>
      <ProblemNotice error={ask.error} />
      {place.approval?.mayAsk && (
        <ActionButton action={ask} {...wrappingButtonProps} variant="filled" size="lg" className="figures">
          {withPrice(words.say("print-approval.ask"), priceOrOfferedText(words, place))}
        </ActionButton>
      )}
    </>
  );
}

/** Shown where only colour is forbidden, or only colour needs an approval. */
function InBlackButton({ job, place, obstacle }: PlacedJob & PlacedObstacle) {
  const { say, money } = useWords();
  const inBlack = useApiAction(
    "PATCH /api/v1/me/jobs/{job}",
    { params: { job: job.id }, body: { color: "monochrome" } },
    { refetch: "awaited" },
  );
  const price = obstacle.code.startsWith("rule-approv")
    ? place.approval?.inBlack
    : obstacle.isColor && place.inBlack;
  if (price === undefined && !obstacle.isColor) return null;
  return (
    <>
      <ProblemNotice error={inBlack.error} />
      <ActionButton action={inBlack} {...wrappingButtonProps} size="lg" className="figures">
        {price === undefined
          ? say("way.black")
          : say("rule.in-black", { price: price === 0 ? say("offer.price") : money(price) })}
      </ActionButton>
    </>
  );
}
