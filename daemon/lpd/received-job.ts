// Collects the files of one LPD job, and submits them in the order of its control file. Equal files that follow each other are copies of one
// document: SAP sends a file for each copy.
import { createHash } from "node:crypto";
import { mostCopies } from "../domain/document.ts";
import type { JobId } from "../domain/ids.ts";
import type { ControlFile } from "./codec.ts";

/** A document that waits for its control file, or for the other files of its job. */
export interface BufferedDocument {
  read(): AsyncIterable<Uint8Array>;
  close(): Promise<void>;
}

/** A document as it is submitted. `partOf`: the job that the first document of its LPD job became. */
export type LpdDocument = ControlFile & { readonly partOf?: JobId };

export interface JobReceiver {
  /** undefined: refused. */
  submit(described: LpdDocument, document: AsyncIterable<Uint8Array>): Promise<JobId | undefined>;
  /** undefined: too large to be kept. */
  keep(document: AsyncIterable<Uint8Array>, bytes: number): Promise<BufferedDocument | undefined>;
}

/** A job of BSD's has no more different files (RFC 1179 §6: dfA to dfz). */
const maxDocuments = 52;
/** A control file has no room for more names. */
const maxFiles = 10_000;

/** The files of one connection. Its methods answer whether the client is told yes. */
export class ReceivedJobs {
  readonly #receiver: JobReceiver;
  /** Hash of each kept file, by its name. */
  readonly #files = new Map<string, string>();
  /** Kept content by its hash: equal files share one. */
  readonly #documents = new Map<string, BufferedDocument>();
  /** Files that the last control file names and that were not submitted yet, in its order. */
  #awaited = new Map<string, ControlFile>();
  /** Set once a part of the job was taken. A client that hears no sends all of a job again, which must not be printed twice. */
  #firstJob: JobId | undefined;

  constructor(receiver: JobReceiver) {
    this.#receiver = receiver;
  }

  async takeControl(files: ReadonlyMap<string, ControlFile>): Promise<boolean> {
    await this.#submitKept();
    this.#awaited = new Map(files);
    this.#firstJob = undefined;
    return files.size > 0 && (this.#missing().length > 0 || this.#submitKept());
  }

  async takeDocument(
    sentName: string,
    bytes: number | undefined,
    file: AsyncIterable<Uint8Array>,
  ): Promise<boolean> {
    const missing = this.#missing();
    // Not every client calls its document as it said.
    const name = this.#awaited.has(sentName) ? sentName : missing[0];
    if (name === undefined) return bytes !== undefined && this.#keep(sentName, bytes, file);
    if (this.#documents.size >= maxDocuments) await this.#submitKept();
    const described = this.#awaited.get(name);
    if (described && this.#awaited.size === 1) {
      this.#awaited.clear();
      return this.#submit(described, file);
    }
    if (!(await this.#keep(name, bytes ?? 0, file))) return this.#giveUp();
    return this.#missing().length > 0 || this.#submitKept();
  }

  /** Submits the files that were answered with yes, of a job whose client sent no more. */
  async finish(): Promise<void> {
    await this.#submitKept();
  }

  /** Forgets every file that was not submitted. */
  async close(): Promise<void> {
    this.#files.clear();
    await this.#closeUnused();
  }

  #missing(): readonly string[] {
    return [...this.#awaited.keys()].filter((name) => !this.#files.has(name));
  }

  /** The client will send the whole job again, so none of it prints now. */
  async #giveUp(): Promise<boolean> {
    this.#awaited.clear();
    await this.close();
    return false;
  }

  async #keep(name: string, bytes: number, file: AsyncIterable<Uint8Array>): Promise<boolean> {
    if (this.#documents.size >= maxDocuments || this.#files.size >= maxFiles) return false;
    const digest = createHash("sha256");
    async function* hashed(): AsyncGenerator<Uint8Array> {
      for await (const chunk of file) {
        digest.update(chunk);
        yield chunk;
      }
    }
    const document = await this.#receiver.keep(hashed(), bytes);
    if (!document) return false;
    const hash = digest.digest("hex");
    // A name may come again only with the same content.
    const isConsistent = (this.#files.get(name) ?? hash) === hash;
    if (isConsistent) this.#files.set(name, hash);
    if (isConsistent && !this.#documents.has(hash)) this.#documents.set(hash, document);
    else await document.close();
    return isConsistent;
  }

  async #submitKept(): Promise<boolean> {
    const runs: { readonly hash: string; described: ControlFile }[] = [];
    for (const [name, described] of this.#awaited) {
      const hash = this.#files.get(name);
      if (hash === undefined) continue;
      const last = runs.at(-1);
      const copies = (last?.described.copies ?? 0) + described.copies;
      if (last?.hash === hash && copies <= mostCopies) last.described = { ...last.described, copies };
      else runs.push({ hash, described });
      this.#awaited.delete(name);
      this.#files.delete(name);
    }
    for (const { hash, described } of runs) {
      const document = this.#documents.get(hash);
      if (document) await this.#submit(described, document.read());
    }
    await this.#closeUnused();
    return this.#firstJob !== undefined;
  }

  async #submit(described: ControlFile, document: AsyncIterable<Uint8Array>): Promise<boolean> {
    const partOf = this.#firstJob;
    const job = await this.#receiver.submit(
      partOf === undefined ? described : { ...described, partOf },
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
