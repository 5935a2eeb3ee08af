// Messages of the box to a user, in their language, and their preferences.
import { defined } from "../../../domain/defined.ts";
import { isFresh, type Message, noticeEvents } from "../../../domain/message.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { User } from "../../../domain/user.ts";
import { type Language, say } from "../../../words/index.ts";
import { messageSentence } from "../../../words/messages.ts";
import type { myMessageRoutes } from "../routes/messages.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { Core } from "../../../core.ts";

export const myMessageHandlers: Handlers<typeof myMessageRoutes> = {
  "GET /api/v1/me/messages": (deps, { me, language }) => {
    const messages = deps.accounting
      .query({ name: "messages", user: me.id })
      .filter((message) => isFresh(message, deps.clock.now()));
    return { messages: messages.map((message) => ({ ...message, sentence: told(deps, language, message) })) };
  },

  "DELETE /api/v1/me/messages/{message}": (deps, { me, params, by }) =>
    deps.accounting.execute({ name: "confirm-message", by, user: me.id, message: params.message }),

  "GET /api/v1/me/notices": (deps, { me }) => noticesOf(deps, me),

  "PUT /api/v1/me/notices": async (deps, { me, body: { event, notice, mail }, by }) => {
    const user = await deps.accounting.execute({
      name: "choose-notice",
      by,
      user: me.id,
      event,
      ...(notice === "usual" ? {} : { notice }),
      ...defined({ mail }),
    });
    return isRefusal(user) ? user : noticesOf(deps, user);
  },
};

function noticesOf({ accounting, mailer }: Core, { notices = {}, mailed = [], email }: User) {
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

/** A name that was written from right to left leaves the sentence its direction. */
const isolated = (title: string): string =>
  `\u2068${title.replace(/[\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, "")}\u2069`;

const told = ({ currency, zone }: Core, language: Language, message: Message): string =>
  messageSentence(
    language,
    message,
    currency,
    isolated(message.title || say(language, "portal.untitled")),
    zone,
  );
