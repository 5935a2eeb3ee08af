// Asks for the approval that a print rule demands. Every way of printing that is refused for want of it comes
// here, so trying to print is what sends the request.
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, PrinterName } from "#domain/ids.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";

export interface ApprovalRequest {
  readonly job: JobId;
  readonly printer: PrinterName;
  /** Defaults to the job's ticket. */
  readonly ticket?: Ticket;
  readonly by: Actor;
}

/** Sends the requests that a print lacks. Returns why they cannot be sent, if so. */
export async function requestApproval(
  accounting: Pick<Accounting, "execute" | "query">,
  { job, printer, ticket, by }: ApprovalRequest,
): Promise<Refusal | undefined> {
  const print = { job, printer, ...defined({ ticket }) };
  const outcome = await accounting.execute({
    name: "request-print-approval",
    ...print,
    by,
    engines: accounting.query({ name: "engines" }),
    candidates: accounting.query({ name: "approval-need", ...print })?.candidates ?? [],
  });
  return isRefusal(outcome) ? outcome : undefined;
}
