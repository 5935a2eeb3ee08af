// Decides requests for the approval of a print and their answers, and refuses a release that still lacks a yes.
import { isUser } from "#domain/access/actor.ts";
import { formatLoggedJobNumber } from "#domain/boxes/box.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, OrderId, PrinterName, UserId } from "#domain/ids.ts";
import type { ConversionEngine } from "#domain/jobs/conversion-plan.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { type Job, refuseUnlessReleasable } from "#domain/jobs/job.ts";
import { rulesOf } from "#domain/jobs/job-phase.ts";
import { listPriceOf } from "#domain/limits/offered-pages.ts";
import {
  type ApprovalTerms,
  type Approver,
  coversTerms,
  isSameApprover,
  isSameTicket,
  type PrintApproval,
} from "#domain/limits/print-approval.ts";
import type { User } from "#domain/people/user.ts";
import { type ApprovalRefusal, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import {
  listApprovers,
  maxNotifiedApprovers,
  mayApprove,
  nameApprover,
} from "#state/limits/print-approvers.ts";
import { keys } from "#state/storage/keys.ts";
import type { TimedReader, View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { mayRelease, type PricedJob, priceRelease } from "../jobs/payer-and-print-checks.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { enqueueNotification } from "../reports/mail-queue.ts";
import { notifyAndMail, removeApprovalMessages } from "../reports/notifications.ts";

export interface PrintApprovalCommands {
  /**
   * Asks all whose yes a print lacks, and who were not asked for it yet. `ticket` becomes the job's.
   * `candidates` are the people among whom the members of an approving group are found and notified.
   */
  "request-print-approval": {
    input: {
      job: JobId;
      printer: PrinterName;
      ticket?: Ticket;
      engines?: readonly ConversionEngine[];
      candidates: readonly UserId[];
    };
    answer: Done;
  };
  /**
   * Answers the request with this `number`. `reason` is a word for the job's owner. Without `user`, an
   * administrator answers in their own name, as they could also switch off the rule.
   */
  "answer-print-approval": {
    input: { user?: UserId; job: JobId; number: number; approves: boolean; reason?: string };
    answer: Done;
  };
}

export const printApprovalCommands: CommandTable<PrintApprovalCommands> = {
  "request-print-approval": {
    decide: requestPrintApproval,
    observer: "nothing",
    permission: "jobs.release",
    offline: "journal",
    repeat: "idempotent",
  },
  "answer-print-approval": {
    decide: answerPrintApproval,
    ...usualRules.person("administrator"),
    permission: ({ user }) => (user ? "administrator" : "local.change"),
  },
};

type Command<N extends keyof PrintApprovalCommands> = CommandOf<PrintApprovalCommands, N>;

/** Each change of a job's options allows a new request. This many keep its owner from flooding an approver. */
const maxRequestsPerJob = 10;

/** A yes that a print lacks. `request` is present if it was asked for on the same terms. */
interface MissingApproval {
  readonly approver: Approver;
  readonly owner: User;
  readonly terms: ApprovalTerms;
  readonly request: PrintApproval | undefined;
}

/** A tracked queue holds nothing back, so its jobs lack none. */
function listMissingApprovals(job: Job, ticket: Ticket, priced: PricedJob): readonly MissingApproval[] {
  const { payer: owner, quote, queue } = priced;
  const approvers = quote.ruled?.approvers;
  if (!approvers || !owner || queue.mode === "tracked") return [];
  const terms: ApprovalTerms = {
    owner: owner.id,
    document: job.document?.hash ?? "",
    ticket,
    impressions: quote.impressions,
    impressionsColor: quote.impressionsColor,
    price: listPriceOf(quote),
    purse: quote.purse ?? "credit",
    ...(queue.confidential || quote.ruled?.becomes.includes("confidential") ? { confidential: true } : {}),
  };
  return approvers.flatMap((approver) => {
    const request = job.approvals?.find(
      (each) => isSameApprover(each.approver, approver) && coversTerms(each.terms, terms),
    );
    return request?.state === "approved" ? [] : [{ approver, owner, terms, request }];
  });
}

const countRequests = ({ approvals = [] }: Job): number =>
  Math.max(0, ...approvals.map(({ number }) => number));

/** Refuses a print that lacks a yes. `ticket` is the one that was requested, before any rule changed it. */
export function checkApproved(
  view: TimedReader,
  job: Job,
  ticket: Ticket,
  priced: PricedJob,
): ApprovalRefusal | undefined {
  const missing = listMissingApprovals(job, ticket, priced);
  if (missing.length === 0) return undefined;
  const declined = missing.find(({ request }) => request?.state === "declined")?.request;
  if (declined) {
    const manager = (declined.user && view.get(keys.user(declined.user))?.name) || undefined;
    return refuse("rule-approval-declined", defined({ manager }));
  }
  const names = missing.map(({ approver, owner }) => nameApprover(view, approver, owner));
  if (names.includes(undefined)) return refuse("rule-approver-missing");
  // Both refusals have the same facts, because `afterRequest` turns one into the other.
  const facts = { manager: names.join(", "), ...(view.isAlone ? { cutOff: 1 as const } : {}) };
  if (missing.every(({ request }) => request)) return refuse("rule-approval-awaited", facts);
  return countRequests(job) >= maxRequestsPerJob
    ? refuse("rule-approval-declined")
    : refuse("rule-approval-needed", facts);
}

/** Prices the print that a yes is asked for: the owner's own, or an order if they may not print it themselves. */
export const priceForApproval: typeof priceRelease = (view, job, ...print) => {
  const own = priceRelease(view, job, ...print);
  return isRefusal(own) && view.get(keys.printRoom)?.open
    ? priceRelease(view, { ...job, order: "" as OrderId }, ...print)
    : own;
};

/** Records the requests that a print needs, and notifies those who may answer them. */
export function requestPrintApproval(command: Command<"request-print-approval">, view: View): Done | Refusal {
  const { by, printer, candidates } = command;
  const job = view.get(keys.job(command.job));
  if (!job) return refuse("job-not-found");
  const unreleasable = refuseUnlessReleasable(job, view.at);
  if (unreleasable) return unreleasable;
  const { ticket = job.ticket } = command;
  const priced = priceForApproval(view, job, printer, ticket, command.engines);
  if (isRefusal(priced)) return priced;
  const isChanged = !isSameTicket(ticket, job.ticket);
  const isOwner = by.kind === "user" && isUser(by, priced.payer);
  // Whoever may release a rest may say where it begins.
  const allowed = job.ticket.resumeAt
    ? { ...job.ticket, ...defined({ resumeAt: ticket.resumeAt }) }
    : job.ticket;
  if (!mayRelease(view, job, priced.queue, command) || !(isOwner || isSameTicket(ticket, allowed)))
    return refuse("account-authorization-failed");
  const refusal = checkApproved(view, job, ticket, priced);
  if (refusal === undefined || refusal.refused === "rule-approval-awaited") return done;
  if (refusal.refused !== "rule-approval-needed") return refusal;
  const added: PrintApproval[] = [];
  for (const { approver, owner, terms, request } of listMissingApprovals(job, ticket, priced)) {
    if (request) continue;
    const people = listApprovers(view, approver, owner, candidates);
    if (people.length === 0) return refuse("rule-approver-missing");
    const number = countRequests(job) + added.length + 1;
    const approval = { approver, number, terms, printer, state: "asked", at: view.at } as const;
    for (const person of people.slice(0, maxNotifiedApprovers))
      notifyApprover(view, person, owner, job.id, approval);
    added.push(approval);
  }
  const kept = (job.approvals ?? []).filter(
    (each) =>
      isSameTicket(each.terms.ticket, ticket) &&
      !added.some(({ approver }) => isSameApprover(approver, each.approver)),
  );
  // The owner's confirmation of a rule's question holds only for the ticket that they saw.
  const { agreed: _agreed, ...unconfirmed } = job;
  view.put(keys.job(job.id), { ...(isChanged ? unconfirmed : job), ticket, approvals: [...kept, ...added] });
  return done;
}

/** Sends a mail and a push message, whatever the approver's preferences. Neither has the document's title. */
function notifyApprover(
  view: View,
  to: User,
  owner: User,
  job: JobId,
  { number, terms }: PrintApproval,
): void {
  const message = {
    id: `${job} approval ${number}`,
    at: view.at,
    event: "refused",
    notice: "info",
    impressions: terms.impressions,
    amount: terms.price,
    facts: { approval: "asked", name: owner.name || owner.login, color: terms.impressionsColor },
  } as const;
  enqueueNotification(view, { ...to, mailed: ["refused"] }, "refused", message, true);
}

/** Whether a request waits for an answer, and is still about the job as it is now. */
export const isRequestOpen = (job: Job, { state, terms }: PrintApproval, now: number): boolean =>
  state === "asked" &&
  rulesOf(job, now).mayRelease === true &&
  terms.owner === job.sender.user &&
  isSameTicket(terms.ticket, job.ticket);

/** Records a yes or a no, and tells the job's owner. The first answer to a request counts. */
function answerPrintApproval(command: Command<"answer-print-approval">, view: View): Done | Refusal {
  const { by, approves, reason } = command;
  const user = command.user && view.get(keys.user(command.user));
  // An administrator or a key must not answer in somebody's name.
  const isInOwnName = command.user ? isUser(by, user) : by.kind === "operator";
  if (!isInOwnName) return refuse("account-authorization-failed");
  const job = view.get(keys.job(command.job));
  const request = job?.approvals?.find(({ number }) => number === command.number);
  const owner = request && view.get(keys.user(request.terms.owner));
  if (!job || !request || !owner) return refuse("rule-approval-over");
  const mayAnswer = user ? mayApprove(view, request.approver, owner, user.id) : !isUser(by, owner);
  if (!mayAnswer) return refuse("account-authorization-failed");
  if (!isRequestOpen(job, request, view.at)) return refuse("rule-approval-over");
  const state = approves ? "approved" : "declined";
  const answered: PrintApproval = { ...request, state, at: view.at, ...defined({ user: user?.id }) };
  const approvals = (job.approvals ?? []).map((each) => (each === request ? answered : each));
  view.put(keys.job(job.id), { ...job, approvals });
  removeApprovalMessages(view, owner.id, job.id);
  notifyAndMail(view, owner, approves ? "info" : "confirm", {
    id: `${job.id} answer ${request.number}`,
    title: job.title,
    // A yes outlasts its job, which a direct queue prints at once.
    ...(approves ? {} : { job: job.id }),
    facts: { approval: state, ...defined({ name: user && (user.name || user.login), reason }) },
  });
  const number = formatLoggedJobNumber(job.number, view.get(keys.box(job.spoolBox)));
  appendAuditRow(view, command, `print ${state}`, number, owner.login, reason);
  return done;
}
