// Builds a job's IPP attributes (RFC 8011 §5.3). Callers who may access the job get all of them; others get
// only its number and state.

import { impressionsInCopy } from "#domain/jobs/document.ts";
import { hasStrength, isHeld } from "#domain/jobs/job.ts";
import { isEnded } from "#domain/jobs/job-phase.ts";
import { finishesOf } from "#domain/jobs/options/finishings.ts";
import { refuseIfSuspended } from "#domain/people/suspension.ts";
import type { Queue } from "#domain/printers/printing.ts";
import {
  dateTime,
  enumeration,
  group,
  integer,
  keyword,
  mime,
  nameValue,
  outOfBand,
  setOf,
  text,
  uri,
} from "#ipp-protocol/build.ts";
import { jobStates } from "#ipp-protocol/codes.ts";
import { collationKeywords, finishingNumbers, orientationNumber } from "#ipp-protocol/finishings.ts";
import { jobMediaCol, keywordOrName } from "#ipp-protocol/media.ts";
import { type Attribute, type Group, tags } from "#ipp-protocol/message.ts";
import { questionSentence } from "#words/messages.ts";
import { otherObstaclesText } from "#words/problems/obstacle-sentences.ts";
import { callerOf, mayAccessJob } from "./call-identity.ts";
import { titleForCaller } from "./caller-job-access.ts";
import { type ClientJobState, stateForClient } from "./client-quirks.ts";
import { holdKeywordOf } from "./job-template-reader.ts";
import type { JobView } from "./print-service-interface.ts";
import type { Call, IppContext } from "./request-validation.ts";
import { type AttributeDeclaration, selectAttributes } from "./requested-attributes.ts";
import { truncateUtf8 } from "./responses.ts";
import { jobPath, queuePath } from "./target.ts";

export interface JobSubject {
  readonly view: JobView;
  readonly state: ClientJobState;
  /** `ipp://host:port`, as this client reaches the box. */
  readonly base: string;
  /** The current time in seconds since 1970, the same scale as `printer-up-time`. */
  readonly now: number;
  readonly login: string | undefined;
  /** As this caller may read it. */
  readonly title: string;
  /** Says why the job waits, if it was expected to print. */
  readonly explainWait: () => string | undefined;
}

type Kind = "job-template" | "job-description";

const toSeconds = (ms: number): number => Math.floor(ms / 1000);
/** Builds a `time-at-…` attribute, which is `no-value` until the event has happened (RFC 8011 §5.3.14). */
const timeAttribute = (name: string, at: number | undefined): Attribute =>
  at === undefined ? outOfBand(name, tags.noValue) : integer(name, toSeconds(at));
const dateTimeAttribute = (name: string, at: number | undefined): Attribute =>
  at === undefined ? outOfBand(name, tags.noValue) : dateTime(name, at);
const endedAt = ({ view, state }: JobSubject): number | undefined =>
  view.endedAt ?? (isEnded(state.state) ? view.job.createdAt : undefined);

/** Attributes that any caller may see. */
const publicAttributes: readonly AttributeDeclaration<JobSubject, Kind>[] = [
  { name: "job-id", kind: "job-description", build: ({ view }) => integer("job-id", view.job.number) },
  {
    name: "job-uri",
    kind: "job-description",
    build: ({ view, base }) => uri("job-uri", base + jobPath(view.job.number)),
  },
  {
    name: "job-state",
    kind: "job-description",
    build: ({ state }) => enumeration("job-state", jobStates[state.state]),
  },
];

