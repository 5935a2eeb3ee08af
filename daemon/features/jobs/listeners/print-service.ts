// The print service for IPP: over intake while a job arrives, over accounting once it is recorded.
import type { Accounting } from "../../../accounting.ts";
import type { DocumentFormat } from "../../../domain/document.ts";
import type { BoxId, JobId, QueueName } from "../../../domain/ids.ts";
import type { Job, Sender } from "../../../domain/job.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { isRefusal, type Refusal, type RefusalCode } from "../../../domain/refusal.ts";
import { isPresent, type User } from "../../../domain/user.ts";
import type { IppSubmission, JobView, PrintService } from "../../../ipp/server/print-service.ts";
import type { SignedInPeople } from "../../sign-in/index.ts";
import { separateDocuments } from "../../../printing/documents/banner-pages.ts";
import type { Arrivals } from "../../../printing/jobs/accepted-jobs.ts";
import type { Delivery } from "../../../printing/jobs/delivery.ts";
import type { Pools } from "../../../printing/jobs/pools.ts";
import type { PrinterMonitor } from "../../../printing/printers/printer-monitor.ts";
import type { DocumentStream } from "../../../printing/documents/document-stream.ts";
import type { RequestDocuments, Intake } from "../../../printing/jobs/intake.ts";
import type { Submission } from "../../../printing/jobs/submission.ts";
import type { Releases } from "../../../printing/jobs/release.ts";
import type { Stops } from "../../../printing/jobs/stops.ts";
import { createBoundedQueue } from "../../../runtime/bounded-queue.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import type { EndedJob } from "../../../state/job-index.ts";
import { createOperatorService, progressOf } from "./operator-service.ts";

export interface PrintServiceParts extends Pick<PrintService, "reads"> {
  readonly accounting: Accounting;
  readonly box: BoxId;
  readonly intake: Intake;
  readonly arrivals: Pick<Arrivals, "resumeUnheld">;
  readonly releases: Pick<Releases, "release" | "running">;
  readonly pools: Pick<Pools, "release">;
  readonly stops: Pick<Stops, "isPrinting" | "stop">;
  readonly monitor: Pick<PrinterMonitor, "condition" | "follow" | "probe">;
  readonly delivery: Pick<Delivery, "next">;
  readonly reprints: () => boolean;
  readonly printed: PrintService["printed"];
  readonly signIn: (login: string, password: string, address: string) => Promise<User | Refusal>;
  readonly tokenHash: (token: string) => string;
  readonly hashSecret: (text: string) => Promise<string>;
  readonly present: Pick<SignedInPeople, "at">;
  /** Documents are not looked into while one arrives; the answer ends that. */
  readonly giveWay: () => () => void;
  /** The terminals beside its printers say so. */
  readonly identify: PrintService["identify"];
  readonly clock: Clock;
  readonly log: Log;
}

/** Anybody may send jobs with PINs, and each hash takes a fifth of a second: at most one of the two that run at once, or a flood would keep people from signing in. */
const pinsAtOnce = { mostRunning: 1, mostWaiting: 32, patienceMs: 0 };

/** A printer may take minutes to stop: who cancels waits no longer than this. Once a byte has left, the box never sends it again by itself. */
const stopPatienceMs = 1_000;

const canceledBySender = "canceled by its sender";

