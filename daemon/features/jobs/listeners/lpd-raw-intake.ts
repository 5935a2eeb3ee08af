// Accepts jobs over LPD and the raw TCP port, with the same print service and limits as IPP. The sender is
// known only by an unverified name. The spool must know a job's owner before storing the document, and LPD
// names the owner in a separate control file. A document that arrives before its control file therefore waits
// in an encrypted temporary file.

import type { Core } from "#core.ts";
import { unknownAddress } from "#domain/access/network-address.ts";
import type { ClientNetwork } from "#domain/access/place-networks.ts";
import type { JobId } from "#domain/ids.ts";
import { type DocumentFormat, maxTicketCopies } from "#domain/jobs/document.ts";
import { formatAsOriginal } from "#domain/jobs/driver-passthrough.ts";
import type { JobSource } from "#domain/jobs/job.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { defaultTicket } from "#domain/printers/queue-defaults.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { PrintService } from "#ipp/server/print-service-interface.ts";
import { getQueueOffer, listAcceptedFormats } from "#ipp/server/queue-capabilities.ts";
import { stripControlCharacters } from "#ipp/server/request-validation.ts";
import { formatQueueState } from "#lpd/codec.ts";
import type { LpdService } from "#lpd/conversation.ts";
import type { LpdDocument } from "#lpd/received-job.ts";
import { Scratch } from "#printing/documents/convert/encrypted-temp-file.ts";
import { recognizeDocument } from "#printing/documents/format-detection.ts";
import { refuseFormat } from "#printing/documents/unprintable-kinds.ts";
import { identifySender } from "#printing/jobs/job-sender.ts";
import { isFault } from "#runtime/faults.ts";

export interface LegacyJobsParts extends Pick<Core, "random" | "log"> {
  readonly service: Pick<PrintService, "query" | "computers" | "reads" | "submit" | "notifyRefusal" | "list">;
  /**
   * Directory for the temporary files of documents that wait for their LPD control file. The files are
   * encrypted, and unlinked while still open.
   */
  readonly directory: string;
  readonly maxDocumentBytes: number;
  readonly keepFreeBytes: number;
}

export interface LegacyJobs extends LpdService {
  networkAt(address: string): ClientNetwork;
  /** Submits a document received on the raw port to the default queue, without a sender's name. */
  submitBare(document: AsyncIterable<Uint8Array>, address: string): Promise<boolean>;
}

/**
 * Maximum length of a name or title from LPD. RFC 1179 §7 allows 31 characters for names and 99 or 131 for
 * titles. CUPS truncates to those lengths, but other clients do not.
 */
const maxNameLength = 131;

export function createLegacyJobs({
  service,
  directory,
  maxDocumentBytes,
  keepFreeBytes,
  random,
  log,
}: LegacyJobsParts): LegacyJobs {
  const queueOf = (name: string): Queue | undefined => service.query({ name: "queue-by-name", typed: name });

  const submit = async (
    queue: Queue | undefined,
    { source = "lpd", partOf, ...details }: LpdDocument & { readonly source?: JobSource },
    bytes: AsyncIterable<Uint8Array>,
    address: string,
  ): Promise<JobId | undefined> => {
    if (queue === undefined) return undefined;
    const named = stripControlCharacters(details.user).slice(0, maxNameLength);
    const submission = {
      queue,
      sender: identifySender({ way: "client", named, address, queue, computers: service.computers }, service),
      title: stripControlCharacters(details.title).slice(0, maxNameLength) || queue.name,
      ticket: { ...defaultTicket(queue), copies: Math.min(maxTicketCopies, Math.max(1, details.copies)) },
      heldByClient: false,
      source,
      ...(partOf ? { partOf } : {}),
    };
    const { isEmpty, format, document, close } = await recognizeDocument(bytes);
    try {
      // An empty connection is a port scan.
      if (isEmpty) return undefined;
      const acceptedFormat =
        formatAsOriginal(queue, format) ??
        (isRefusal(format) || acceptsFormat(queue, format) ? format : refuseFormat(format));
      if (isRefusal(acceptedFormat)) service.notifyRefusal(submission, acceptedFormat);
      const outcome = isRefusal(acceptedFormat)
        ? acceptedFormat
        : await service.submit(submission, acceptedFormat, document);
      if (isRefusal(outcome))
        log.info("a document was refused", {
          queue: queue.name,
          address,
          format: isRefusal(format) ? undefined : format,
          refused: outcome.refused,
        });
      return isRefusal(outcome) ? undefined : outcome.id;
    } catch (error) {
      if (!isFault(error)) throw error;
      log.warn("a document could not be taken", { queue: queue.name, address, error });
      return undefined;
    } finally {
      close();
    }
  };

  const acceptsFormat = (queue: Queue, format: DocumentFormat): boolean =>
    listAcceptedFormats(getQueueOffer(queue, service)).includes(format);

  return {
    networkAt: (address) => service.query({ name: "client-network", address: address || unknownAddress }),
    takes(name) {
      const queue = queueOf(name);
      return queue !== undefined && !queue.closed;
    },
    submit: (name, details, document, address) => submit(queueOf(name), details, document, address),
    submitBare: async (document, address) =>
      (await submit(
        service.query({ name: "default-queue" }),
        { user: "", title: "", copies: 1, source: "socket" },
        document,
        address,
      )) !== undefined,
    async keep(document, bytes) {
      if (bytes > maxDocumentBytes) return undefined;
      const scratch = await Scratch.open(directory, random, { maxBytes: maxDocumentBytes, keepFreeBytes });
      try {
        for await (const chunk of document) await scratch.write(chunk);
        await scratch.end();
        return scratch;
      } catch (error) {
        await scratch.close();
        if (!isFault(error)) throw error;
        log.warn("a document could not be kept until its control file comes", { error });
        return undefined;
      }
    },
    state(name) {
      const queue = queueOf(name);
      if (queue === undefined) return `there is no queue ${stripControlCharacters(name)}\n`;
      const waiting = service.list({ ended: false }).filter(({ job }) => job.queue === queue.name).length;
      return formatQueueState({ queue: queue.name, open: !queue.closed, waiting });
    },
  };
}
