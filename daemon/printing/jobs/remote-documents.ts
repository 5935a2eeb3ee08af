// Fetches documents from other boxes: a job is released at the printer where its owner is, and its document comes from the box that took
// it, once that one has recorded the hand-over (`test/models/hand-over.ts`). Where it does not answer, a second copy is printed, if there
// is one. Nothing goes to a printer before the whole document is here and matches its hash.
import type { Accounting } from "../../accounting.ts";
import { defined } from "../../domain/defined.ts";
import type { BoxId, JobId, ReservationId } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import { isRefusal } from "../../domain/refusal.ts";
import { isJournalled, type Reservation } from "../../domain/reservation.ts";
import type { Clock } from "../../runtime/clock.ts";
import { Fault, isFault } from "../../runtime/faults.ts";
import type { Log } from "../../runtime/log.ts";
import type { AwayBox } from "../../words/away.ts";
import type { LeftoverState } from "./intake.ts";
import type { Spool } from "../spool/spool.ts";
import { errorMessage } from "../../domain/error-message.ts";

/** The part of the boxes' transport that this needs (cluster/peers.ts). A box that answers no is an error with a `code`. */
export interface DocumentPeers {
  serve(
    path: string,
    handler: (call: {
      readonly node: string;
      readonly query: URLSearchParams;
      readonly body: AsyncIterable<Uint8Array>;
      readonly signal: AbortSignal;
    }) => Promise<{
      readonly status?: number;
      readonly headers?: Record<string, string>;
      readonly body?: object | AsyncIterable<Uint8Array>;
    }>,
  ): void;
  call(
    node: string,
    path: string,
    asked: {
      readonly query?: Record<string, string>;
      readonly body?: object;
      readonly timeoutMs: number;
      readonly signal?: AbortSignal;
    },
  ): Promise<{ readonly body: AsyncIterable<Uint8Array> }>;
}

export interface DocumentsDeps {
  readonly box: BoxId;
  readonly peers: DocumentPeers;
  readonly spool: Pick<Spool, "read" | "header" | "has" | "create" | "destroy" | "handed">;
  readonly accounting: Pick<Accounting, "query">;
  /** Last answer of another box; undefined: not asked yet. */
  readonly seen: (box: BoxId) => SourceStatus | undefined;
  readonly clock: Clock;
  readonly log: Log;
}

export interface SourceStatus {
  readonly silent: boolean;
  /** Time of its last answer, ms since 1970. */
  readonly at?: number;
}

/** Purpose of a transfer: to print the document, or to keep a second copy. */
type Purpose = { readonly reservation: ReservationId } | { readonly copy: "1" };

const path = "document";
const fatePath = "fate";
/** A reservation that was just made elsewhere is in this box's copy of the ledger a moment later. */
const seenWithinMs = 2_000;
const lookEveryMs = 25;
/** People wait at the terminal: a box that does not begin to answer is taken for away. */
const beginsWithinMs = 4_000;
/** One that did not answer a moment ago is asked all the same: it may be back. */
const silentMs = 1_000;
/** A line that breaks amid a long document is picked up where it broke. */
const mostTries = 5;
const pauseMs = 500;
/** Others print, too. */
const mostAtOnce = 8;

/** Serves this box's documents to other boxes, and fetches theirs. */
export class Documents {
  readonly #deps: DocumentsDeps;
  #serving = 0;
  /** Boxes that were asked to keep a copy, by job. */
  readonly offered = new Map<JobId, BoxId>();
  /** Documents on their way here. */
  readonly #coming = new Map<JobId, Promise<void>>();

  constructor(deps: DocumentsDeps) {
    this.#deps = deps;
    deps.peers.serve(path, async ({ node, query, signal }) => {
      const asked = {
        job: query.get("job") as JobId,
        reservation: query.get("reservation") as ReservationId,
        from: Number(query.get("from") ?? 0),
      };
      return query.get("copy") === "1"
        ? this.#copy(node as BoxId, asked, signal)
        : this.#give(node as BoxId, asked, signal);
    });
  }