export function createPrintService(parts: PrintServiceParts): PrintService {
  const { accounting, box, intake, arrivals, releases, stops, monitor, clock, log } = parts;
  const { signIn, tokenHash, giveWay, identify } = parts;
  const live = (id: JobId): Job | undefined => accounting.query({ name: "job", id }) ?? intake.fresh(id);

  /** View of a job. One that waits for a busy printer is `pending` in IPP, not `processing`. */
  const viewOf = (job: Job): JobView => {
    const running = job.state === "processing" ? releases.running(job.id) : undefined;
    const isWaiting = running !== undefined && progressOf(running).state === "waiting";
    return isWaiting
      ? { job, state: "pending", reasons: ["none"] }
      : { job, state: job.state, reasons: job.reasons };
  };

  const change: PrintService["change"] = async (id, what, by) => {
    await intake.whenRecorded(id);
    const changed = await accounting.execute({ name: "change-job", job: id, ...what, by });
    // A queue that prints without a card goes on where its client had stopped it.
    if (!isRefusal(changed) && !changed.heldByClient) arrivals.resumeUnheld(changed);
    return changed;
  };

  /** A client may cancel or hold in the breath after its job was taken, before the record is committed. */
  const cancel = async (id: JobId, by: Actor): Promise<{ done: true } | Refusal> => {
    await intake.whenRecorded(id);
    if (!accounting.query({ name: "job", id })) {
      const abandoned = await intake.abandon(id);
      return isRefusal(abandoned) ? abandoned : { done: true };
    }
    const running = releases.running(id);
    if (running) {
      running.stop();
      // One that waits for its printer is over at once: "canceled" is then on disk before it is answered, and no power cut undoes it.
      await Promise.race([endIfHeldAgain(running.done, id, by), clock.sleep(stopPatienceMs)]);
      return { done: true };
    }
    if (!stops.isPrinting(id)) return giveUp(id, by);
    // The job prints at another box, or is where a crash left it.
    const stopped = await stops.stop({ job: id, by, delete: canceledBySender });
    return isRefusal(stopped) ? stopped : { done: true };
  };

  /** The client knows of one job, so its further documents end with it: the last first, or it would print in place of those before it. */
  const cancelWhole = async (id: JobId, by: Actor): Promise<{ done: true } | Refusal> => {
    for (const further of intake.furtherDocuments(id).toReversed())
      if (live(further)) await cancel(further, by);
    return cancel(id, by);
  };

  const giveUp = (id: JobId, by: Actor): Promise<{ done: true } | Refusal> =>
    accounting.execute({ name: "cancel-job", job: id, reason: canceledBySender, by });

  /** A release of which nothing came out leaves the job held; its sender wanted it gone. */
  const endIfHeldAgain = async (
    done: Promise<{ heldAgain: boolean }>,
    id: JobId,
    by: Actor,
  ): Promise<void> => {
    try {
      if ((await done).heldAgain) await giveUp(id, by);
    } catch (error) {
      log.warn("a job that was to be canceled is held", { job: id, error });
    }
  };

  const endedJobs = (): readonly EndedJob[] => accounting.query({ name: "ended-jobs" });
  /** Times up to which purged queues forget their ended jobs. A restart forgets those anyway. */
  const forgotten = new Map<QueueName, number>();

  const tell = tellingRefusals(accounting, log);
  const toldTo = async (
    whose: Pick<Job, "sender" | "title"> | undefined,
    take: () => Promise<Job | Refusal>,
  ): Promise<Job | Refusal> => {
    const outcome = await take();
    if (whose) tell(whose, outcome);
    return outcome;
  };

  const pins = createBoundedQueue({ name: "PINs of jobs", clock, ...pinsAtOnce });
  /** Submission with a slow hash in place of the PIN, before it reaches the spool. */
  const sealed = async ({ password, source = "ipp", ...rest }: IppSubmission): Promise<Submission> => {
    const submission = { ...rest, source };
    return password === undefined
      ? submission
      : { ...submission, pin: await pins.run(() => parts.hashSecret(password)) };
  };

  const separated = separating(accounting);
  const present = (user: User | undefined): User | undefined =>
    user && isPresent(user, clock.now()) ? user : undefined;

  return {
    reads: parts.reads,
    query: (query) => accounting.query(query),
    execute: (command) => accounting.execute(command),
    submit: (submission, format, document) =>
      toldTo(submission, () =>
        withPriority(giveWay, async () =>
          intake.submit(
            await sealed(submission),
            format as DocumentFormat,
            separated(submission.queue.name, format, document),
          ),
        ),
      ),
    open: (submission) => toldTo(submission, async () => intake.open(await sealed(submission))),
    receive: (id, format, document, last) =>
      toldTo(intake.fresh(id), () =>
        withPriority(giveWay, () =>
          intake.receive(
            id,
            format as DocumentFormat,
            separated(intake.fresh(id)?.queue, format, document),
            last,
          ),
        ),
      ),
    closeJob: (id) => toldTo(intake.fresh(id), () => intake.closeJob(id)),
    notifyRefusal: tell,
    find: (number) => {
      const job = accounting.query({ name: "job-by-number", number }) ?? intake.fresh(number);
      if (job) return viewOf(job);
      const ended = accounting.query({ name: "ended-job", number });
      return ended && endedView(ended);
    },
    list: ({ ended }) =>
      ended
        ? endedJobs()
            .filter(({ job, endedAt }) => endedAt > (forgotten.get(job.queue) ?? 0))
            .map(endedView)
        : [
            ...accounting.query({ name: "jobs" }),
            ...intake.freshJobs().filter((job) => !accounting.query({ name: "job", id: job.id })),
          ].map(viewOf),
    cancel: async (id, by) => (live(id) ? cancelWhole(id, by) : { refused: "job-not-found" }),
    change,
    identify,
    get reprints() {
      return parts.reprints();
    },
    printed: parts.printed,
    operators: createOperatorService({
      ...parts,
      forget: ({ name }) => void forgotten.set(name, endedJobs()[0]?.endedAt ?? 0),
    }),
    follow: (tell) => {
      const ends = [
        // Numbers are each box's own.
        accounting.follow((fact) => {
          if (fact.kind === "job" && fact.job.spoolBox === box)
            tell({ kind: "job", number: fact.job.number });
          else if (fact.kind === "config") tell({ kind: "queues" });
        }),
        monitor.follow(() => tell({ kind: "printers" })),
      ];
      return () => ends.forEach((end) => void end());
    },
    conditions: ({ printers }) => printers.map((printer) => monitor.condition(printer)),
    signIn,
    userOfToken: (token) => present(accounting.query({ name: "user-by-token", hash: tokenHash(token) })),
    present: (address) => {
      const seen = parts.present.at(address);
      // A browser that was signed out elsewhere counts no more.
      const session = seen && accounting.query({ name: "session", id: seen.session });
      return present(session && accounting.query({ name: "user", id: session.user }));
    },
  };
}

