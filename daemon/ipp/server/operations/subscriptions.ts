// The operations that manage subscriptions and return their notifications (RFC 3995 §11, RFC 3996). Other
// people's subscriptions and jobs stay hidden.
import { defined } from "#domain/defined.ts";
import { isEnded } from "#domain/jobs/job-phase.ts";
import type { Queue } from "#domain/printers/printing.ts";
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
} from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import { type Group, tags } from "#ipp-protocol/message.ts";
import { callerOf, mayAccessJob } from "../call-identity.ts";
import { baseUriOf } from "../job-attributes.ts";
import { chooseIppLanguage } from "../language.ts";
import { buildNotificationGroup } from "../notify/notification.ts";
import { parseSubscriptionRequest } from "../notify/subscription-attributes.ts";
import type { Subscription } from "../notify/subscriptions.ts";
import type { Call, IppContext } from "../request-validation.ts";
import { type AttributeDeclaration, selectAttributes } from "../requested-attributes.ts";
import { type IppResponse, noQueueResponse, okResponse, statusResponse, translated } from "../responses.ts";
import { queuePath } from "../target.ts";
import { findOwnedJob, isAddressedJob } from "./target-job.ts";

const notFoundResponse = statusResponse(
  statuses.notFound,
  "There is no such subscription, or it has run out.",
);

/** Create-Printer-Subscriptions: subscribes the caller to the events of a queue. */
export function createPrinterSubscriptions(call: Call, context: IppContext): IppResponse {
  return call.queue === undefined
    ? noQueueResponse
    : buildSubscribeResponse(createSubscriptions(call, context, call.queue), call);
}

/** Create-Job-Subscriptions: subscribes the caller to the events of a job that it may change. */
export function createJobSubscriptions(call: Call, context: IppContext): IppResponse {
  const job = numberOf(call.operation, "notify-job-id") ?? call.jobNumber;
  const found = findOwnedJob({ ...call, jobNumber: job }, context);
  if (!isAddressedJob(found)) return found;
  if (found.queue === undefined) return statusResponse(statuses.notFound, translated("ipp.queue.unknown"));
  return buildSubscribeResponse(createSubscriptions(call, context, found.queue, found.view.job.number), call);
}

function buildSubscribeResponse(groups: readonly Group[], call: Call): IppResponse {
  if (groups.length === 0)
    return statusResponse(statuses.badRequest, "There are no subscription attributes.");
  const refusedCount = groups.filter(({ attributes }) =>
    attributes.some(({ name }) => name === "notify-status-code"),
  ).length;
  if (refusedCount === 0) return okResponse(...groups);
  const status =
    refusedCount === groupsOf(call.message, tags.subscription).length
      ? statuses.ignoredAllSubscriptions
      : statuses.okIgnoredSubscriptions;
  return { status, groups };
}

/**
 * Creates the subscriptions that a request asks for, even if the request is a job submission. Returns one IPP
 * attribute group per subscription, holding its id or the status that refused it.
 */
export function createSubscriptions(
  call: Call,
  { queueEvents, subscriptions }: IppContext,
  queue: Queue,
  job?: number,
): readonly Group[] {
  const { userAgent, outside } = call.connection;
  const groups = groupsOf(call.message, tags.subscription).map((each) => {
    const target = { queue: queue.name, ...defined({ job, userAgent }) };
    const request = outside ? statuses.forbidden : parseSubscriptionRequest(each, target, call.language);
    const subscription =
      typeof request === "number"
        ? request
        : (subscriptions.add(callerOf(call), request) ?? statuses.tooManySubscriptions);
    if (typeof subscription === "number")
      return group(tags.subscription, [enumeration("notify-status-code", subscription)]);
    const lease = job === undefined ? integer("notify-lease-duration", subscription.granted) : undefined;
    return group(tags.subscription, [integer("notify-subscription-id", subscription.id), lease]);
  });
  queueEvents.listen(subscriptions.any);
  if (groups.length > 0) queueEvents.checkNow(queue, job);
  return groups;
}

