// Handlers with which administrators inspect, test and retry the box's outgoing mail.
import { refuse } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { MailFailure } from "../../../runtime/mail/smtp.ts";
import { type Language, say } from "../../../words/index.ts";
import type { mailRoutes } from "../routes/mail.ts";

export const mailHandlers: Handlers<typeof mailRoutes> = {
  "GET /api/v1/mail": ({ mailer }, { language }) => ({
    ready: mailer.isSetUp,
    servers: mailer.servers().map(({ number, server, failure }) => ({
      number,
      server,
      ...(failure ? { sentence: failureSentence(language, failure) } : {}),
    })),
    mails: mailer
      .pending()
      .toReversed()
      .map(({ id, mail: { to, subject }, at, tries, nextAt, failedAt, failure }) => ({
        id,
        to,
        subject,
        at,
        tries,
        ...(failedAt === undefined ? { nextAt } : {}),
        ...(failure ? { sentence: failureSentence(language, failure) } : {}),
      })),
  }),

  "POST /api/v1/mail/trial": async (core, { body, language }) => {
    const mail = {
      to: body.to,
      language,
      subject: say(language, "mail.trial.subject"),
      text: say(language, "mail.trial.text"),
    };
    const failure = await core.mailer.attempt(mail, body.server);
    return failure
      ? refuse("mail-failed", { detail: `mail-${failure.problem}`, told: failure.told })
      : { done: true };
  },

  "POST /api/v1/mail/retry": async ({ mailer }) => {
    await mailer.retry();
    return { done: true };
  },
};

const failureSentence = (language: Language, { problem, told }: MailFailure): string =>
  [say(language, `detail.mail-${problem}`), told].filter((part) => part !== "").join(" ");