/** Separates the documents of a request, except on a raw queue, which changes no byte. */
const separating =
  (accounting: Pick<Accounting, "query">) =>
  (queue: QueueName | undefined, format: string, stream: DocumentStream): RequestDocuments =>
  async () =>
    queue !== undefined && accounting.query({ name: "queue", queue })?.raw
      ? { first: stream }
      : separateDocuments(stream, format as DocumentFormat);

const endedView = ({ job, state, endedAt, impressions }: EndedJob): JobView => ({
  job,
  state,
  endedAt,
  impressions,
  reasons: endedReasons[state] ?? [],
});

/** RFC 8011 §5.3.8. */
const endedReasons: Partial<Record<Job["state"], readonly string[]>> = {
  completed: ["job-completed-successfully"],
  aborted: ["aborted-by-system"],
  canceled: ["job-canceled-by-user"],
};

/** About requests in a wrong order, not about the document. */
const clientsOwn: ReadonlySet<RefusalCode> = new Set(["job-not-found", "job-not-possible"]);

type TellRefusal = (to: { readonly sender: Sender; readonly title: string }, outcome: Job | Refusal) => void;

/** Wraps a service with notifications that never delay the client: a box whose store does not answer refuses all the same. */
const tellingRefusals =
  (accounting: Pick<Accounting, "execute">, log: Pick<Log, "warn">): TellRefusal =>
  ({ sender: { user, named, strength }, title }, outcome) => {
    if (user === undefined || !isRefusal(outcome) || clientsOwn.has(outcome.refused)) return;
    accounting
      .execute({
        name: "tell-refusal",
        user,
        title,
        refusal: outcome,
        strength,
        by: { kind: "user", name: named },
      })
      .catch((error: unknown) => log.warn("a refusal was not told", { error, refused: outcome.refused }));
  };

/** Runs `take` while the inspection of other documents is paused. */
async function withPriority<T>(giveWay: PrintServiceParts["giveWay"], take: () => Promise<T>): Promise<T> {
  const resume = giveWay();
  try {
    return await take();
  } finally {
    resume();
  }
}
