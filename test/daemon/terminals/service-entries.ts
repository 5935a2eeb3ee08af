// Types and builders for the users, printers and jobs of the in-memory terminal service.

import { defined } from "#domain/defined.ts";
import type { BoxId, JobId, QueueName, TerminalName, UserId } from "#domain/ids.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import { type PackedFacts, plainTicket, type Ticket } from "#domain/jobs/document.ts";
import type { IdentityStrength, Job } from "#domain/jobs/job.ts";
import type { SenderStep } from "#domain/jobs/sender-steps.ts";
import type { Money } from "#domain/money/money.ts";
import type { ReleaseMode } from "#domain/people/user.ts";
import type { ReleaseRequest } from "#printing/jobs/release.ts";
import type { Progress } from "#printing/printers/drivers/driver-interface.ts";

export const terminalName = (name: string): TerminalName => name as TerminalName;

export interface NewUser {
  readonly login: string;
  readonly name?: string;
  readonly card?: string;
  readonly code?: string;
  readonly pin?: string;
  /** The user's credit; unlimited if undefined. */
  readonly credit?: Money;
  readonly release?: ReleaseMode;
  readonly titlesHidden?: boolean;
  readonly moreTime?: boolean;
}

export interface NewJob {
  readonly owner: string;
  readonly title: string;
  /**
   * One letter per page, upper case for colour (domain/jobs/document.ts). Empty if the document is not inspected
   * yet.
   */
  readonly pages: string;
  readonly strength?: IdentityStrength;
  readonly ticket?: Partial<Ticket>;
  /** The only printers that accept the job. A refusal at any other printer names the first of these. */
  readonly only?: readonly string[];
  readonly sentTwice?: true;
  readonly steps?: readonly SenderStep[];
  /** Password that protects the document. `pages` then describes the unlocked document. */
  readonly password?: string;
  /** PIN that was sent with the job. */
  readonly pin?: string;
}

export interface PrintingNow {
  readonly request: ReleaseRequest;
  readonly quote: Quote;
  readonly reportProgress: (progress: Progress) => void;
  /** Ends the job at the printer, with `impressions` sides printed. */
  readonly end: (impressions: number, review?: string) => void;
  stopped: boolean;
  left: boolean;
}

export function jobOf(
  number: number,
  { owner, title, pages, strength = "proven", ticket, sentTwice, steps, password, pin }: NewJob,
): Job {
  const facts: PackedFacts = { pages, copiesInside: 1, engine: "test" };
  return {
    id: `j-${number}` as JobId,
    number,
    queue: "pull" as QueueName,
    title,
    state: "pending-held",
    reasons: ["job-release-wait"],
    sender: {
      strength,
      user: `u-${owner}` as UserId,
      named: owner,
      address: "192.0.2.1",
      ...defined({ steps }),
    },
    ticket: { ...plainTicket, ...ticket },
    document: {
      format: "application/pdf",
      bytes: 1000,
      hash: "00",
      ...(password === undefined ? (pages === "" ? {} : { facts }) : { problem: "document-password-error" }),
      ...(sentTwice ? { sentTwice } : {}),
    },
    ...defined({ pin }),
    spoolBox: "box" as BoxId,
    attempt: 0,
    createdAt: number * 1000,
    heldByClient: false,
    resolved: [],
  };
}
