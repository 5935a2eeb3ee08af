// Makes subscriptions and answers their notifications (RFC 3995 §11, RFC 3996). Subscriptions and jobs of others stay hidden.
import { defined } from "../../../domain/defined.ts";
import { isEnded } from "../../../domain/job.ts";
import type { Queue } from "../../../domain/printing.ts";
import { type Answer, ok, say } from "../answer.ts";
import {
  attribute,
  enumeration,
  group,
  groupsOf,
  integer,
  keyword,
  numberOf,
  numbersOf,
  setOf,
  uri,
} from "../../../ipp-protocol/build.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import { baseOf } from "../job-attributes.ts";
import { type Group, tags } from "../../../ipp-protocol/message.ts";
import { noticeGroup } from "../notify/notification.ts";
import type { Subscription } from "../notify/subscriptions.ts";
import { readWish } from "../notify/subscription-attributes.ts";
import type { Call, IppContext } from "../ipp-context.ts";
import { selectAttributes, type AttributeDeclaration } from "../requested-attributes.ts";
import { callerOf } from "../sender.ts";
import { queuePath } from "../target.ts";
import { isAddressed, owned } from "./target-job.ts";

const nowhere = say(statuses.badRequest, "There is no printer-uri.");
const unknown = say(statuses.notFound, "There is no such subscription, or it has run out.");

/** Create-Printer-Subscriptions: subscribes the caller to the events of a queue. */
export function createPrinterSubscriptions(call: Call, context: IppContext): Answer {
  return call.queue === undefined ? nowhere : answerFor(subscribe(call, context, call.queue), call);
}

/** Create-Job-Subscriptions: subscribes the caller to the events of a job that it may change. */
export function createJobSubscriptions(call: Call, context: IppContext): Answer {
  const job = numberOf(call.operation, "notify-job-id") ?? call.jobNumber;
  const found = owned({ ...call, jobNumber: job }, context);
  if (!isAddressed(found)) return found;
  if (found.queue === undefined) return say(statuses.notFound, "The job's queue is gone.");
  return answerFor(subscribe(call, context, found.queue, found.view.job.number), call);
}

function answerFor(made: readonly Group[], call: Call): Answer {
  if (made.length === 0) return say(statuses.badRequest, "There are no subscription attributes.");
  const refused = made.filter(({ attributes }) =>
    attributes.some(({ name }) => name === "notify-status-code"),
  ).length;
  if (refused === 0) return ok(...made);
  const status =
    refused === groupsOf(call.message, tags.subscription).length
      ? statuses.ignoredAllSubscriptions
      : statuses.okIgnoredSubscriptions;
  return { status, groups: made };
}

/**
 * Makes the subscriptions of a request, and answers a group for each: its number, or why it is none.
 * A job may bring its subscriptions along.
 */
export function subscribe(
  call: Call,
  { queueEvents, subscriptions }: IppContext,
  queue: Queue,
  job?: number,
): readonly Group[] {
  const { userAgent } = call.connection;
  const about = { queue: queue.name, ...defined({ job, userAgent }) };
  const made = groupsOf(call.message, tags.subscription).map((each) => {
    const wish = readWish(each, about, call.language);
    const subscription =
      typeof wish === "number"
        ? wish
        : (subscriptions.add(callerOf(call), wish) ?? statuses.tooManySubscriptions);
    if (typeof subscription === "number")
      return group(tags.subscription, [enumeration("notify-status-code", subscription)]);
    const lease = job === undefined ? integer("notify-lease-duration", subscription.granted) : undefined;
    return group(tags.subscription, [integer("notify-subscription-id", subscription.id), lease]);
  });
  queueEvents.listen(subscriptions.any);
  if (made.length > 0) queueEvents.checkNow(queue, job);
  return made;
}

interface SubscriptionSubject {
  readonly subscription: Subscription;
  readonly base: string;
  /** Seconds since 1970, and monotonic ms. */
  readonly now: number;
  readonly monotonic: number;
}

type Line = AttributeDeclaration<SubscriptionSubject, "subscription-template" | "subscription-description">;
const wished = (name: string, tell: Line["tell"]): Line => ({ name, kind: "subscription-template", tell });
const described = (name: string, tell: Line["tell"]): Line => ({
  name,
  kind: "subscription-description",
  tell,
});

const lines: readonly Line[] = [
  described("notify-subscription-id", ({ subscription }) =>
    integer("notify-subscription-id", subscription.id),
  ),
  described("notify-printer-uri", ({ subscription, base }) =>
    uri("notify-printer-uri", base + queuePath(subscription.queue)),
  ),
  described("notify-job-id", ({ subscription: { job } }) =>
    job === undefined ? undefined : integer("notify-job-id", job),
  ),
  described("notify-sequence-number", ({ subscription }) =>
    integer("notify-sequence-number", subscription.sequence),
  ),
  described("notify-subscriber-user-name", ({ subscription }) =>
    attribute("notify-subscriber-user-name", tags.name, subscription.by.named || "anonymous"),
  ),
  described("notify-lease-expiration-time", ({ subscription: { job, endsAt }, now, monotonic }) =>
    job === undefined
      ? integer("notify-lease-expiration-time", now + Math.round((endsAt - monotonic) / 1000))
      : undefined,
  ),
  described("notify-printer-up-time", ({ now }) => integer("notify-printer-up-time", now)),
  wished("notify-pull-method", () => keyword("notify-pull-method", "ippget")),
  wished("notify-events", ({ subscription }) => setOf("notify-events", tags.keyword, subscription.events)),
  wished("notify-lease-duration", ({ subscription: { job, granted } }) =>
    job === undefined ? integer("notify-lease-duration", granted) : undefined,
  ),
  wished("notify-charset", () => attribute("notify-charset", tags.charset, "utf-8")),
  wished("notify-natural-language", ({ subscription }) =>
    attribute("notify-natural-language", tags.naturalLanguage, subscription.language),
  ),
  wished(
    "notify-user-data",
    ({ subscription: { userData } }) => userData && attribute("notify-user-data", tags.octetString, userData),
  ),
];

