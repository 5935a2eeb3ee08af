// Queries about the prints that wait for somebody's approval.

import type { JobId, PrinterName, UserId } from "#domain/ids.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { PrintApproval } from "#domain/limits/print-approval.ts";
import { withMonochrome } from "#domain/limits/print-rule.ts";
import type { Money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { priceRelease } from "#state/decide/jobs/payer-and-print-checks.ts";
import { checkApproved, isRequestOpen, priceForApproval } from "#state/decide/limits/print-approvals.ts";
import { listApprovers, maxNotifiedApprovers, mayApprove } from "#state/limits/print-approvers.ts";
import { readNesting } from "#state/people/groups.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryOf, QueryTable } from "../query-table.ts";

export interface OpenRequest {
  readonly job: Job;
  readonly owner: User;
  readonly request: PrintApproval;
}

/** Whether a print lacks a yes, and whom a request would notify. */
interface ApprovalNeed {
  readonly refusal: Refusal;
  /** The price in black, if that needs no approval. */
  readonly inBlack?: Money;
  /** Members of the approving groups. */
  readonly candidates: readonly UserId[];
}

export interface PrintApprovalQueries {
  /** The requests that a user may answer, oldest first. Without `user`, all that are open. */
  "prints-to-approve": { input: { user?: UserId }; answer: readonly OpenRequest[] };
  "approval-need": {
    input: { job: JobId; printer: PrinterName; ticket?: Ticket };
    answer: ApprovalNeed | undefined;
  };
}

export const printApprovalQueries: QueryTable<PrintApprovalQueries> = {
  "prints-to-approve": {
    answer: listOpenRequests,
    scope: {
      filter: (open, scope, { user }) =>
        user === scope.operator ? open : open.filter(({ owner }) => !user && scope.includesUser(owner.id)),
    },
  },
  "approval-need": { answer: findApprovalNeed, scope: { whole: "Its job is found with a scoped query." } },
};

type Query<N extends keyof PrintApprovalQueries> = QueryOf<PrintApprovalQueries, N>;

function listOpenRequests(state: StateReader, { user }: Query<"prints-to-approve">): OpenRequest[] {
  const found: OpenRequest[] = [];
  for (const job of state.jobs.withApprovals())
    for (const request of job.approvals ?? []) {
      const owner = isRequestOpen(job, request, state.at) && state.get(keys.user(request.terms.owner));
      if (owner && (user === undefined || mayApprove(state, request.approver, owner, user)))
        found.push({ job, owner, request });
    }
  return found.sort((a, b) => a.request.at - b.request.at);
}

function findApprovalNeed(state: StateReader, query: Query<"approval-need">): ApprovalNeed | undefined {
  const job = state.jobs.job(query.job);
  if (!job) return undefined;
  const { ticket = job.ticket } = query;
  const priced = priceForApproval(state, job, query.printer, ticket, state.engines);
  if (isRefusal(priced)) return undefined;
  const refusal = checkApproved(state, job, ticket, priced);
  const { payer: owner, quote } = priced;
  if (!refusal || !owner) return undefined;
  const candidates = (quote.ruled?.approvers ?? []).flatMap((approver) => {
    if (approver.kind !== "group" || refusal.refused !== "rule-approval-needed") return [];
    const found = state.people.listSomeMembers(approver.name, readNesting(state), 2 * maxNotifiedApprovers);
    const members = listApprovers(state, approver, owner, found);
    return members.slice(0, maxNotifiedApprovers).map(({ id }) => id);
  });
  const blackTicket = withMonochrome(ticket);
  const black =
    quote.impressionsColor > 0 && priceRelease(state, job, query.printer, blackTicket, state.engines);
  const isFree = black && !isRefusal(black) && !checkApproved(state, job, blackTicket, black);
  return { refusal, candidates, ...(isFree ? { inBlack: black.quote.total } : {}) };
}
