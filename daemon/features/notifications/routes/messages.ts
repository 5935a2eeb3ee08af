// API routes for a user's notifications and notification preferences.
import { z } from "zod";
import { noticeEvents, noticeLevels } from "#domain/reports/user-notification.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, time } from "#http/schemas/shapes.ts";

const event = z.enum(noticeEvents);
const notice = z.enum(noticeLevels);
const events = z
  .array(
    z.object({
      event,
      notice,
      usual: notice.describe("The box's default."),
      own: z.boolean(),
      mail: z.boolean(),
    }),
  )
  .describe(
    "The user's notification preference for each kind of event. `mail` is true if the user is also notified by mail.",
  );
const notices = z
  .object({ events, mailTo: z.string().exactOptional() })
  .describe(
    "`mailTo` is the address that mails would go to; absent if the user has none or the box sends no mail.",
  );

export const myMessageRoutes = defineRoutes("me", {
  "GET /api/v1/me/messages": {
    summary: {
      en: "My messages that are not yet dismissed or confirmed, oldest first",
      fr: "Mes messages ni fermés ni confirmés, les plus anciens d'abord",
    },
    who: "person",
    answer: z.object({
      messages: z.array(
        z.object({
          id: z.string(),
          at: time,
          event,
          notice,
          sentence: z.string() /** The waiting job that the message is about. */,
          job: z.string().exactOptional(),
        }),
      ),
    }),
  },
  "DELETE /api/v1/me/messages/{message}": {
    summary: { en: "Close a message, or confirm it", fr: "Fermer un message, ou le confirmer" },
    who: "person",
    ...usualSafeguards,
    params: z.object({ message: z.string().min(1).max(250) }),
    answer: done,
  },
  "GET /api/v1/me/notices": {
    summary: { en: "My notification preferences", fr: "Mes préférences de notification" },
    who: "person",
    answer: notices,
  },
  "PUT /api/v1/me/notices": {
    summary: {
      en: "Set my notification preference for an event. `usual`: the box's default",
      fr: "Définir ma préférence de notification pour un événement. `usual` : le réglage du boîtier",
    },
    who: "person",
    ...usualSafeguards,
    body: z.strictObject({
      event,
      notice: z.enum(["none", "info", "confirm", "usual"]),
      mail: z.boolean().exactOptional(),
    }),
    answer: notices,
  },
});
