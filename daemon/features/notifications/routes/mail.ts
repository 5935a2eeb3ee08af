// API routes for outgoing mail: testing the settings, and listing queued and failed mails.
import { z } from "zod";
import { defineRoutes, note, usualSafeguards } from "#http/route.ts";
import { done, time } from "#http/schemas/shapes.ts";
import { oauthSetupView } from "./mail-oauth.ts";

const mailView = z
  .object({
    id: z.string(),
    to: z.string(),
    subject: z.string(),
    at: time,
    tries: z.int(),
    /** When delivery is next tried; absent if the box has given up. */
    nextAt: time.exactOptional(),
    /** Reason of the last failure, in the reader's language. */
    sentence: z.string().exactOptional(),
  })
  .meta({ id: "Mail" });

/** Which of the configured mail servers, counting from 1. */
const serverNumber = z.union([z.literal(1), z.literal(2), z.literal(3)]);

const accountState = {
  /** How the last use went; absent if there was none since the box started or the settings changed. */
  works: z.boolean().exactOptional(),
  /** Why the last use failed. */
  sentence: z.string().exactOptional(),
};

const mailServerView = z
  .object({
    number: serverNumber,
    server: z.string(),
    ...accountState,
  })
  .meta({ id: "MailServer" });

const mailboxView = z
  .object({ server: z.string(), user: z.string(), ...accountState })
  .meta({ id: "Mailbox" });

const mailQueueView = z
  .object({
    waiting: z.int().meta(note("Mails that wait on this box.", "E-mails en attente sur ce boîtier.")),
    doneAt: time
      .exactOptional()
      .meta(
        note(
          "About when they will have left; absent if unknown.",
          "Fin estimée des envois ; absente si elle est inconnue.",
        ),
      ),
    pausedUntil: time
      .exactOptional()
      .meta(
        note(
          "The next try, while no server takes mail.",
          "Prochain essai, tant qu'aucun serveur n'accepte d'e-mail.",
        ),
      ),
    sentence: z
      .string()
      .meta(note("The same in the reader's language.", "La même chose dans la langue du lecteur.")),
  })
  .meta({ id: "MailQueue" });

const mailStateView = z.object({
  ready: z.boolean(),
  servers: z.array(mailServerView),
  queue: mailQueueView,
  mails: z.array(mailView),
  /** The mailbox from which documents are fetched. */
  mailbox: mailboxView.exactOptional(),
  oauth: oauthSetupView.exactOptional(),
});
export type MailStateView = z.output<typeof mailStateView>;

export const mailRoutes = defineRoutes("settings", {
  "GET /api/v1/mail": {
    summary: {
      en: "The state of the mail servers and the mailbox, and the undelivered mails, newest first",
      fr: "L'état des serveurs et de la boîte, et les e-mails non remis, les plus récents d'abord",
    },
    who: "operator",
    permission: "settings.change",
    answer: mailStateView,
  },
  "POST /api/v1/mail/trial": {
    summary: {
      en: "Send a test mail",
      fr: "Envoyer un e-mail de test",
    },
    who: "operator",
    permission: "settings.change",
    ...usualSafeguards,
    /** Without `server`, the test mail falls back from one server to the next like any other mail. */
    body: z.strictObject({ to: z.email().max(254), server: serverNumber.exactOptional() }),
    answer: done,
  },
  "POST /api/v1/mail/retry": {
    summary: {
      en: "Retry all undelivered mails",
      fr: "Réessayer tous les e-mails non remis",
    },
    who: "operator",
    permission: "settings.change",
    ...usualSafeguards,
    answer: done,
  },
});