interface SubscriptionSubject {
  readonly subscription: Subscription;
  readonly base: string;
  /** The current time: `now` in seconds since 1970, `monotonic` in ms on the monotonic clock. */
  readonly now: number;
  readonly monotonic: number;
}

type SubscriptionAttribute = AttributeDeclaration<
  SubscriptionSubject,
  "subscription-template" | "subscription-description"
>;
const declareTemplate = (name: string, compute: SubscriptionAttribute["build"]): SubscriptionAttribute => ({
  name,
  kind: "subscription-template",
  build: compute,
});
const declareDescription = (
  name: string,
  compute: SubscriptionAttribute["build"],
): SubscriptionAttribute => ({
  name,
  kind: "subscription-description",
  build: compute,
});

const subscriptionAttributes: readonly SubscriptionAttribute[] = [
  declareDescription("notify-subscription-id", ({ subscription }) =>
    integer("notify-subscription-id", subscription.id),
  ),
  declareDescription("notify-printer-uri", ({ subscription, base }) =>
    uri("notify-printer-uri", base + queuePath(subscription.queue)),
  ),
  declareDescription("notify-job-id", ({ subscription: { job } }) =>
    job === undefined ? undefined : integer("notify-job-id", job),
  ),
  declareDescription("notify-sequence-number", ({ subscription }) =>
    integer("notify-sequence-number", subscription.sequence),
  ),
  declareDescription("notify-subscriber-user-name", ({ subscription }) =>
    attribute("notify-subscriber-user-name", tags.name, subscription.by.named || "anonymous"),
  ),
  declareDescription("notify-lease-expiration-time", ({ subscription: { job, endsAt }, now, monotonic }) =>
    job === undefined
      ? integer("notify-lease-expiration-time", now + Math.round((endsAt - monotonic) / 1000))
      : undefined,
  ),
  declareDescription("notify-printer-up-time", ({ now }) => integer("notify-printer-up-time", now)),
  declareTemplate("notify-pull-method", () => keyword("notify-pull-method", "ippget")),
  declareTemplate("notify-events", ({ subscription }) =>
    setOf("notify-events", tags.keyword, subscription.events),
  ),
  declareTemplate("notify-lease-duration", ({ subscription: { job, granted } }) =>
    job === undefined ? integer("notify-lease-duration", granted) : undefined,
  ),
  declareTemplate("notify-charset", () => attribute("notify-charset", tags.charset, "utf-8")),
  declareTemplate("notify-natural-language", ({ subscription }) =>
    attribute("notify-natural-language", tags.naturalLanguage, subscription.language),
  ),
  declareTemplate(
    "notify-user-data",
    ({ subscription: { userData } }) => userData && attribute("notify-user-data", tags.octetString, userData),
  ),
];

function buildSubscriptionGroup(
  call: Call,
  { clock }: IppContext,
  subscription: Subscription,
  defaultNames: readonly string[],
): Group {
  const subject = {
    subscription,
    base: baseUriOf(call),
    now: Math.floor(clock.now() / 1000),
    monotonic: clock.monotonic(),
  };
  return group(
    tags.subscription,
    selectAttributes(call.operation, defaultNames, subscriptionAttributes, subject),
  );
}

/** Get-Subscriptions: lists the caller's subscriptions at a queue, or for one job. */
export function getSubscriptions(call: Call, context: IppContext): IppResponse {
  if (call.queue === undefined) return noQueueResponse;
  const all = context.subscriptions.list(
    callerOf(call),
    call.queue.name,
    numberOf(call.operation, "notify-job-id"),
  );
  const limit = numberOf(call.operation, "limit") ?? all.length;
  return okResponse(
    ...all
      .slice(0, Math.max(0, limit))
      .map((each) => buildSubscriptionGroup(call, context, each, ["notify-subscription-id"])),
  );
}

/** Finds the subscription named by `notify-subscription-id`, if it belongs to the caller. */
function findSubscription(call: Call, context: IppContext): Subscription | undefined {
  return context.subscriptions.find(callerOf(call), numberOf(call.operation, "notify-subscription-id") ?? 0);
}

