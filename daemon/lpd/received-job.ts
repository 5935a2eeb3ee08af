// Collects the files of one LPD job, and submits them in the order of its control file. Consecutive identical
// files become copies of one document, because SAP sends one file per copy.
import { createHash } from "node:crypto";
import type { JobId } from "#domain/ids.ts";
import { maxTicketCopies } from "#domain/jobs/document.ts";
import type { ControlFile } from "./codec.ts";

/** A document that waits for its control file, or for the other files of its job. */
export interface BufferedDocument {
  read(): AsyncIterable<Uint8Array>;
  close(): Promise<void>;
}

/** A document to submit. `partOf` is the job created from the first document of the same LPD job. */
export type LpdDocument = ControlFile & { readonly partOf?: JobId };

export interface JobReceiver {
  /** Submits one document as a job; undefined if it is refused. */
  submit(description: LpdDocument, document: AsyncIterable<Uint8Array>): Promise<JobId | undefined>;
  /** Buffers a document for later; undefined if it is too large. */
  keep(document: AsyncIterable<Uint8Array>, bytes: number): Promise<BufferedDocument | undefined>;
}

/** The most distinct files that a BSD job can have (RFC 1179 §6: dfA to dfz). */
const maxDocuments = 52;
/** The most files in one LPD job. A control file has no room for more file names. */
const maxFiles = 10_000;

/**
 * The files received on one LPD connection. The `take…` methods return whether to send the client a positive
 * acknowledgement.
 */
export class ReceivedJobs {
  readonly #receiver: JobReceiver;
  /** The content hash of each buffered file, by file name. */
  readonly #files = new Map<string, string>();
  /** Buffered content by hash, so that identical files share one buffer. */
  readonly #documents = new Map<string, BufferedDocument>();
  /** The files listed in the last control file that have not been submitted yet, in its order. */
  #pending = new Map<string, ControlFile>();
  /**
   * The first print job created from the documents of this LPD job. Once it exists, the client always gets a
   * positive acknowledgement. After a negative one the client would resend the whole LPD job, and the
   * documents already accepted would print twice.
   */
  #firstJob: JobId | undefined;

  constructor(receiver: JobReceiver) {
    this.#receiver = receiver;
  }

  async takeControl(files: ReadonlyMap<string, ControlFile>): Promise<boolean> {
    await this.#submitBuffered();
    this.#pending = new Map(files);
    this.#firstJob = undefined;
    return files.size > 0 && (this.#missingFiles().length > 0 || this.#submitBuffered());
  }

  async takeDocument(
    sentName: string,
    bytes: number | undefined,
    file: AsyncIterable<Uint8Array>,
  ): Promise<boolean> {
    const missing = this.#missingFiles();
    // Some clients send a file under another name than the one in the control file.
    const name = this.#pending.has(sentName) ? sentName : missing[0];
    if (name === undefined) return bytes !== undefined && this.#bufferFile(sentName, bytes, file);
    if (this.#documents.size >= maxDocuments) await this.#submitBuffered();
    const description = this.#pending.get(name);
    if (description && this.#pending.size === 1) {
      this.#pending.clear();
      return this.#submit(description, file);
    }
    if (!(await this.#bufferFile(name, bytes ?? 0, file))) return this.#abandonJob();
    return this.#missingFiles().length > 0 || this.#submitBuffered();
  }

  /** Submits the files acknowledged so far, when the client stops sending before its job is complete. */
  async finish(): Promise<void> {
    await this.#submitBuffered();
  }

  /** Forgets every file that was not submitted. */
  async close(): Promise<void> {
    this.#files.clear();
    await this.#closeUnused();
  }

  #missingFiles(): readonly string[] {
    return [...this.#pending.keys()].filter((name) => !this.#files.has(name));
  }

  /**
   * Discards the buffered files, because the client will resend the whole job after a negative
   * acknowledgement.
   */
  async #abandonJob(): Promise<boolean> {
    this.#pending.clear();
    await this.close();
    return false;
  }

  async #bufferFile(name: string, bytes: number, file: AsyncIterable<Uint8Array>): Promise<boolean> {
    if (this.#documents.size >= maxDocuments || this.#files.size >= maxFiles) return false;
    const digest = createHash("sha256");
    async function* hashWhileReading(): AsyncGenerator<Uint8Array> {
      for await (const chunk of file) {
        digest.update(chunk);
        yield chunk;
      }
    }
    const document = await this.#receiver.keep(hashWhileReading(), bytes);
    if (!document) return false;
    const hash = digest.digest("hex");
    // A file name may be repeated only with the same content.
    const isConsistent = (this.#files.get(name) ?? hash) === hash;
    if (isConsistent) this.#files.set(name, hash);
    if (isConsistent && !this.#documents.has(hash)) this.#documents.set(hash, document);
    else await document.close();
    return isConsistent;
  }

  async #submitBuffered(): Promise<boolean> {
    const runs: { readonly hash: string; described: ControlFile }[] = [];
    for (const [name, description] of this.#pending) {
      const hash = this.#files.get(name);
      if (hash === undefined) continue;
      const last = runs.at(-1);
      const copies = (last?.described.copies ?? 0) + description.copies;
      if (last?.hash === hash && copies <= maxTicketCopies) last.described = { ...last.described, copies };
      else runs.push({ hash, described: description });
      this.#pending.delete(name);
      this.#files.delete(name);
    }
    for (const { hash, described: description } of runs) {
      const document = this.#documents.get(hash);
      if (document) await this.#submit(description, document.read());
    }
    await this.#closeUnused();
    return this.#firstJob !== undefined;
  }

  async #submit(description: ControlFile, document: AsyncIterable<Uint8Array>): Promise<boolean> {
    const partOf = this.#firstJob;
    const job = await this.#receiver.submit(
      partOf === undefined ? description : { ...description, partOf },
      document,
    );
    this.#firstJob ??= job;
    return this.#firstJob !== undefined;
  }

  async #closeUnused(): Promise<void> {
    const used = new Set(this.#files.values());
    for (const [hash, document] of this.#documents) {
      if (used.has(hash)) continue;
      this.#documents.delete(hash);
      await document.close();
    }
  }
}
