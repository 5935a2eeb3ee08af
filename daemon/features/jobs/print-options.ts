// Print options in the API: those to choose from for a waiting job, and a change of them.
import type { Ticket } from "../../domain/document.ts";
import type { Job } from "../../domain/job.ts";
import {
  checkOptionValues,
  optionChoices,
  type OptionValues,
  withOptionValues,
} from "../../domain/option-choices.ts";
import type { Capabilities } from "../../domain/printing.ts";
import type { Refusal } from "../../domain/refusal.ts";
import type { OptionChoiceView } from "../printers/routes.ts";
import type { Core } from "../../core.ts";

function printersOf({ accounting }: Pick<Core, "accounting">, job: Job): readonly Capabilities[] {
  const names = accounting.query({ name: "queue", queue: job.queue })?.printers ?? [];
  return names.flatMap((printer) => accounting.query({ name: "printer", printer })?.capabilities ?? []);
}

/** Lists the options that the printers of a job's queue have, with the job's values. */
export const listJobOptions = (deps: Pick<Core, "accounting">, job: Job): OptionChoiceView[] =>
  optionChoices(job.ticket, printersOf(deps, job));

/** Returns the ticket with these values, or refuses one that no printer of the job's queue has. */
export const changeJobOptions = (
  deps: Pick<Core, "accounting">,
  job: Job,
  values: OptionValues,
): Ticket | Refusal =>
  checkOptionValues(values, printersOf(deps, job)) ?? withOptionValues(job.ticket, values);
