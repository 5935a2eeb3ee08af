// Approvals of prints: a print rule names somebody who must say yes before a job prints. A request and its
// answer are part of the job's record, and end with it.

import type { PrinterName, UserId } from "../ids.ts";
import type { Ticket } from "../jobs/document.ts";
import type { Money } from "../money/money.ts";
import type { Purse } from "./purse.ts";

/** Whom a print rule asks. `name` is a login, or the name of a group of which any member may answer. */
export type Approver =
  /** `user` is absent in what was asked before version 0.6. */
  | { readonly kind: "person"; readonly name: string; readonly user?: UserId }
  | { readonly kind: "group"; readonly name: string }
  | { readonly kind: "department-head" | "class-head" };

/** What an approver is shown, and says yes or no to. */
export interface ApprovalTerms {
  readonly owner: UserId;
  /** The hash of the document. */
  readonly document: string;
  /** The ticket as its owner chose it. */
  readonly ticket: Ticket;
  readonly impressions: number;
  readonly impressionsColor: number;
  /** The price before any pages are offered. */
  readonly price: Money;
  readonly purse: Purse;
  /** Set if the queue or a rule marks the document as confidential. */
  readonly confidential?: true;
}

export interface PrintApproval {
  readonly approver: Approver;
  /** Counts the requests of one job, so that an answer names the request that was shown. */
  readonly number: number;
  readonly terms: ApprovalTerms;
  readonly printer: PrinterName;
  readonly state: "asked" | "approved" | "declined";
  /** When it was asked or answered, in ms since 1970. */
  readonly at: number;
  /** Who answered. */
  readonly user?: UserId;
}

const nameOf = (approver: Approver): string => ("name" in approver ? approver.name : "");

export const isSameApprover = (a: Approver, b: Approver): boolean =>
  "user" in a && "user" in b && a.user ? a.user === b.user : a.kind === b.kind && nameOf(a) === nameOf(b);

/** Whether two tickets have the same options, in whatever order their fields were written. */
export const isSameTicket = (a: Ticket, b: Ticket): boolean => toSortedJson(a) === toSortedJson(b);

const toSortedJson = (ticket: Ticket): string =>
  JSON.stringify(ticket, (_, value: unknown) =>
    typeof value === "object" && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );

/** Whether a request holds for a print: the same document, ticket and payer, with no more pages or cost. */
export const coversTerms = (asked: ApprovalTerms, now: ApprovalTerms): boolean =>
  asked.owner === now.owner &&
  asked.document === now.document &&
  asked.purse === now.purse &&
  now.price <= asked.price &&
  now.impressions <= asked.impressions &&
  now.impressionsColor <= asked.impressionsColor &&
  isSameTicket(asked.ticket, now.ticket);

/** Returns the time of the last yes, if every request of a job has one. */
export const approvedAt = (approvals: readonly PrintApproval[] = []): number | undefined =>
  approvals.length > 0 && approvals.every(({ state }) => state === "approved")
    ? Math.max(...approvals.map(({ at }) => at))
    : undefined;
