// Checks the secrets that a job needs before it is printed: the password of its document, or the PIN it was sent with. Wrong tries are
// counted and outlast a restart.
//
// A document's password is typed once: the open copy is inspected, priced and printed like any other document, the locked one is destroyed,
// and the password is not kept. A PIN opens its job until its user signs out, and for some minutes at most.
import { createHash } from "node:crypto";
import type { Accounting } from "../../accounting.ts";
import type { BoxId, JobId } from "../../domain/ids.ts";
import { alongWith, isHeld, type Job, type Lock, lockOf } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { triesPerAccount } from "../../domain/user.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import type { SignInAttempts } from "../../sign-in-attempts.ts";
import type { Clock } from "../../runtime/clock.ts";
import { piecesOf } from "../documents/convert/printable.ts";
import { type DocumentPeers, textOf } from "./remote-documents.ts";
import type { Inspection } from "../documents/inspect/inspection.ts";
import type { Intake } from "./intake.ts";
import type { Spool } from "../spool/spool.ts";

export interface LocksParts {
  readonly accounting: Pick<Accounting, "execute" | "query">;
  readonly spool: Pick<Spool, "read">;
  readonly intake: Pick<Intake, "submit" | "whenRecorded">;
  readonly inspection: Pick<Inspection, "unlock">;
  readonly verify: Secrets["verifySecret"];
  readonly tries: Pick<SignInAttempts, "attempt">;
  /** Absent: this box works alone. */
  readonly peers?: DocumentPeers;
  readonly clock: Pick<Clock, "timeout" | "monotonic">;
  readonly box: BoxId;
}

type UnlockDone = { readonly done: true };
const done: UnlockDone = { done: true };

interface UnlockRequest {
  readonly job: JobId;
  readonly secret: string;
  readonly by: Actor;
}

const path = "unlock";
/** Time limit, as for the inspection of a document. */
const withinMs = 60_000;
/** Time for which a typed PIN counts: enough to look at the price and to wait for paper. Browsers stay signed in for weeks. */
const openMs = 5 * 60_000;

/** Says whether the visit continues in which the secret was typed. */
export type VisitLasts = () => boolean;

/** Unlocks jobs by password or PIN, here or at the box that has the document. */
export class Locks {
  readonly #parts: LocksParts;
  readonly #busy = new Set<JobId>();
  /** Jobs whose PIN was typed here, and whether that still counts. */
  readonly #open = new Map<JobId, VisitLasts>();

  constructor(parts: LocksParts) {
    this.#parts = parts;
    parts.peers?.serve(path, async ({ body }) => {
      const { job, secret, by } = JSON.parse(await textOf(body)) as UnlockRequest;
      return { body: await this.#unlockDocument(job, secret, by) };
    });
  }

  /** Secret that is still needed here. */
  of(job: Job): Lock | undefined {
    const lock = lockOf(job);
    return lock === "pin" && this.#open.get(job.id)?.() ? undefined : lock;
  }

  async unlock(id: JobId, secret: string, by: Actor, lasts: VisitLasts): Promise<UnlockDone | Refusal> {
    const { accounting, box, peers, clock } = this.#parts;
    const job = accounting.query({ name: "job", id });
    const lock = job && isHeld(job) ? this.of(job) : undefined;
    if (!job || lock === undefined) return refuse("job-not-possible");
    if (lock === "pin") return this.#typed(job, secret, lasts);
    if (job.spoolBox === box || !peers) return this.#unlockDocument(id, secret, by);
    // Between two boxes that know each other, and no further.
    const asked: UnlockRequest = { job: id, secret, by };
    const answer = await peers
      .call(job.spoolBox, path, { body: asked, timeoutMs: withinMs, signal: clock.timeout(withinMs) })
      .catch(() => undefined);
    return answer ? (JSON.parse(await textOf(answer.body)) as UnlockDone | Refusal) : refuse("job-not-here");
  }

  async #typed(job: Job, secret: string, lasts: VisitLasts): Promise<UnlockDone | Refusal> {
    const { verify, clock } = this.#parts;
    const hash = createHash("sha256").update(secret).digest("hex"); // as ipp/server/password.ts has it
    const right = await this.#tried(job, async () => ((await verify(hash, job.pin)) ? done : undefined));
    if (isRefusal(right)) return right;
    for (const [id, counts] of this.#open) if (!counts()) this.#open.delete(id);
    const until = clock.monotonic() + openMs;
    this.#open.set(job.id, () => clock.monotonic() < until && lasts());
    return done;
  }

  /** `check` answers undefined to what is wrong. Counted for the owner: people give all their jobs one PIN, and each job would be five more guesses. */
  async #tried<T>(job: Job, check: () => Promise<T | undefined>): Promise<T | Refusal> {
    const found = await this.#parts.tries.attempt(
      [{ subject: `jobs.${job.sender.user ?? job.id}`, limit: triesPerAccount }],
      check,
    );
    if (!isRefusal(found) || found.refused !== "sign-in-failed") return found;
    return refuse(lockOf(job) === "pin" ? "pin-wrong" : "password-wrong");
  }

  /** Opens a locked document at the box that has it. */
  async #unlockDocument(id: JobId, secret: string, by: Actor): Promise<UnlockDone | Refusal> {
    const job = this.#parts.accounting.query({ name: "job", id });
    if (!job || !isHeld(job) || lockOf(job) !== "document" || this.#busy.has(id))
      return refuse("job-not-possible");
    this.#busy.add(id);
    try {
      return await this.#takeOpen(job, secret, by);
    } finally {
      this.#busy.delete(id);
    }
  }

  async #takeOpen(job: Job, secret: string, by: Actor): Promise<UnlockDone | Refusal> {
    const { accounting, spool, intake, inspection } = this.#parts;
    const opened = await this.#tried(job, async () => {
      const found = await inspection.unlock(() => spool.read(job.id), job.document?.bytes ?? 0, secret);
      return isRefusal(found) && found.refused === "document-password-error" ? undefined : found;
    });
    if (isRefusal(opened)) return opened;
    const cancel = (id: JobId) =>
      accounting.execute({ name: "cancel-job", job: id, reason: "opened with its password", by });
    try {
      // The job may have been deleted since, or given to another user.
      const now = accounting.query({ name: "job", id: job.id });
      const queue = now && accounting.query({ name: "queue", queue: now.queue });
      if (!queue || !isHeld(now)) return refuse("job-not-possible");
      const { sender, title, ticket } = now;
      const submission = { queue, sender, title, ticket, heldByClient: false, ...alongWith(now) };
      const copy = await intake.submit(submission, "application/pdf", piecesOf(opened.pdf));
      if (isRefusal(copy)) return copy;
      await intake.whenRecorded(copy.id);
      const gone = await cancel(job.id);
      if (!isRefusal(gone)) return done;
      await cancel(copy.id);
      return gone;
    } finally {
      opened.pdf.close();
    }
  }
}
