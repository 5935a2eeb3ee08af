// Operations of administrators on a queue and all its jobs (RFC 8011 §4.2.7–9, RFC 3380, RFC 3998). A queue that is paused or closed stays
// so after a restart, at every box.
import type { Actor } from "../../../domain/ledger.ts";
import type { Queue } from "../../../domain/printing.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { type Answer, ok, refused, say, shorten, unsupported } from "../answer.ts";
import { group, numberOf, outOfBand, textOf } from "../../../ipp-protocol/build.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import type { JobView, QueueChange } from "../print-service.ts";
import { tags } from "../../../ipp-protocol/message.ts";
import { type Call, clean, type IppContext } from "../ipp-context.ts";
import { settable, settableOfPrinter } from "../settable-attributes.ts";
import { addressed, isAddressed, tellJob } from "./target-job.ts";
import { cancelJobs } from "./changes.ts";

type Act = (call: Call, context: IppContext) => Answer | Promise<Answer>;
type AtQueue = (queue: Queue, call: Call, context: IppContext) => Answer | Promise<Answer>;

const operatorOf = ({ proven }: Call): Actor => ({ kind: "operator", name: proven?.login ?? "" });

const atQueue =
  (act: AtQueue): Act =>
  (call, context) =>
    call.queue === undefined
      ? say(statuses.badRequest, "There is no printer-uri.")
      : act(call.queue, call, context);

const changing = (change: (now: number) => QueueChange): Act =>
  atQueue(async (queue, call, context) => {
    const changed = await context.service.operators.change(
      queue,
      change(context.clock.now()),
      operatorOf(call),
    );
    return isRefusal(changed) ? refused(changed, call.language, context.currency) : ok();
  });

/** A job that is at its printer is never stopped by it. */
export const pausePrinter = changing(() => ({ pausedSince: 0 }));
export const resumePrinter = changing(() => ({ pausedSince: false }));
export const holdNewJobs = changing((now) => ({ pausedSince: now }));
export const enablePrinter = changing(() => ({ closed: false }));
export const disablePrinter = changing(() => ({ closed: true }));
export const shutdownPrinter = changing(() => ({ closed: true, pausedSince: 0 }));
export const startupPrinter = changing(() => ({ closed: false, pausedSince: false }));

/** Asks the queue's printers for their capabilities again, as if it had been switched off and on. */
export const restartPrinter: Act = async (call, context) => {
  if (call.queue) context.service.operators.refreshCapabilities(call.queue);
  return startupPrinter(call, context);
};

/** Cancels all jobs of a queue, and forgets those that have ended. The ledger keeps them. */
export const purgeJobs: Act = async (call, context) => {
  const answer = await cancelJobs(call, context);
  if (call.queue) context.service.operators.forget(call.queue);
  return answer;
};

const mostBytes = 127;

export const setPrinterAttributes = atQueue(async (queue, call, context) => {
  const wanted = call.message.groups.find(({ tag }) => tag === tags.printer)?.attributes ?? [];
  const fixed = wanted.filter(({ name }) => !settableOfPrinter.includes(name));
  if (fixed.length > 0) {
    const named = fixed.map(({ name }) => outOfBand(name, tags.notSettable));
    return unsupported(statuses.attributesNotSettable, named, "The rest of a queue is set in the console.");
  }
  if (wanted.length === 0) return say(statuses.badRequest, "There are no printer attributes.");
  const change = Object.fromEntries(
    wanted.map(({ name }) => [settable[name], shorten(clean(textOf(wanted, name) ?? ""), mostBytes)]),
  );
  return changing(() => change)({ ...call, queue }, context);
});

/** RFC 3380 §4.3: what may be set is an administrator's own text. */
export const getPrinterSupportedValues = atQueue(() =>
  ok(
    group(
      tags.printer,
      settableOfPrinter.map((name) => outOfBand(name, tags.adminDefine)),
    ),
  ),
);

const jobsAt = (queue: Queue, { service }: IppContext, state: JobView["state"]): readonly JobView[] =>
  service.list({ ended: false }).filter((view) => view.job.queue === queue.name && view.state === state);

const idle = say(statuses.notPossible, "No job of this queue is being printed.");

export const cancelCurrentJob = atQueue(async (queue, call, context) => {
  const [current] = jobsAt(queue, context, "processing");
  if (!current) return idle;
  const done = await context.service.cancel(current.job.id, operatorOf(call));
  return isRefusal(done) ? refused(done, call.language, context.currency) : ok();
});

export const suspendCurrentJob = atQueue(async (queue, call, context) => {
  const [current] = jobsAt(queue, context, "processing");
  return current
    ? tellJob(call, context, await context.service.operators.suspend(current.job.id, operatorOf(call)))
    : idle;
});

export const resumeJob: Act = async (call, context) => {
  const found = addressed(call, context);
  if (!isAddressed(found)) return found;
  if (!found.view.job.heldByClient) return say(statuses.notPossible, "The job is not suspended.");
  return tellJob(call, context, await context.service.operators.resume(found.view.job.id, operatorOf(call)));
};

/** Promote-Job, or Schedule-Job-After with its `predecessor-job-id`. */
export const promoteJob: Act = (call, context) => {
  const found = addressed(call, context);
  if (!isAddressed(found)) return found;
  const number = numberOf(call.operation, "predecessor-job-id");
  const before = number === undefined ? undefined : context.service.find(number);
  if (number !== undefined && before === undefined)
    return say(statuses.notFound, "There is no such job to come after.");
  return context.service.operators.next(found.view.job.id, before?.job.id)
    ? ok()
    : say(statuses.notPossible, "The job does not wait for a busy printer, or not for the same one.");
};
