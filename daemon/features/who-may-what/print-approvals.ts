// Asks for the approval of one's own print, and lists the prints that a person may approve.
import type { Core } from "#core.ts";
import { isWithinReach } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import { isLabelledConfidential, type Job } from "#domain/jobs/job.ts";
import type { User } from "#domain/people/user.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { findReach } from "#http/operator-scope.ts";
import { printerDisplayName } from "#http/printer-titles.ts";
import { type ApprovalRequest, requestApproval } from "#printing/jobs/approval-request.ts";
import type { OpenRequest } from "#state/queries/limits/print-approvals.ts";
import type { OpenPrintApproval, PrintToApprove } from "./routes/print-approvals.ts";

/** Sends the requests for a job of `me`, or of somebody who lets them release it. */
export async function requestOwnApproval(
  { accounting }: Core,
  me: User,
  request: ApprovalRequest,
): Promise<{ done: true } | Refusal> {
  const isKnown =
    accounting.query({ name: "job", id: request.job })?.sender.user === me.id ||
    accounting
      .query({ name: "shared-jobs", user: me.id, operates: false })
      .some(({ id }) => id === request.job);
  if (!isKnown) return refuse("job-not-found");
  return (await requestApproval(accounting, request)) ?? { done: true };
}

const isTitlePrivate = (job: Job, owner: User): boolean =>
  owner.titlesHidden === true || job.pin !== undefined || isLabelledConfidential(job);

/** Being an approver gives no right to titles: only a role that reads them elsewhere reads them here. */
export function listPrintsToApprove(core: Core, me: User): PrintToApprove[] {
  const { accounting } = core;
  const open = accounting.query({ name: "prints-to-approve", user: me.id });
  if (open.length === 0) return [];
  const titleReach = findReach(core, me, "titles.see");
  return open.map((each) => toPrintToApprove(core, each, isWithinReach(titleReach, each.owner)));
}

/** Lists all open requests for an administrator, who finds their titles in the list of jobs. */
export const listOpenPrintApprovals = (core: Core): OpenPrintApproval[] =>
  core.accounting.query({ name: "prints-to-approve" }).map((open) => ({
    ...toPrintToApprove(core, open, false),
    login: open.owner.login,
    approver: open.request.approver,
  }));

function toPrintToApprove(core: Core, open: OpenRequest, maySeeTitle: boolean): PrintToApprove {
  const { job, owner, request } = open;
  const { number, at, terms, printer } = request;
  const isHidden = isTitlePrivate(job, owner) || terms.confidential || !maySeeTitle;
  return {
    job: job.id,
    number,
    askedAt: at,
    name: owner.name || owner.login,
    ...defined({ department: owner.department, title: isHidden ? undefined : job.title }),
    impressions: terms.impressions,
    impressionsColor: terms.impressionsColor,
    ...defined({ colorEstimated: job.document?.facts?.estimated }),
    copies: terms.ticket.copies,
    price: terms.price,
    purse: terms.purse,
    printer: printerDisplayName(core, printer),
  };
}
