// Takes jobs from machines without IPP: over the same service and limits as IPP, with a name as the only evidence of their sender. The
// spool records the owner of a job at once, so a document that LPD brings before its control file waits in a sealed file without a name.
import { type DocumentFormat, mostCopies } from "../../../domain/document.ts";
import type { JobId } from "../../../domain/ids.ts";
import type { JobSource } from "../../../domain/job.ts";
import { defaultTicket } from "../../../domain/queue-defaults.ts";
import { formatAsOriginal } from "../../../domain/original.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Queue } from "../../../domain/printing.ts";
import { mayTouchAs } from "../../../ipp/server/caller.ts";
import type { PrintService } from "../../../ipp/server/print-service.ts";
import { offerOf } from "../../../ipp/server/queue-offer.ts";
import { clean } from "../../../ipp/server/ipp-context.ts";
import { senderOf } from "../../../ipp/server/sender.ts";
import { queueText } from "../../../lpd/codec.ts";
import type { LpdService } from "../../../lpd/conversation.ts";
import type { LpdDocument } from "../../../lpd/received-job.ts";
import { Scratch } from "../../../printing/documents/convert/scratch.ts";
import { recognize } from "../../../printing/documents/sniff.ts";
import { isFault } from "../../../runtime/faults.ts";
import type { Log } from "../../../runtime/log.ts";
import type { Random } from "../../../runtime/random.ts";

export interface LegacyJobsParts {
  readonly service: Pick<PrintService, "query" | "present" | "reads" | "submit" | "notifyRefusal" | "list">;
  /** Directory for sealed, nameless documents until their control file comes. */
  readonly directory: string;
  readonly maxDocumentBytes: number;
  readonly keepFreeBytes: number;
  readonly random: Random;
  readonly log: Log;
}

export interface LegacyJobs extends LpdService {
  /** Submits to the default queue, without a sender. */
  submitBare(document: AsyncIterable<Uint8Array>, address: string): Promise<boolean>;
}

/** RFC 1179 §7: names have 31 characters, titles 99 or 131. CUPS cuts them there, others do not. */
const longestName = 131;
/** A page or two of them; `lpq` has no way to turn further. */
const mostListed = 100;

export function legacyJobs({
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
    { source = "lpd", partOf, ...said }: LpdDocument & { readonly source?: JobSource },
    bytes: AsyncIterable<Uint8Array>,
    address: string,
  ): Promise<JobId | undefined> => {
    if (queue === undefined) return undefined;
    const named = clean(said.user).slice(0, longestName);
    const submission = {
      queue,
      sender: senderOf({ named, proven: undefined, connection: { address } }, queue, service),
      title: clean(said.title).slice(0, longestName) || queue.name,
      ticket: { ...defaultTicket(queue), copies: Math.min(mostCopies, Math.max(1, said.copies)) },
      heldByClient: false,
      source,
      ...(partOf ? { partOf } : {}),
    };
    const { isEmpty, format, document, close } = await recognize(bytes);
    try {
      // An empty connection is a port scan.
      if (isEmpty) return undefined;
      const known =
        formatAsOriginal(queue, format) ??
        (isRefusal(format) || takes(queue, format) ? format : refuse("document-format-not-supported"));
      if (isRefusal(known)) service.notifyRefusal(submission, known);
      const outcome = isRefusal(known) ? known : await service.submit(submission, known, document);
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

  const takes = (queue: Queue, format: DocumentFormat): boolean => {
    const { formats, oldFormats } = offerOf(queue, service);
    return formats.includes(format) || oldFormats.includes(format);
  };

  return {
    takes(name) {
      const queue = queueOf(name);
      return queue !== undefined && !queue.closed;
    },
    submit: (name, said, document, address) => submit(queueOf(name), said, document, address),
    submitBare: async (document, address) =>
      (await submit(
        service.query({ name: "default-queue" }),
        { user: "", title: "", copies: 1, source: "socket" },
        document,
        address,
      )) !== undefined,
    async keep(document, bytes) {
      if (bytes > maxDocumentBytes) return undefined;
      const kept = await Scratch.open(directory, random, { mostBytes: maxDocumentBytes, keepFreeBytes });
      try {
        for await (const chunk of document) await kept.write(chunk);
        await kept.end();
        return kept;
      } catch (error) {
        await kept.close();
        if (!isFault(error)) throw error;
        log.warn("a document could not be kept until its control file comes", { error });
        return undefined;
      }
    },
    state(name, { long, about, address }) {
      const queue = queueOf(name);
      if (queue === undefined) return `there is no queue ${clean(name)}\n`;
      const waiting = service.list({ ended: false }).filter(({ job }) => job.queue === queue.name);
      const own = waiting.filter(({ job }) => mayTouchAs({ address, named: "" }, job, service));
      const asked = own.filter(
        ({ job }) =>
          about.length === 0 || about.some((one) => one === String(job.number) || one === job.sender.named),
      );
      const jobs = asked.slice(0, mostListed).map(({ job: { number, sender, title, document }, state }) => ({
        number,
        title,
        owner: sender.named || "nobody",
        bytes: document?.bytes ?? 0,
        state: state === "processing" ? "printing" : "waiting",
      }));
      return queueText(
        {
          queue: queue.name,
          open: !queue.closed,
          jobs,
          others: about.length === 0 ? waiting.length - own.length : 0,
        },
        long,
      );
    },
  };
}
