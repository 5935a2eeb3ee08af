// Mail of the box: a trial of the settings, and what is on its way or could not be delivered.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { done, time } from "../../../http/schemas/shapes.ts";

const mailView = z
  .object({
    id: z.string(),
    to: z.string(),
    subject: z.string(),
    at: time,
    tries: z.int(),
    /** Next try; absent: it was given up. */
    nextAt: time.exactOptional(),
    /** Reason of the last failure, in the reader's language. */
    sentence: z.string().exactOptional(),
  })
  .meta({ id: "Mail" });

/** Mail servers of the settings, from 1. */
const serverNumber = z.union([z.literal(1), z.literal(2), z.literal(3)]);

const mailServerView = z
  .object({
    number: serverNumber,
    server: z.string(),
    /** Reason why it took nothing at the last try. */
    sentence: z.string().exactOptional(),
  })
  .meta({ id: "MailServer" });

export const mailRoutes = defineRoutes({
  "GET /api/v1/mail": {
    summary: {
      en: "Mails that are on their way or could not be delivered, newest first",
      fr: "Les e-mails en route ou non remis, les plus récents d'abord",
    },
    subject: "settings",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ ready: z.boolean(), servers: z.array(mailServerView), mails: z.array(mailView) }),
  },
  "POST /api/v1/mail/trial": {
    summary: {
      en: "Send a mail now, to try the settings",
      fr: "Envoyer un e-mail maintenant, pour essayer les réglages",
    },
    subject: "settings",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    /** Without `server` as any mail: the next one takes it where one fails. */
    body: z.strictObject({ to: z.email().max(254), server: serverNumber.exactOptional() }),
    answer: done,
  },
  "POST /api/v1/mail/retry": {
    summary: {
      en: "Try again all mails that were not delivered",
      fr: "Réessayer tous les e-mails non remis",
    },
    subject: "settings",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: done,
  },
});
