// Notifications to users: the events, how insistently each is shown, and the messages stored until they are
// seen.
import type { BoxId, JobId } from "../ids.ts";
import { asksForAnswer } from "../jobs/job-question.ts";
import type { Money } from "../money/money.ts";

export const noticeEvents = ["printed", "refunded", "expired", "credit-low", "refused"] as const;
export type NoticeEvent = (typeof noticeEvents)[number];

/**
 * How insistently a notification is shown. With `none` it is not sent. With `info` it is shown until the user
 * closes it or it expires. With `confirm` it is shown until the user confirms it.
 */
export const noticeLevels = ["none", "info", "confirm"] as const;
export type NoticeLevel = (typeof noticeLevels)[number];

export type NoticeChoices = Readonly<Partial<Record<NoticeEvent, NoticeLevel>>>;

/** Default notification preferences, and the threshold below which credit counts as low. */
export interface NoticeDefaults {
  readonly events: NoticeChoices;
  readonly lowCredit: Money;
}

export interface Message {
  /** The message's id. Derived from the event, so that a retried command notifies the user only once. */
  readonly id: string;
  /** ms since 1970. */
  readonly at: number;
  readonly event: NoticeEvent;
  readonly notice: "info" | "confirm";
  readonly title?: string;
  /** Set if it is about an ended job whose title only its owner may read. */
  readonly confidential?: true;
  /** The held job that the message is about. The message is removed with the job. */
  readonly job?: JobId;
  /** Set if this message reported a lack of credit and the user has received credit since. */
  readonly credited?: true;
  /** The printer's display name. */
  readonly printer?: string;
  readonly impressions?: number;
  readonly amount?: Money;
  readonly refunded?: Money;
  /** The reason for the problem that this message reports, as a refusal code. */
  readonly problem?: string;
  /** Values for the placeholders in the message's text. */
  readonly facts?: Readonly<Record<string, string | number>>;
}

/** Whether a message warns the head of a budget. Such a message has the event `credit-low`. */
export const isAboutBudget = ({ facts }: Pick<Message, "facts">): boolean => facts?.["budget"] !== undefined;

/** Whether a message is a terminal's offer of a new card that would end the person's other cards. */
export const asksAboutOldCards = ({ problem, facts }: Pick<Message, "problem" | "facts">): boolean =>
  problem === "card-unknown" && facts?.["replaces"] !== undefined;

/** Whether a message says that a card was added. Such a message has the event `refused`. */
export const isAboutNewCard = ({ facts }: Pick<Message, "facts">): boolean =>
  facts?.["newCard"] !== undefined;

/** Whether a message says who of the staff has set the person's password. Such a message has the event `refused`. */
export const isAboutNewPassword = ({ facts }: Pick<Message, "facts">): boolean =>
  facts?.["passwordBy"] !== undefined;

/** Whether a message says who has given the person some of their credit. Such a message has the event `refunded`. */
export const isAboutGift = ({ facts }: Pick<Message, "facts">): boolean => facts?.["givenBy"] !== undefined;

/** Returns which step of a print's approval a message reports, if any. Such a message has the event `refused`. */
export const approvalStepOf = ({
  facts,
}: Pick<Message, "facts">): "asked" | "approved" | "declined" | undefined =>
  (["asked", "approved", "declined"] as const).find((step) => step === facts?.["approval"]);

/** Returns which step of a print-room order a message reports, if any. Such a message has the event `printed`. */
export const orderStepOf = ({
  facts,
}: Pick<Message, "facts">): "quoted" | "refused" | "printed" | undefined =>
  (["quoted", "refused", "printed"] as const).find((step) => step === facts?.["order"]);

/**
 * What a box tells a person about their unfetched scans: that they wait, the same by mail after a day, that they
 * will soon be deleted, or that some have been.
 */
export type ScanNews = "waiting" | "reminder" | "warning" | "expired";

/** Whether a message is about unfetched scans. Such a message has the event `expired`, and no title. */
export const isAboutScans = ({ facts }: Pick<Message, "facts">): boolean => facts?.["scans"] !== undefined;

/** Whether a message counts the scans that wait on this box. A person has at most one for each box. */
export const isAboutScansAt = ({ facts }: Pick<Message, "facts">, box: BoxId): boolean =>
  facts?.["scansAt"] === box;

/** Maximum messages kept per user; enough to catch up after a month away. */
const maxMessages = 20;
/** Maximum `info` messages kept per user. Few, because they are read at once or never. */
const maxInfoMessages = 5;
const infoLifetimeMs = 60 * 60_000;
/** Titles are cut to this length, which identifies a job and keeps the record small. */
const maxTitleLength = 80;

/**
 * Whether a message is still shown. `info` messages expire after an hour, except a question, which is kept as long
 * as its job, a deletion warning, which is kept until the time that it names, and the news of a deletion, a card
 * or a password, which stays until it is read.
 */
export const isMessageCurrent = ({ notice, at, event, job, ...rest }: Message, now: number): boolean =>
  notice === "confirm" ||
  isAboutNewCard(rest) ||
  isAboutNewPassword(rest) ||
  (event === "expired" && now < Number(rest.facts?.["until"] ?? Number.POSITIVE_INFINITY)) ||
  (job !== undefined && asksForAnswer(rest.problem)) ||
  Math.abs(now - at) < infoLifetimeMs;

/** Adds a message to a user's list, dropping expired messages and the oldest ones beyond the limits. */
export function withMessage(before: readonly Message[], message: Message, now: number): readonly Message[] {
  const title = message.title === undefined ? {} : { title: message.title.slice(0, maxTitleLength) };
  const all = [
    ...before.filter((existing) => existing.id !== message.id && isMessageCurrent(existing, now)),
    { ...message, ...title },
  ];
  const infos = all.filter(({ notice }) => notice === "info").slice(-maxInfoMessages);
  return all
    .filter((existing) => existing.notice === "confirm" || infos.includes(existing))
    .slice(-maxMessages);
}
