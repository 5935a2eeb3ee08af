// Users, printers and jobs of a service in memory.
import { defined } from "../../../daemon/domain/defined.ts";
import { type PackedFacts, plainTicket, type Ticket } from "../../../daemon/domain/document.ts";
import type { BoxId, JobId, QueueName, TerminalName, UserId } from "../../../daemon/domain/ids.ts";
import type { Job, IdentityStrength } from "../../../daemon/domain/job.ts";
import type { Money } from "../../../daemon/domain/money.ts";
import type { Quote } from "../../../daemon/domain/price.ts";
import type { ReleaseMode } from "../../../daemon/domain/user.ts";
import type { Progress } from "../../../daemon/printing/printers/drivers/contract.ts";
import type { ReleaseRequest } from "../../../daemon/printing/jobs/release.ts";

export const terminalName = (name: string): TerminalName => name as TerminalName;

export interface NewUser {
  readonly login: string;
  readonly name?: string;
  readonly card?: string;
  readonly code?: string;
  readonly pin?: string;
  /** undefined: unlimited. */
  readonly credit?: Money;
  readonly release?: ReleaseMode;
  readonly titlesHidden?: boolean;
  readonly moreTime?: boolean;
}

export interface NewJob {
  readonly owner: string;
  readonly title: string;
  /** A letter a page, upper case in colour (domain/document.ts). Empty: not yet inspected. */
  readonly pages: string;
  readonly strength?: IdentityStrength;
  readonly ticket?: Partial<Ticket>;
  /** Only these printers take it; the refusal names the first. */
  readonly only?: readonly string[];
  readonly sentTwice?: true;
  /** Password that opens it; `pages` are in it. */
  readonly password?: string;
  /** PIN that was sent with it. */
  readonly pin?: string;
}

export interface PrintingNow {
  readonly request: ReleaseRequest;
  readonly quote: Quote;
  readonly tell: (progress: Progress) => void;
  /** The printer ends the job with `impressions` out. */
  readonly end: (impressions: number, review?: string) => void;
  stopped: boolean;
  left: boolean;
}

export function jobOf(
  number: number,
  { owner, title, pages, strength = "proven", ticket, sentTwice, password, pin }: NewJob,
): Job {
  const facts: PackedFacts = { pages, copiesInside: 1, engine: "test" };
  return {
    id: `j-${number}` as JobId,
    number,
    queue: "pull" as QueueName,
    title,
    state: "pending-held",
    reasons: ["job-release-wait"],
    sender: { strength, user: `u-${owner}` as UserId, named: owner, address: "192.0.2.1" },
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
