// Accepts uploaded documents: detects their format, then submits them like any print client's.

import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import type { Job, JobSource, Sender } from "#domain/jobs/job.ts";
import type { User } from "#domain/people/user.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { defaultTicket } from "#domain/printers/queue-defaults.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { getQueueOffer, listAcceptedFormats } from "#ipp/server/queue-capabilities.ts";
import { recognizeDocument } from "#printing/documents/format-detection.ts";
import { refuseFormat } from "#printing/documents/unprintable-kinds.ts";
import type { Intake } from "#printing/jobs/intake/intake.ts";
import { identifySender } from "#printing/jobs/job-sender.ts";

export interface UploadParts {
  readonly reads: readonly DocumentFormat[];
  readonly intake: Pick<Intake, "submit" | "whenRecorded">;
  readonly giveWay: () => () => void;
}

/** Returns a function that submits a document uploaded by a signed-in user or received by mail. */
export const createUploader =
  ({ intake, reads, giveWay }: UploadParts, accounting: Pick<Accounting, "query">) =>
  async ({
    user,
    queue,
    title,
    address,
    document,
    declared = "",
    sender = identifySender({ way: "portal", user, named: user.login, address }, accounting),
    account,
    source = "portal",
  }: Upload): Promise<Job | Refusal> => {
    const resumeAnalysis = giveWay();
    try {
      const arriving = await recognizeDocument(document, { isPlainText: declared.startsWith("text/plain") });
      try {
        const { format, isEmpty } = arriving;
        if (isEmpty) return refuse("document-empty");
        if (isRefusal(format)) return format;
        // What the box can read may wait for a printer. Anything else needs a printer of the queue that reads it.
        const isAccepted =
          reads.includes(format) ||
          listAcceptedFormats(
            getQueueOffer(queue, { reads, query: accounting.query.bind(accounting) }),
          ).includes(format);
        if (!isAccepted || (format === "text/plain" && !mayBeText(declared))) return refuseFormat(format);
        const job = await intake.submit(
          {
            queue,
            sender,
            title,
            ticket: defaultTicket(queue),
            heldByClient: false,
            source,
            ...defined({ activity: account && accounting.query({ name: "typed-account", text: account }) }),
          },
          format,
          arriving.document,
        );
        // A visitor's limits are checked against the recorded jobs, which must include this one.
        if (!isRefusal(job) && user.visit !== undefined) await intake.whenRecorded(job.id);
        return job;
      } finally {
        arriving.close();
      }
    } finally {
      resumeAnalysis();
    }
  };

/**
 * Says whether an upload can be treated as plain text, judging by the media type that the browser declared.
 * The content cannot decide this, since almost any file can be read as text. An empty type and Excel's type
 * are accepted, because browsers send no type for unknown extensions, and on Windows they declare CSV files
 * as Excel.
 */
const mayBeText = (declared: string): boolean =>
  /^$|^text\/|^application\/(?:octet-stream|json|xml|vnd\.ms-excel)/.test(declared);

/** A document that a user uploads or mails in. */
export interface Upload {
  readonly user: User;
  readonly queue: Queue;
  readonly title: string;
  readonly address: string;
  readonly document: AsyncIterable<Uint8Array>;
  /** Media type that the sender declared. */
  readonly declared: string | undefined;
  /** Absent for an upload, whose sender is the signed-in `user`. */
  readonly sender?: Sender;
  /** The activity or the payer that the sender named, as in IPP's `job-account-id`. */
  readonly account?: string | undefined;
  /** Where the job came from. Defaults to `portal`. */
  readonly source?: JobSource;
}
