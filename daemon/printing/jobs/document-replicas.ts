// Replicates held documents to a second box, so that they can be printed if this box is lost. The second box
// encrypts its copy with its own key. Copies are made in the background, only at the boxes named in the
// settings, and are destroyed when their job ends. `test/models/hand-over.ts` models which box is allowed to
// print a document.
import type { Accounting } from "#accounting.ts";
import { fitsBox } from "#domain/boxes/box-names.ts";
import type { BoxId, JobId } from "#domain/ids.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import { firstPartOf } from "#domain/jobs/job-parts.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { BoxBasics } from "#runtime/box-basics.ts";
import { readBodyText } from "#runtime/network/whole-body.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import type { Spool } from "../spool/spool.ts";
import {
  type DocumentPeers,
  type DocumentsDeps,
  printedBytesOf,
  type RemoteDocuments,
} from "./remote-documents.ts";

export interface DocumentReplicasDeps extends Pick<BoxBasics, "box" | "clock" | "log"> {
  readonly peers: DocumentPeers;
  readonly documents: Pick<RemoteDocuments, "take" | "offered">;
  readonly spool: Pick<Spool, "has" | "usage">;
  readonly accounting: Pick<Accounting, "query" | "execute" | "follow">;
  readonly seen: DocumentsDeps["seen"];
  /** Names of the boxes to ask to keep copies, in order of preference. If empty, no copies are made. */
  readonly keepers: () => readonly string[];
  /**
   * Copies are accepted only while the spool stays below this size; the rest is reserved for this box's own
   * clients.
   */
  readonly maxBytes: number;
}

const peerPath = "keep";
const offerIntervalMs = 5_000;
const offerTimeoutMs = 4_000;
/** Maximum number of documents offered in one request; the rest follow later. */
const maxJobsPerOffer = 50;

/** Offers this box's held documents to other boxes, and stores copies of the documents that they offer. */
export class DocumentReplicas {
  readonly #deps: DocumentReplicasDeps;
  readonly #actor: Actor;
  readonly #fetching = new Set<JobId>();
  readonly #stop = new AbortController();
  readonly #offerTask: ScheduledTask;
  readonly #unfollow: () => void;
  #fetchChain: Promise<void> = Promise.resolve();

  constructor(deps: DocumentReplicasDeps) {
    this.#deps = deps;
    this.#actor = { kind: "box", name: deps.box };
    deps.peers.serve(peerPath, async ({ node, body }) => {
      const { jobs } = JSON.parse(await readBodyText(body)) as { jobs: readonly JobId[] };
      for (const id of jobs.slice(0, maxJobsPerOffer)) this.#enqueueFetch(id, node as BoxId);
      return {};
    });
    this.#offerTask = runEvery(offerIntervalMs, "second copies", () => this.#offer(), deps);
    this.#unfollow = deps.accounting.follow((fact) => {
      if (fact.kind === "job" && !fact.ended && this.#needsReplica(fact.job)) void this.#offerTask.runNow();
    });
  }

  /** Says whether a copy of this job is being fetched and is not recorded yet. */
  isTaking(id: JobId): boolean {
    return this.#fetching.has(id);
  }

  async close(): Promise<void> {
    this.#unfollow();
    this.#stop.abort();
    await this.#offerTask.stop();
    await this.#fetchChain;
  }

  #needsReplica(job: Job): boolean {
    const { box, accounting, spool } = this.#deps;
    if (job.spoolBox !== box || !isHeld(job) || !job.document?.facts || !spool.has(firstPartOf(job.id)))
      return false;
    if (job.copy !== undefined && accounting.query({ name: "box", id: job.copy })?.removed === undefined)
      return false;
    return accounting.query({ name: "queue", queue: job.queue })?.mode === "pull";
  }

  async #offer(): Promise<void> {
    const { accounting, documents, peers, seen, box, log } = this.#deps;
    const keepers = this.#deps.keepers();
    if (keepers.length === 0) return documents.offered.clear();
    const unreplicated = accounting
      .query({ name: "jobs", held: true })
      .filter((job) => this.#needsReplica(job));
    const jobs = unreplicated.slice(0, maxJobsPerOffer).map(({ id }) => id);
    for (const id of documents.offered.keys()) if (!jobs.includes(id)) documents.offered.delete(id);
    if (jobs.length === 0) return;
    const boxes = accounting.query({ name: "boxes" }).filter((peer) => !peer.removed && peer.id !== box);
    for (const { id: keeper } of keepers.flatMap((name) => boxes.filter((peer) => fitsBox(peer, name)))) {
      if (seen(keeper)?.silent) continue;
      for (const id of jobs) documents.offered.set(id, keeper);
      try {
        await peers.call(keeper, peerPath, { body: { jobs }, timeoutMs: offerTimeoutMs });
        return;
      } catch (error) {
        log.info("a box does not keep copies now", { box: keeper, error });
      }
    }
  }

  /** Copies one document at a time, to leave the network free for printing. */
  #enqueueFetch(id: JobId, from: BoxId): void {
    if (this.#fetching.has(id)) return;
    this.#fetching.add(id);
    this.#fetchChain = this.#fetchChain.then(async () => {
      try {
        if (!this.#stop.signal.aborted) await this.#fetchAndRecord(id, from);
      } catch (error) {
        this.#deps.log.info("a second copy is not kept", { job: id, from, error });
      } finally {
        this.#fetching.delete(id);
      }
    });
  }

  /**
   * Fetches a copy of another box's document, and records in the state that this box has it. A copy that
   * never gets recorded is destroyed by the retention sweep.
   */
  async #fetchAndRecord(id: JobId, from: BoxId): Promise<void> {
    const { accounting, documents, spool, maxBytes, log } = this.#deps;
    const job = accounting.query({ name: "job", id });
    if (job?.spoolBox !== from || !isHeld(job)) return;
    if (spool.usage().bytes + printedBytesOf(job) > maxBytes)
      return log.warn("no room for a second copy", { job: id, from });
    if (!spool.has(firstPartOf(id))) await documents.take(job, from, { copy: "1" }, this.#stop.signal);
    const result = await accounting.execute({ name: "keep-copy", job: id, by: this.#actor });
    if (isRefusal(result))
      log.info("a second copy is not needed any more", { job: id, refused: result.refused });
  }
}
