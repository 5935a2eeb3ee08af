// Judges a simulated day by what people did, were shown and paid. It shares no rule with the product. Its only excuse
// is a title that somebody sees after pressing "It's mine" for a document that is not.
import type { Person } from "./school.ts";

interface Made {
  readonly id: string;
  readonly title: string;
  readonly maker: Person;
}

export interface SentJob extends Made {
  /** How and from where it was sent, for a finding. */
  readonly origin: string;
}

export interface SentScan extends Made {
  readonly recipient: Person | undefined;
}

const kindOf = (document: SentJob | SentScan): string => ("origin" in document ? "job" : "scan");

export class Auditor {
  readonly findings = new Set<string>();
  /** What happened, each with the titles that it happened to. */
  readonly events = new Map<string, Set<string>>();
  readonly documents = new Map<string, SentJob | SentScan>();
  /** The ids of jobs that their makers have given up, and sent again. */
  readonly replaced = new Set<string>();
  /** For a job's id, the stranger who has claimed it and not yet given it back. */
  readonly #wrongClaims = new Map<string, Person>();

  note(event: string, title: string): void {
    this.events.set(event, (this.events.get(event) ?? new Set<string>()).add(title));
  }

  /** `owner` is the login of whoever got the job on its arrival. An authenticated job has to reach its sender. */
  sentJob(job: SentJob, owner: string | undefined, hasProof: boolean): void {
    this.documents.set(job.id, job);
    if (owner ? owner !== job.maker.login : hasProof) this.#find(`owner: ${owner ?? "nobody"} gets`, job);
  }

  /** `owner` is the login of whoever got the scan on its arrival. */
  sentScan(scan: SentScan, owner: string | undefined): void {
    const { id, maker, recipient } = scan;
    this.documents.set(id, scan);
    if (recipient && owner !== recipient.login) this.#find("lost: its recipient lacks", scan);
    if (owner && owner !== (recipient ?? maker).login) this.#find(`owner: ${owner} gets`, scan);
  }

  /** Reads a page, a terminal's list or a computer's queue, as its reader does. */
  saw(reader: Person, text: string): void {
    for (const document of this.documents.values()) {
      const { id, title, maker } = document;
      const isTheirs = maker === reader || ("recipient" in document && document.recipient === reader);
      if (!isTheirs && text.includes(title) && this.#wrongClaims.get(id) !== reader)
        this.#find(`title: ${reader.login} sees`, document);
    }
  }

  /** Excuses what a stranger sees of a job during `act`, which claims it and gives it back. */
  async excuseClaim(stranger: Person, { id, title }: Made, act: () => Promise<void>): Promise<void> {
    this.note("job claimed by a stranger", title);
    this.#wrongClaims.set(id, stranger);
    await act();
    this.#wrongClaims.delete(id);
  }

  /** The desk had to give a document to its maker. */
  assigned(document: SentJob | SentScan): void {
    this.note(`${kindOf(document)} given by the desk`, document.title);
  }

  paid(id: string, payer: Person): void {
    const document = this.documents.get(id);
    if (!document) this.findings.add(`charge: ${payer.login} pays for what nobody made`);
    else if (document.maker === payer) this.note(`${kindOf(document)} paid by its maker`, document.title);
    else this.#find(`charge: ${payer.login} pays for`, document);
  }

  #find(what: string, document: SentJob | SentScan): void {
    const origin = "origin" in document ? document.origin : "a scan";
    this.findings.add(`${what} ${document.title} of ${document.maker.login}, ${origin}`);
  }
}
