// Notifications to a user: events, insistence, and texts kept until they are seen.
import type { JobId } from "./ids.ts";
import type { Money } from "./money.ts";

export const noticeEvents = ["printed", "refunded", "expired", "credit-low", "refused"] as const;
export type NoticeEvent = (typeof noticeEvents)[number];

/** Insistence of a notification: not sent; shown until closed or old; shown until confirmed. */
export type NoticeLevel = "none" | "info" | "confirm";

export type NoticeChoices = Readonly<Partial<Record<NoticeEvent, NoticeLevel>>>;

/** Preferences of users who chose nothing, and the limit below which credit is low. */
export interface NoticeDefaults {
  readonly events: NoticeChoices;
  readonly lowCredit: Money;
}

export interface Message {
  /** One event is told once, however often it is decided. */
  readonly id: string;
  /** ms since 1970. */
  readonly at: number;
  readonly event: NoticeEvent;
  readonly notice: "info" | "confirm";
  readonly title?: string;
  /** Job that waits because of it: the message goes with the job. */
  readonly job?: JobId;
  /** Credit came since it was missing. */
  readonly credited?: true;
  /** Name of the printer, as people read it. */
  readonly printer?: string;
  readonly impressions?: number;
  readonly amount?: Money;
  readonly refunded?: Money;
  /** Reason, as a code of the registry of refusals. */
  readonly problem?: string;
  /** Values that its sentence needs. */
  readonly facts?: Readonly<Record<string, string | number>>;
}

/** Messages kept for each user: after a month away these are enough. */
const mostMessages = 20;
/** Read at once or never: of those that ask for nothing. */
const mostInfos = 5;
const infoMs = 60 * 60_000;
/** Enough to know a job by; a record stays small. */
const longestTitle = 80;

/** The warning that a document will be deleted lasts as long as the document. */
export const isFresh = ({ notice, at, event, job }: Message, now: number): boolean =>
  notice === "confirm" || (event === "expired" && job !== undefined) || Math.abs(now - at) < infoMs;

/** Adds a message to a user's list; the oldest make room. */
export function withMessage(before: readonly Message[], message: Message, now: number): readonly Message[] {
  const title = message.title === undefined ? {} : { title: message.title.slice(0, longestTitle) };
  const all = [
    ...before.filter((one) => one.id !== message.id && isFresh(one, now)),
    { ...message, ...title },
  ];
  const infos = all.filter(({ notice }) => notice === "info").slice(-mostInfos);
  return all.filter((one) => one.notice === "confirm" || infos.includes(one)).slice(-mostMessages);
}