const privateAttributes: readonly AttributeDeclaration<JobSubject, Kind>[] = [
  {
    name: "job-state-reasons",
    kind: "job-description",
    build: ({ state }) => setOf("job-state-reasons", tags.keyword, state.reasons),
  },
  {
    name: "job-state-message",
    kind: "job-description",
    build: ({ explainWait }) => {
      const sentence = explainWait();
      return sentence === undefined ? undefined : text("job-state-message", truncateUtf8(sentence, 1_023));
    },
  },
  {
    name: "job-printer-uri",
    kind: "job-description",
    build: ({ view, base }) => uri("job-printer-uri", base + queuePath(view.job.queue)),
  },
  {
    name: "job-name",
    kind: "job-description",
    build: ({ title }) => nameValue("job-name", truncateUtf8(title, 255)),
  },
  {
    name: "job-originating-user-name",
    kind: "job-description",
    build: ({ view, login }) =>
      nameValue("job-originating-user-name", login ?? (view.job.sender.named || "anonymous")),
  },
  {
    name: "job-uuid",
    kind: "job-description",
    build: ({ view }) => uri("job-uuid", `urn:uuid:${view.job.id}`),
  },
  {
    name: "output-device-assigned",
    kind: "job-description",
    build: ({ view }) => view.job.printer && nameValue("output-device-assigned", view.job.printer),
  },
  {
    name: "job-printer-up-time",
    kind: "job-description",
    build: ({ now }) => integer("job-printer-up-time", now),
  },
  {
    name: "time-at-creation",
    kind: "job-description",
    build: ({ view }) => integer("time-at-creation", toSeconds(view.job.createdAt)),
  },
  {
    name: "time-at-processing",
    kind: "job-description",
    build: (subject) => timeAttribute("time-at-processing", endedAt(subject)),
  },
  {
    name: "time-at-completed",
    kind: "job-description",
    build: (subject) => timeAttribute("time-at-completed", endedAt(subject)),
  },
  {
    name: "date-time-at-creation",
    kind: "job-description",
    build: ({ view }) => dateTime("date-time-at-creation", view.job.createdAt),
  },
  {
    name: "date-time-at-processing",
    kind: "job-description",
    build: (subject) => dateTimeAttribute("date-time-at-processing", endedAt(subject)),
  },
  {
    name: "date-time-at-completed",
    kind: "job-description",
    build: (subject) => dateTimeAttribute("date-time-at-completed", endedAt(subject)),
  },
  {
    name: "number-of-documents",
    kind: "job-description",
    build: ({ view }) => integer("number-of-documents", view.job.document ? 1 : 0),
  },
  {
    name: "document-format",
    kind: "job-description",
    build: ({ view }) => view.job.document && mime("document-format", view.job.document.format),
  },
  {
    name: "job-k-octets",
    kind: "job-description",
    build: ({ view }) =>
      view.job.document && integer("job-k-octets", Math.ceil(view.job.document.bytes / 1024)),
  },
  { name: "job-impressions", kind: "job-description", build: jobImpressions },
  {
    name: "job-impressions-completed",
    kind: "job-description",
    build: ({ view }) => integer("job-impressions-completed", view.impressions ?? 0),
  },
  { name: "copies", kind: "job-template", build: ({ view }) => integer("copies", view.job.ticket.copies) },
  { name: "sides", kind: "job-template", build: ({ view }) => keyword("sides", view.job.ticket.sides) },
  {
    name: "print-color-mode",
    kind: "job-template",
    build: ({ view }) => keyword("print-color-mode", view.job.ticket.color),
  },
  {
    name: "number-up",
    kind: "job-template",
    build: ({ view }) => integer("number-up", view.job.ticket.numberUp),
  },
  {
    name: "page-ranges",
    kind: "job-template",
    build: ({ view }) =>
      setOf(
        "page-ranges",
        tags.rangeOfInteger,
        (view.job.ticket.pageRanges ?? []).map(([from, to]) => ({ from, to })),
      ),
  },
  {
    name: "media",
    kind: "job-template",
    build: ({ view }) =>
      view.job.ticket.media === undefined ? undefined : keyword("media", view.job.ticket.media),
  },
  {
    name: "job-hold-until",
    kind: "job-template",
    build: ({ view }) => keyword("job-hold-until", holdKeywordOf(view.job)),
  },
  {
    name: "print-quality",
    kind: "job-template",
    build: ({ view }) =>
      view.job.ticket.quality === undefined
        ? undefined
        : enumeration("print-quality", view.job.ticket.quality),
  },
  {
    name: "finishings",
    kind: "job-template",
    build: ({ view }) => enumeration("finishings", ...finishingNumbers(finishesOf(view.job.ticket))),
  },
  { name: "media-col", kind: "job-template", build: ({ view }) => jobMediaCol(view.job.ticket) },
  {
    name: "output-bin",
    kind: "job-template",
    build: ({ view }) =>
      view.job.ticket.outputBin === undefined
        ? undefined
        : keywordOrName("output-bin", view.job.ticket.outputBin),
  },
  {
    name: "orientation-requested",
    kind: "job-template",
    build: ({ view }) =>
      view.job.ticket.orientation &&
      enumeration("orientation-requested", orientationNumber(view.job.ticket.orientation)),
  },
  {
    name: "print-scaling",
    kind: "job-template",
    build: ({ view }) => view.job.ticket.scaling && keyword("print-scaling", view.job.ticket.scaling),
  },
  {
    name: "multiple-document-handling",
    kind: "job-template",
    build: ({ view }) =>
      view.job.ticket.uncollated && keyword("multiple-document-handling", collationKeywords.uncollated),
  },
  {
    name: "job-account-id",
    kind: "job-template",
    build: ({ view }) =>
      view.job.activity === undefined ? undefined : nameValue("job-account-id", view.job.activity),
  },
  {
    name: "job-sheets",
    kind: "job-template",
    build: ({ view }) => keyword("job-sheets", view.job.coverSheet ? "standard" : "none"),
  },
];