  /** Answers boxes whose ledger does not say what became of a job of theirs. */
  serveFates(fate: (id: JobId) => LeftoverState): void {
    this.#deps.peers.serve(fatePath, async ({ query }) => ({
      body: { fate: fate(query.get("job") as JobId) },
    }));
  }

  /** Fate of a job according to one of the voters; unsure: none answers. */
  async fateAt(voters: readonly string[], id: JobId): Promise<LeftoverState> {
    const { peers, clock } = this.#deps;
    for (const voter of voters) {
      try {
        const { body } = await peers.call(voter, fatePath, {
          query: { job: id },
          timeoutMs: beginsWithinMs,
          signal: clock.timeout(beginsWithinMs),
        });
        return (JSON.parse(await textOf(body)) as { fate: LeftoverState }).fate;
      } catch {
        // another one may know
      }
    }
    return "unsure";
  }

  /** Says whether the document belongs to another box, and is here only while it is printed. */
  isGuest(job: Pick<Job, "spoolBox">): boolean {
    return job.spoolBox !== this.#deps.box;
  }

  /** undefined: a box with its document answers, as far as is known. */
  away({ spoolBox, copy }: Pick<Job, "spoolBox" | "copy">): AwayBox | undefined {
    const { box, accounting, seen } = this.#deps;
    const isThere = (one: BoxId): boolean =>
      one === box ||
      (accounting.query({ name: "box", id: one })?.removed === undefined && seen(one)?.silent !== true);
    if (isThere(spoolBox) || (copy !== undefined && isThere(copy))) return undefined;
    const at = seen(spoolBox)?.at;
    return { box: accounting.query({ name: "box", id: spoolBox })?.name ?? "", ...defined({ seenAt: at }) };
  }

  /** The document is here, whole and the right one, when it resolves. Throws Fault document-elsewhere: nothing was sent, nothing will be. */
  async bring(job: Job, reservation: Reservation, signal: AbortSignal): Promise<void> {
    if (!this.isGuest(job)) return;
    const { spool, box, log } = this.#deps;
    await this.#coming.get(job.id)?.catch(() => undefined); // as a second copy
    const isKept = job.copy === box && spool.has(job.id);
    if (isKept && isJournalled(reservation)) return; // no box could be asked
    const purpose = { reservation: reservation.id };
    try {
      if (isKept) await this.#ask(job, purpose, signal);
      else await this.take(job, job.spoolBox, purpose, signal);
    } catch (error) {
      if (job.copy === undefined || signal.aborted || knowsBetter(error))
        throw isFault(error) ? error : elsewhere(errorMessage(error), error);
      log.warn("the box that took the document does not answer: its copy is printed", {
        job: job.id,
        box: job.spoolBox,
        copy: job.copy,
      });
      if (!isKept) await this.take(job, job.copy, purpose, signal);
    }
  }

  /** The spool box writes down who prints it, and gives nothing: it is here. */
  async #ask(job: Job, purpose: Purpose, signal: AbortSignal): Promise<void> {
    for await (const _ of this.#resumed(job, job.spoolBox, purpose, signal, job.document?.bytes));
  }

  /** Fetches a document from that box; it is durable, whole and the right one when this resolves. Throws Fault document-elsewhere. */
  async take(job: Job, from: BoxId, purpose: Purpose, signal: AbortSignal): Promise<void> {
    const coming = this.#take(job, from, purpose, signal);
    this.#coming.set(job.id, coming);
    await coming.finally(() => this.#coming.delete(job.id));
  }

  async #take(job: Job, from: BoxId, purpose: Purpose, signal: AbortSignal): Promise<void> {
    const { spool, log } = this.#deps;
    const { document } = job;
    if (!document) throw elsewhere("the document is not known yet");
    await spool.destroy(job.id); // of an attempt that came to nothing
    const file = await spool.create(job, document.bytes);
    if (isRefusal(file)) throw elsewhere(`there is no room for it here: ${file.refused}`);
    try {
      for await (const chunk of this.#resumed(job, from, purpose, signal)) {
        const refused = await file.write(chunk);
        if (refused) throw elsewhere(`there is no room for it here: ${refused.refused}`);
      }
      const whole = await file.finish({ format: document.format });
      if (isRefusal(whole)) throw elsewhere(whole.refused);
      if (whole.bytes !== document.bytes || whole.hash !== document.hash) {
        log.error("a box gave another document than the job's", { job: job.id, from });
        throw elsewhere("what came is not the document of this job");
      }
    } catch (error) {
      await file.abort().catch(() => undefined);
      await spool.destroy(job.id);
      throw isFault(error) ? error : elsewhere(errorMessage(error), error);
    }
  }

  /** Removes the document after its print, except a second copy, which goes with its job. */
  async leave(job: Pick<Job, "id" | "spoolBox" | "copy">): Promise<void> {
    if (this.isGuest(job) && job.copy !== this.#deps.box) await this.#deps.spool.destroy(job.id);
  }

  async *#resumed(
    job: Job,
    box: BoxId,
    purpose: Purpose,
    signal: AbortSignal,
    behind = 0,
  ): AsyncGenerator<Uint8Array> {
    const { peers, clock, log, seen } = this.#deps;
    const bytes = job.document?.bytes ?? 0;
    const timeoutMs = seen(box)?.silent ? silentMs : beginsWithinMs;
    let from = behind;
    for (let tries = 1; ; tries++) {
      try {
        const query = { job: job.id, ...purpose, from: String(from) };
        const { body } = await peers.call(box, path, { query, timeoutMs, signal });
        for await (const chunk of body) {
          from += chunk.length;
          if (from > bytes) return yield chunk; // too long: its hash will say so
          yield chunk;
        }
        return;
      } catch (error) {
        // A box that was never reached is told at once; one whose line broke amid the document is asked for the rest.
        if (signal.aborted || from === behind || tries >= mostTries) throw error;
        log.warn("a document is picked up where its line broke", { job: job.id, from, error });
        await clock.sleep(pauseMs);
      }
    }
  }

  /** Only to the box that the ledger says releases it now, and written down before the first byte. */
  async #give(
    node: BoxId,
    { job: id, reservation, from }: { job: JobId; reservation: ReservationId; from: number },
    signal: AbortSignal,
  ) {
    const { spool, accounting } = this.#deps;
    const job = await this.#reservedFor(node, id, reservation);
    if (!job) return problem(403, "not-reserved", "the ledger does not say that this box releases that job");
    if (!spool.has(id)) return problem(404, "no-document", "this box does not have that document");
    const before = spool.handed.of(id);
    const isOpen =
      before !== undefined &&
      before.reservation !== reservation &&
      accounting.query({ name: "resolution", id: before.reservation }) === undefined;
    if (isOpen)
      return problem(
        409,
        "handed-over",
        "that document was handed to another box, which has not told its end",
      );
    if (this.#serving >= mostAtOnce) return problem(429, "busy", "this box gives too many documents at once");
    if (before?.reservation !== reservation) await spool.handed.give(id, { to: node, reservation });
    return { headers: { "content-type": "application/octet-stream" }, body: this.#bytes(id, from, signal) };
  }

  /** Only to the box that was asked to keep a copy. This one may print it all the same, so nothing is written down. */
  async #copy(node: BoxId, { job: id, from }: { job: JobId; from: number }, signal: AbortSignal) {
    if (this.offered.get(id) !== node || !this.#deps.spool.has(id))
      return problem(403, "not-offered", "this box did not ask for a copy of that document to be kept");
    if (this.#serving >= mostAtOnce) return problem(429, "busy", "this box gives too many documents at once");
    return { headers: { "content-type": "application/octet-stream" }, body: this.#bytes(id, from, signal) };
  }

  async *#bytes(id: JobId, from: number, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    this.#serving++;
    try {
      let at = 0;
      for await (const chunk of this.#deps.spool.read(id)) {
        if (signal.aborted) return;
        const skipped = Math.min(chunk.length, Math.max(0, from - at));
        at += chunk.length;
        if (skipped < chunk.length) yield chunk.subarray(skipped);
      }
    } finally {
      this.#serving--;
    }
  }

  async #reservedFor(node: BoxId, id: JobId, reservation: ReservationId): Promise<Job | undefined> {
    const { accounting, clock } = this.#deps;
    const until = clock.monotonic() + seenWithinMs;
    for (;;) {
      const job = accounting.query({ name: "job", id });
      const made = accounting.query({ name: "reservation", id: reservation });
      if (job?.reservation === reservation && made?.settler === node && made.job === id) return job;
      if (clock.monotonic() > until) return undefined;
      await clock.sleep(lookEveryMs);
    }
  }
}

/** Reads a whole body as UTF-8, without a limit on its size. */
export async function textOf(body: AsyncIterable<Uint8Array>): Promise<string> {
  const parts: Uint8Array[] = [];
  for await (const part of body) parts.push(part);
  return Buffer.concat(parts).toString();
}

/** The box that took the job decides: the copy counts only where that one is silent, or has lost the document. */
const knowsBetter = (error: unknown): boolean => {
  const said = isFault(error)
    ? (error.cause as { readonly code?: unknown } | undefined)
    : (error as { readonly code?: unknown });
  return said === undefined || noes.some((no) => no === said.code);
};
const noes = ["not-reserved", "handed-over", "busy"] as const;

const problem = (status: number, code: string, sentence: string) => ({
  status,
  body: { code, problem: sentence },
});

const elsewhere = (why: string, cause?: unknown): Fault =>
  new Fault("document-elsewhere", why, { retry: "later", ...defined({ cause }) });
