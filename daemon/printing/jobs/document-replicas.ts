// Keeps second copies of waiting documents, sealed under another box's own key, so that they can be printed when this box is lost. Copies
// are made in the background, only at the boxes that the settings name, and destroyed with their job. `test/models/hand-over.ts` explores
// who may print one.
import type { Accounting } from "../../accounting.ts";
import type { BoxId, JobId } from "../../domain/ids.ts";
import { isHeld, type Job } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import type { DocumentPeers, Documents, DocumentsDeps } from "./remote-documents.ts";
import type { Spool } from "../spool/spool.ts";

export interface CopiesDeps {
  readonly box: BoxId;
  readonly peers: DocumentPeers;
  readonly documents: Pick<Documents, "take" | "offered">;
  readonly spool: Pick<Spool, "has" | "usage">;
  readonly accounting: Pick<Accounting, "query" | "execute" | "follow">;
  readonly seen: DocumentsDeps["seen"];
  /** Names of the boxes that are asked, in this order. None: no copies. */
  readonly keepers: readonly string[];
  /** Limit of copies here: the rest is for clients of this box. */
  readonly mostBytes: number;
  readonly clock: Clock;
  readonly log: Log;
}

const path = "keep";
const askEveryMs = 5_000;
const answersWithinMs = 4_000;
/** Number of copies that are asked for at once; the others follow. */
const mostAtOnce = 50;

/** Offers this box's waiting documents to other boxes, and keeps the copies that they offer. */
export class DocumentReplicas {
  readonly #deps: CopiesDeps;
  readonly #by: Actor;
  readonly #taking = new Set<JobId>();
  readonly #stop = new AbortController();
  readonly #asking: ScheduledTask | undefined;
  readonly #unfollow: () => void = () => undefined;
  #turn: Promise<void> = Promise.resolve();

  constructor(deps: CopiesDeps) {
    this.#deps = deps;
    this.#by = { kind: "box", name: deps.box };
    deps.peers.serve(path, async ({ node, body }) => {
      const parts: Uint8Array[] = [];
      for await (const part of body) parts.push(part);
      const { jobs } = JSON.parse(Buffer.concat(parts).toString()) as { jobs: readonly JobId[] };
      for (const id of jobs.slice(0, mostAtOnce)) this.#take(id, node as BoxId);
      return {};
    });
    if (deps.keepers.length === 0) return;
    const asking = every(askEveryMs, "second copies", () => this.#offer(), deps);
    this.#asking = asking;
    this.#unfollow = deps.accounting.follow((fact) => {
      if (fact.kind === "job" && !fact.ended && this.#lacks(fact.job)) void asking.runNow();
    });
  }

  /** Says whether the copy is on its way, and not yet in the ledger. */
  isTaking(id: JobId): boolean {
    return this.#taking.has(id);
  }

  async close(): Promise<void> {
    this.#unfollow();
    this.#stop.abort();
    await this.#asking?.stop();
    await this.#turn;
  }

  #lacks(job: Job): boolean {
    const { box, accounting, spool } = this.#deps;
    if (job.spoolBox !== box || !isHeld(job) || !job.document?.facts || !spool.has(job.id)) return false;
    if (job.copy !== undefined && accounting.query({ name: "box", id: job.copy })?.removed === undefined)
      return false;
    return accounting.query({ name: "queue", queue: job.queue })?.mode === "pull";
  }

  async #offer(): Promise<void> {
    const { accounting, documents, peers, keepers, seen, box, log } = this.#deps;
    const lacking = accounting.query({ name: "jobs", held: true }).filter((job) => this.#lacks(job));
    const jobs = lacking.slice(0, mostAtOnce).map(({ id }) => id);
    for (const id of documents.offered.keys()) if (!jobs.includes(id)) documents.offered.delete(id);
    if (jobs.length === 0) return;
    const boxes = accounting.query({ name: "boxes" }).filter((one) => !one.removed && one.id !== box);
    for (const { id: keeper } of keepers.flatMap((name) => boxes.find((one) => one.name === name) ?? [])) {
      if (seen(keeper)?.silent) continue;
      for (const id of jobs) documents.offered.set(id, keeper);
      try {
        await peers.call(keeper, path, { body: { jobs }, timeoutMs: answersWithinMs });
        return;
      } catch (error) {
        log.info("a box does not keep copies now", { box: keeper, error });
      }
    }
  }

  /** Copies one document at a time: prints have the line to themselves. */
  #take(id: JobId, from: BoxId): void {
    if (this.#taking.has(id)) return;
    this.#taking.add(id);
    this.#turn = this.#turn.then(async () => {
      try {
        if (!this.#stop.signal.aborted) await this.#keep(id, from);
      } catch (error) {
        this.#deps.log.info("a second copy is not kept", { job: id, from, error });
      } finally {
        this.#taking.delete(id);
      }
    });
  }

  /** Receives a copy. Retention destroys one that the ledger never names. */
  async #keep(id: JobId, from: BoxId): Promise<void> {
    const { accounting, documents, spool, mostBytes, log } = this.#deps;
    const job = accounting.query({ name: "job", id });
    if (job?.spoolBox !== from || !isHeld(job)) return;
    if (spool.usage().bytes + (job.document?.bytes ?? 0) > mostBytes)
      return log.warn("no room for a second copy", { job: id, from });
    if (!spool.has(id)) await documents.take(job, from, { copy: "1" }, this.#stop.signal);
    const kept = await accounting.execute({ name: "keep-copy", job: id, by: this.#by });
    if (isRefusal(kept)) log.info("a second copy is not needed any more", { job: id, refused: kept.refused });
  }
}