function tellOf(
  call: Call,
  { clock }: IppContext,
  subscription: Subscription,
  absent: readonly string[],
): Group {
  const subject = {
    subscription,
    base: baseOf(call),
    now: Math.floor(clock.now() / 1000),
    monotonic: clock.monotonic(),
  };
  return group(tags.subscription, selectAttributes(call.operation, absent, lines, subject));
}

/** Get-Subscriptions: lists the caller's subscriptions at a queue, or for one job. */
export function getSubscriptions(call: Call, context: IppContext): Answer {
  if (call.queue === undefined) return nowhere;
  const all = context.subscriptions.list(
    callerOf(call),
    call.queue.name,
    numberOf(call.operation, "notify-job-id"),
  );
  const limit = numberOf(call.operation, "limit") ?? all.length;
  return ok(
    ...all
      .slice(0, Math.max(0, limit))
      .map((each) => tellOf(call, context, each, ["notify-subscription-id"])),
  );
}

/** The one that is named, if it is the caller's. */
function named(call: Call, context: IppContext): Subscription | undefined {
  return context.subscriptions.find(callerOf(call), numberOf(call.operation, "notify-subscription-id") ?? 0);
}

/** Get-Subscription-Attributes: describes one of the caller's subscriptions. */
export function getSubscriptionAttributes(call: Call, context: IppContext): Answer {
  const subscription = named(call, context);
  return subscription === undefined ? unknown : ok(tellOf(call, context, subscription, ["all"]));
}

/** Renew-Subscription: gives a queue's subscription a new lease; a job's lives as long as the job. */
export function renewSubscription(call: Call, context: IppContext): Answer {
  const subscription = named(call, context);
  if (subscription === undefined) return unknown;
  if (subscription.job !== undefined)
    return say(statuses.notPossible, "A job's subscription lives as long as the job.");
  const [asked] = groupsOf(call.message, tags.subscription);
  const lease = numberOf(asked, "notify-lease-duration") ?? numberOf(call.operation, "notify-lease-duration");
  if (lease !== undefined && lease < 0)
    return say(statuses.badRequest, "The notify-lease-duration is less than 0.");
  return ok(
    group(tags.subscription, [
      integer("notify-lease-duration", context.subscriptions.renew(subscription, lease)),
    ]),
  );
}

/** Cancel-Subscription: ends one of the caller's subscriptions. */
export function cancelSubscription(call: Call, context: IppContext): Answer {
  const subscription = named(call, context);
  if (subscription === undefined) return unknown;
  context.subscriptions.cancel(subscription);
  context.queueEvents.listen(context.subscriptions.any);
  return ok();
}

/** Seconds until a client should ask again. */
const askAgain = 10;

/** Says whether a subscription is over: its job has ended, perhaps long ago. */
const isOver = ({ job }: Subscription, { service }: IppContext): boolean =>
  job !== undefined && isEnded(service.find(job)?.state ?? "completed");

/** Answers at once, also to `notify-wait`: a client that waits would keep a connection that other jobs need. */
export function getNotifications(call: Call, context: IppContext): Answer {
  const ids = numbersOf(call.operation, "notify-subscription-ids");
  if (ids.length === 0) return say(statuses.badRequest, "There are no notify-subscription-ids.");
  const from = numbersOf(call.operation, "notify-sequence-numbers");
  const found = ids.map((id, i) => ({
    subscription: context.subscriptions.find(callerOf(call), id),
    from: from[i] ?? 1,
  }));
  if (found.every(({ subscription }) => subscription === undefined)) return unknown;
  const heard = found.flatMap(({ subscription, from: first }) => {
    const queue = subscription && context.service.query({ name: "queue", queue: subscription.queue });
    if (!queue) return [];
    context.queueEvents.checkNow(queue, subscription.job);
    return subscription.notices
      .filter(({ sequence }) => sequence >= first)
      .map((notice) => noticeGroup(subscription, notice, baseOf(call), queue));
  });
  const complete = found.every(
    ({ subscription }) => subscription === undefined || isOver(subscription, context),
  );
  return {
    status: complete ? statuses.okEventsComplete : statuses.ok,
    operation: [
      integer("printer-up-time", Math.floor(context.clock.now() / 1000)),
      ...(complete ? [] : [integer("notify-get-interval", askAgain)]),
    ],
    groups: heard,
  };
}
