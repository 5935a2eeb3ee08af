// Print options in the API: lists the choices for a waiting job, and applies a change.

import type { Core } from "#core.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import {
  checkOptionValues,
  listOptionChoices,
  type OptionValues,
  withOptionValues,
} from "#domain/jobs/options/option-choices.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { OptionChoiceView } from "#features/printers/routes.ts";

function queueCapabilitiesOf({ accounting }: Pick<Core, "accounting">, job: Job): readonly Capabilities[] {
  const names = accounting.query({ name: "queue", queue: job.queue })?.printers ?? [];
  return names.flatMap((printer) => accounting.query({ name: "printer", printer })?.capabilities ?? []);
}

/** Lists the options that the printers of a job's queue have, with the job's values. */
export const listJobOptions = (context: Pick<Core, "accounting">, job: Job): OptionChoiceView[] =>
  listOptionChoices(job.ticket, queueCapabilitiesOf(context, job));

/**
 * Returns the job's print settings (its ticket) with these option values applied. Refuses a value that no
 * printer of the job's queue supports.
 */
export const changeJobOptions = (
  context: Pick<Core, "accounting">,
  job: Job,
  values: OptionValues,
): Ticket | Refusal =>
  checkOptionValues(values, queueCapabilitiesOf(context, job)) ?? withOptionValues(job.ticket, values);
