// Decides a release: its price, and whether quotas and purse have room for it. The command `reserve` runs this on
// the state. `daemon/state/release/release-explanation.ts` runs it on a scratch copy, so the two cannot differ.

import type { PrinterName } from "#domain/ids.ts";
import type { ConversionEngine } from "#domain/jobs/conversion-plan.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { findMissingJobField } from "#domain/jobs/job-field.ts";
import { type PassedRefusals, type ReleaseRefusal, stopAt } from "#domain/jobs/release-refusals.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { checkApproved } from "../limits/print-approvals.ts";
import { type HeldPages, type HoldRequest, holdPages } from "../money/holds.ts";
import { type PricedJob, priceRelease, type RuledPrint } from "./payer-and-print-checks.ts";

export interface ReleaseRequest extends HoldRequest {
  readonly job: Job;
  readonly printer: PrinterName;
  readonly ticket: Ticket;
  readonly engines?: readonly ConversionEngine[] | undefined;
}

/** The points of the decision at which a caller sees what was found so far. A refusal ends the decision. */
export interface ReleaseChecks {
  /** Called once the print rules have run, before they, the opening hours and the rights can refuse. */
  readonly onRuled?: (print: RuledPrint) => void;
  /** Called once the print is allowed and has a price. */
  readonly checkRequester: (quoted: PricedJob) => ReleaseRefusal | undefined;
  /** Called once the offered pages are certain, before anything is set aside. */
  readonly checkFinalPrice: (priced: PricedJob) => ReleaseRefusal | undefined;
}

/**
 * Prices a release, and sets its pages and its price aside in `view`. Only a rehearsal gives `passed`: the decision
 * then goes past every refusal that it can, so that it meets them all.
 */
export function decideRelease(
  view: View,
  request: ReleaseRequest,
  checks: ReleaseChecks,
  passed?: PassedRefusals,
): HeldPages<PricedJob> | ReleaseRefusal {
  const { job, printer, ticket, engines } = request;
  const quoted = priceRelease(view, job, printer, ticket, engines, { onRuled: checks.onRuled, passed });
  if (isRefusal(quoted)) return quoted;
  const refused = checks.checkRequester(quoted);
  if (refused) return refused;
  const decided =
    job.order === undefined
      ? holdPages(view, quoted, request, checks.checkFinalPrice, passed)
      : // A print-room order has already reserved its price and costs nothing more.
        (checks.checkFinalPrice(quoted) ?? { priced: quoted, held: { holds: [] } });
  // An approver is asked only once quotas and budget have room. A person's own credit comes last of all, so that
  // whoever is told to pay can print afterwards.
  if (isRefusal(decided) && decided.refused !== "account-limit-reached" && !passed) return decided;
  const priced = isRefusal(decided) ? quoted : decided.priced;
  return stopAt(passed, checkApproved(view, job, ticket, priced)) ?? decided;
}

/** Lists what the user must still answer before the job prints, as the refusals that ask for it. */
export const listOpenQuestions = (view: View, quoted: PricedJob, job: Job): readonly ReleaseRefusal[] =>
  [
    checkResumePointChosen(quoted),
    ...(job.order === undefined && quoted.queue.mode !== "tracked"
      ? [quoted.question, checkRuleAgreed(quoted, job), ...checkRequiredFields(view, job)]
      : []),
  ].filter((question) => question !== undefined);

const checkResumePointChosen = ({ ticket: { resumeAt, copies } }: PricedJob): ReleaseRefusal | undefined =>
  resumeAt?.suggested &&
  refuse("rest-page-needed", { page: resumeAt.page, ...(copies > 1 ? { copy: resumeAt.copy } : {}) });

function checkRuleAgreed({ quote }: PricedJob, { agreed }: Job): ReleaseRefusal | undefined {
  const asks = quote.ruled?.asks;
  if (asks === undefined || agreed) return undefined;
  return refuse("rule-asks", { total: quote.total, ...(asks === "" ? {} : { message: asks }) });
}

const checkRequiredFields = (view: View, { fields }: Job): readonly ReleaseRefusal[] =>
  (view.get(keys.jobFields) ?? [])
    .filter((field) => findMissingJobField([field], fields))
    .map(({ title, name }) => refuse("job-field-needed", { name: title, field: name }));
