// Finishing a stopped print at another printer.
import { Button } from "@mantine/core";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { RestNotice } from "#shared/money/rest-notice.tsx";
import { priceOrOfferedText } from "#words/money/offered-pages.ts";
import { choosePrinter, useChosenPrinter, wrappingButtonProps } from "./printer-choice.tsx";

const requestRest = ({ id }: MyJobView, body: { page?: number; copy?: number }) =>
  callApi("POST /api/v1/me/jobs/{job}/rest", { params: { job: id }, body });

/** Cancels a job at its stopped printer. Its rest then takes its place in the list. */
export function FinishElsewhereButton({ job }: { readonly job: MyJobView }) {
  const { say } = useWords();
  const finish = useAction(() => requestRest(job, {}));
  return (
    <>
      <ProblemNotice error={finish.error} />
      <ActionButton action={finish} variant="filled" size="lg">
        {say("rest.finish")}
      </ActionButton>
    </>
  );
}

/** Describes a rest. While the page's printer is the one that stopped, it offers the best that works. */
export function JobRest({ job, isEditing }: { readonly job: MyJobView; readonly isEditing: boolean }) {
  const words = useWords();
  const chosen = useChosenPrinter();
  const { rest, places } = job;
  if (!rest) return null;
  const other = places.find(
    ({ printer, state, price }) =>
      printer !== chosen && price !== undefined && state !== "stopped" && state !== "unreachable",
  );
  return (
    <>
      <RestNotice rest={rest} isEditing={isEditing} choose={(point) => requestRest(job, point)} />
      {chosen === rest.printer && !rest.suggested && other?.price !== undefined && (
        <Button {...wrappingButtonProps} size="lg" onClick={() => choosePrinter(other.printer)}>
          {words.say("rest.finish.at", {
            printer: words.printerName(other.printer),
            price: priceOrOfferedText(words, { price: other.price, offer: other.offer }),
          })}
        </Button>
      )}
    </>
  );
}
