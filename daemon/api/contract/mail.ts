// Mail of the box: a trial of the settings, and what is on its way or could not be delivered.
import { z } from "zod";
import { routes } from "./route.ts";
import { done, time } from "./shapes.ts";

const operator = { who: "operator" as const };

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

export const mailRoutes = routes({
  "GET /api/v1/mail": {
    ...operator,
    summary: "Mails that are on their way or could not be delivered, newest first",
    answer: z.object({ ready: z.boolean(), servers: z.array(mailServerView), mails: z.array(mailView) }),
  },
  "POST /api/v1/mail/trial": {
    ...operator,
    summary: "Send a mail now, to try the settings",
    /** Without `server` as any mail: the next one takes it where one fails. */
    body: z.strictObject({ to: z.email().max(254), server: serverNumber.exactOptional() }),
    answer: done,
  },
  "POST /api/v1/mail/retry": {
    ...operator,
    summary: "Try again all mails that were not delivered",
    answer: done,
  },
});
