// Handlers for a user's notifications, in their language, and their notification preferences.

import type { Core } from "../../../core.ts";
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { User } from "../../../domain/user.ts";
import { isMessageCurrent, type Message, noticeEvents } from "../../../domain/user-notification.ts";
import type { Handlers } from "../../../http/handler.ts";
import { type Language, say } from "../../../words/index.ts";
import { messageSentence } from "../../../words/messages.ts";
import type { myMessageRoutes } from "../routes/messages.ts";

export const myMessageHandlers: Handlers<typeof myMessageRoutes> = {
  "GET /api/v1/me/messages": (core, { me, language }) => {
    const messages = core.accounting
      .query({ name: "messages", user: me.id })
      .filter((message) => isMessageCurrent(message, core.clock.now()));
    return {
      messages: messages.map((message) => ({ ...message, sentence: formatMessage(core, language, message) })),
    };
  },

  "DELETE /api/v1/me/messages/{message}": (core, { me, params, by }) =>
    core.accounting.execute({ name: "confirm-message", by, user: me.id, message: params.message }),

  "GET /api/v1/me/notices": (core, { me }) => buildNoticePreferences(core, me),

  "PUT /api/v1/me/notices": async (core, { me, body: { event, notice, mail }, by }) => {
    const user = await core.accounting.execute({
      name: "choose-notice",
      by,
      user: me.id,
      event,
      ...(notice === "usual" ? {} : { notice }),
      ...defined({ mail }),
    });
    return isRefusal(user) ? user : buildNoticePreferences(core, user);
  },
};

function buildNoticePreferences({ accounting, mailer }: Core, { notices = {}, mailed = [], email }: User) {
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

const formatMessage = ({ currency, zone }: Core, language: Language, message: Message): string =>
  messageSentence(
    language,
    message,
    currency,
    isolateDirection(message.title || say(language, "portal.untitled")),
    zone,
  );
