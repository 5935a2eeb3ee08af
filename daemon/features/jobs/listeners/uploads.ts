// Takes documents that are uploaded on a page: recognised first, then taken like a client's.

import type { DocumentFormat } from "../../../domain/document.ts";
import type { IdentityStrength, Job, JobSource } from "../../../domain/job.ts";
import { defaultTicket } from "../../../domain/queue-defaults.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Intake } from "../../../printing/jobs/intake.ts";
import { recognize } from "../../../printing/documents/sniff.ts";
import type { Queue } from "../../../domain/printing.ts";
import type { User } from "../../../domain/user.ts";

export interface UploadParts {
  readonly reads: readonly DocumentFormat[];
  readonly intake: Pick<Intake, "submit">;
  readonly giveWay: () => () => void;
}

/** Takes uploads of a page, which proves who sends them, and documents that came by mail. */
export const uploadsTo =
  ({ intake, reads, giveWay }: UploadParts) =>
  async ({
    user,
    queue,
    title,
    address,
    document,
    declared = "",
    mailed,
    source = mailed ? "mail" : "portal",
  }: Upload): Promise<Job | Refusal> => {
    const goOn = giveWay();
    try {
      const arriving = await recognize(document, { isPlainText: declared.startsWith("text/plain") });
      try {
        const { format, isEmpty } = arriving;
        if (isEmpty) return refuse("document-empty");
        if (isRefusal(format)) return format;
        if (!reads.includes(format) || (format === "text/plain" && !mayBeText(declared)))
          return refuse("document-format-not-supported");
        const visit = user.visit === undefined ? {} : ({ visit: true } as const);
        const sender = {
          strength: mailed ?? "proven",
          user: user.id,
          named: user.login,
          address,
          ...visit,
        } as const;
        return await intake.submit(
          { queue, sender, title, ticket: defaultTicket(queue), heldByClient: false, source },
          format,
          arriving.document,
        );
      } finally {
        arriving.close();
      }
    } finally {
      goOn();
    }
  };

/**
 * Says whether text is plausible: nearly anything can be read as text, also a film that was cut short. Browsers do not know every ending,
 * and on Windows take lists for Excel's.
 */
const mayBeText = (declared: string): boolean =>
  /^$|^text\/|^application\/(?:octet-stream|json|xml|vnd\.ms-excel)/.test(declared);

/** A document that a user uploads on a page. */
export interface Upload {
  readonly user: User;
  readonly queue: Queue;
  readonly title: string;
  readonly address: string;
  readonly document: AsyncIterable<Uint8Array>;
  /** Media type that the sender declared. */
  readonly declared: string | undefined;
  /** Strength of a sender who mailed it; absent: the page proves them. */
  readonly mailed?: IdentityStrength;
  /** Absent: mail, or else a page. */
  readonly source?: JobSource;
}
