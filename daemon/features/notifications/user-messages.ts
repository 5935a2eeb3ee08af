// Lists a user's messages as sentences, and works out how the user is notified of each event.
import type { Core } from "#core.ts";
import type { User } from "#domain/people/user.ts";
import { isMessageCurrent, type Message, noticeEvents } from "#domain/reports/user-notification.ts";
import { type Language, say } from "#words/index.ts";
import { messageSentence } from "#words/messages.ts";
import { otherObstaclesText } from "#words/problems/obstacle-sentences.ts";

export const listCurrentMessages = ({ accounting, clock }: Core, me: User): Message[] =>
  accounting
    .query({ name: "messages", user: me.id })
    .filter((message) => isMessageCurrent(message, clock.now()));

export function buildNoticePreferences(
  { accounting, mailer }: Core,
  { notices = {}, mailed = [], email }: User,
) {
  const usual = accounting.query({ name: "notices" })?.events ?? {};
  return {
    events: noticeEvents.map((event) => ({
      event,
      notice: notices[event] ?? usual[event] ?? ("none" as const),
      usual: usual[event] ?? ("none" as const),
      own: notices[event] !== undefined,
      mail: mailed.includes(event),
    })),
    ...(email === undefined || !mailer.isSetUp ? {} : { mailTo: email }),
  };
}

/**
 * Wraps a title in Unicode bidi isolates, so that right-to-left text cannot reorder the sentence around it.
 */
const isolateDirection = (title: string): string =>
  `\u2068${title.replace(/[\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, "")}\u2069`;

export const formatMessage = (core: Core, language: Language, message: Message): string =>
  wholeSentence(core, language, message, isolateDirection(message.title || say(language, "portal.untitled")));

/** A message about a refused job also names whatever else keeps the job from printing now. */
export function wholeSentence(
  { accounting, currency, zone }: Pick<Core, "accounting" | "currency" | "zone">,
  language: Language,
  message: Message,
  title: string,
): string {
  const { job, problem, credited } = message;
  const obstacles = job && problem && !credited ? accounting.query({ name: "job-obstacles", job }) : [];
  return (
    messageSentence(language, message, currency, title, zone) +
    otherObstaclesText(language, problem, obstacles, currency, zone)
  );
}