/** Get-Subscription-Attributes: describes one of the caller's subscriptions. */
export function getSubscriptionAttributes(call: Call, context: IppContext): IppResponse {
  const subscription = findSubscription(call, context);
  return subscription === undefined
    ? notFoundResponse
    : okResponse(buildSubscriptionGroup(call, context, subscription, ["all"]));
}

/**
 * Renew-Subscription: gives a queue subscription a new lease. A job subscription lasts as long as its job and
 * cannot be renewed.
 */
export function renewSubscription(call: Call, context: IppContext): IppResponse {
  const subscription = findSubscription(call, context);
  if (subscription === undefined) return notFoundResponse;
  if (subscription.job !== undefined)
    return statusResponse(statuses.notPossible, "A job's subscription lives as long as the job.");
  const [subscriptionGroup] = groupsOf(call.message, tags.subscription);
  const lease =
    numberOf(subscriptionGroup, "notify-lease-duration") ?? numberOf(call.operation, "notify-lease-duration");
  if (lease !== undefined && lease < 0)
    return statusResponse(statuses.badRequest, "The notify-lease-duration is less than 0.");
  return okResponse(
    group(tags.subscription, [
      integer("notify-lease-duration", context.subscriptions.renew(subscription, lease)),
    ]),
  );
}

/** Cancel-Subscription: ends one of the caller's subscriptions. */
export function cancelSubscription(call: Call, context: IppContext): IppResponse {
  const subscription = findSubscription(call, context);
  if (subscription === undefined) return notFoundResponse;
  context.subscriptions.cancel(subscription);
  context.queueEvents.listen(context.subscriptions.any);
  return okResponse();
}

/** How long a client should wait before it polls again. */
const pollIntervalSeconds = 10;

/** Says whether a subscription's job has ended. A job that can no longer be found ended long ago. */
const hasJobEnded = ({ job }: Subscription, { service }: IppContext): boolean =>
  job !== undefined && isEnded(service.find(job)?.state ?? "completed");

/**
 * Get-Notifications: responds at once even if `notify-wait` is set, because a waiting client would tie up a
 * connection that other jobs need.
 */
export function getNotifications(call: Call, context: IppContext): IppResponse {
  const ids = numbersOf(call.operation, "notify-subscription-ids");
  if (ids.length === 0) return statusResponse(statuses.badRequest, "There are no notify-subscription-ids.");
  const from = numbersOf(call.operation, "notify-sequence-numbers");
  const found = ids.map((id, i) => ({
    subscription: context.subscriptions.find(callerOf(call), id),
    from: from[i] ?? 1,
  }));
  if (found.every(({ subscription }) => subscription === undefined)) return notFoundResponse;
  const notificationGroups = found.flatMap(({ subscription, from: first }) => {
    const queue = subscription && context.service.query({ name: "queue", queue: subscription.queue });
    if (!queue) return [];
    context.queueEvents.checkNow(queue, subscription.job);
    return subscription.notices
      .filter(({ sequence }) => sequence >= first)
      .map((notice) => {
        // Access is judged now, because the owner may have signed out since the event.
        const then = notice.queueEvent.job?.job;
        const current = then && context.service.find(then.number)?.job;
        const mayAccess = then !== undefined && mayAccessJob(call, current ?? then, context.service);
        const language = chooseIppLanguage(context.languages(), subscription.language);
        return buildNotificationGroup(
          { ...subscription, language },
          notice,
          baseUriOf(call),
          queue,
          mayAccess ? callerOf(call) : undefined,
        );
      });
  });
  const complete = found.every(
    ({ subscription }) => subscription === undefined || hasJobEnded(subscription, context),
  );
  return {
    status: complete ? statuses.okEventsComplete : statuses.ok,
    operation: [
      integer("printer-up-time", Math.floor(context.clock.now() / 1000)),
      ...(complete ? [] : [integer("notify-get-interval", pollIntervalSeconds)]),
    ],
    groups: notificationGroups,
  };
}
