// Decides a release: its price, and whether quotas and purse have room for it. The command `reserve` runs this on
// the state. `daemon/state/release/release-explanation.ts` runs it on a scratch copy, so the two cannot differ.

import type { PrinterName } from "#domain/ids.ts";
import type { ConversionEngine } from "#domain/jobs/conversion-plan.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { findMissingJobField } from "#domain/jobs/job-field.ts";
import type { ReleaseRefusal } from "#domain/jobs/release-refusals.ts";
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

/** Prices a release, and sets its pages and its price aside in `view`. */
export function decideRelease(
  view: View,
  request: ReleaseRequest,
  checks: ReleaseChecks,
): HeldPages<PricedJob> | ReleaseRefusal {
  const { job, printer, ticket, engines } = request;
  const quoted = priceRelease(view, job, printer, ticket, engines, checks.onRuled);
  if (isRefusal(quoted)) return quoted;
  const decided =
    checks.checkRequester(quoted) ??
    (job.order === undefined
      ? holdPages(view, quoted, request, checks.checkFinalPrice)
      : // A print-room order has already reserved its price and costs nothing more.
        (checks.checkFinalPrice(quoted) ?? { priced: quoted, held: { holds: [] } }));
  if (isRefusal(decided)) return decided;
  // Approval comes last, so that nobody is asked about a print that could not be paid.
  return checkApproved(view, job, ticket, decided.priced) ?? decided;
}

/** Returns what the user must still answer before the job prints, as the refusal that asks for it. */
export const findOpenQuestion = (view: View, quoted: PricedJob, job: Job): ReleaseRefusal | undefined =>
  checkResumePointChosen(quoted) ??
  (job.order === undefined
    ? (checkUserInput(quoted, job) ?? checkRequiredFields(view, quoted, job))
    : undefined);

const checkResumePointChosen = ({ ticket: { resumeAt, copies } }: PricedJob): ReleaseRefusal | undefined =>
  resumeAt?.suggested &&
  refuse("rest-page-needed", { page: resumeAt.page, ...(copies > 1 ? { copy: resumeAt.copy } : {}) });

function checkUserInput({ queue, question, quote }: PricedJob, { agreed }: Job): ReleaseRefusal | undefined {
  if (queue.mode === "tracked") return undefined;
  if (question) return question;
  const asks = quote.ruled?.asks;
  if (asks === undefined || agreed) return undefined;
  return refuse("rule-asks", { total: quote.total, ...(asks === "" ? {} : { message: asks }) });
}

function checkRequiredFields(view: View, { queue }: PricedJob, { fields }: Job): ReleaseRefusal | undefined {
  const missing =
    queue.mode === "tracked" ? undefined : findMissingJobField(view.get(keys.jobFields) ?? [], fields);
  return missing && refuse("job-field-needed", { name: missing.title, field: missing.name });
}