/** Builds `job-impressions`, which counts one copy only (RFC 8011 §5.3.17.2). */
function jobImpressions({ view }: JobSubject): Attribute | undefined {
  const facts = view.job.document?.facts;
  return facts && integer("job-impressions", impressionsInCopy(facts, view.job.ticket));
}

const allAttributes = [...publicAttributes, ...privateAttributes];

/** The `scheme://authority` of the URIs sent to this client. */
export const baseUriOf = (call: Call): string =>
  `${call.connection.secure ? "ipps" : "ipp"}://${call.connection.authority}`;

/** Looks up a job's queue; undefined if the queue has been deleted. */
export function findJobQueue(view: JobView, context: IppContext): Queue | undefined {
  return context.service.query({ name: "queue", queue: view.job.queue });
}

/** Returns the job state to report to this client, which depends on its User-Agent. */
export const jobStateForCall = (call: Call, view: JobView, queue: Queue | undefined): ClientJobState =>
  stateForClient(view, queue, call.connection.userAgent);

/** Builds the job group of a response, with only the attributes that this caller may see. */
export function buildJobGroup(
  call: Call,
  context: IppContext,
  view: JobView,
  state: ClientJobState,
  defaultNames: readonly string[],
): Group {
  const { user, strength } = view.job.sender;
  const mayAccess = mayAccessJob(call, view.job, context.service);
  const owner =
    mayAccess && user !== undefined ? context.service.query({ name: "user", id: user }) : undefined;
  const subject: JobSubject = {
    view,
    state,
    base: baseUriOf(call),
    now: toSeconds(context.clock.now()),
    login: owner?.login,
    title: titleForCaller(callerOf(call), view.job),
    explainWait: () => {
      // Anybody can send a job under a mere name, and must not learn why that person is suspended.
      const isOwnersJob = isHeld(view.job) && hasStrength(strength, "bound");
      const refusal = isOwnersJob && refuseIfSuspended(owner, context.clock.now());
      const found = refusal ? { refusal } : context.service.query({ name: "job-question", job: view.job.id });
      if (!found) return undefined;
      const obstacles = context.service.query({ name: "job-obstacles", job: view.job.id, forSender: true });
      return (
        questionSentence(call.language, found.refusal, context.currency) +
        otherObstaclesText(call.language, found.refusal?.refused, obstacles, context.currency)
      );
    },
  };
  return group(
    tags.job,
    selectAttributes(call.operation, defaultNames, mayAccess ? allAttributes : publicAttributes, subject),
  );
}

/** Builds the short job group that answers a request which created or changed a job (RFC 8011 §4.2.1.2). */
export const buildShortJobGroup = (call: Call, view: JobView, state: ClientJobState): Group => {
  const base = baseUriOf(call);
  return group(tags.job, [
    integer("job-id", view.job.number),
    uri("job-uri", base + jobPath(view.job.number)),
    enumeration("job-state", jobStates[state.state]),
    setOf("job-state-reasons", tags.keyword, state.reasons),
  ]);
};
