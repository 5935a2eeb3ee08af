// Guests: accounts with an end, and the code on their slip.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { amount, groupNames, text, time } from "../../../http/schemas/shapes.ts";
import { userView } from "./users.ts";

export const guestView = z
  .object({
    user: userView,
    /** Opens the guest's page as a password, and replaces a card at printers. Told this once. */
    code: z.string(),
    /** Address of the page where guests sign in. */
    page: z.string(),
  })
  .meta({ id: "Guest" });
export type GuestView = z.output<typeof guestView>;

export const guestRoutes = defineRoutes({
  "POST /api/v1/guests": {
    summary: {
      en: "Make an account for a guest, with an end and a drawn code that is told this once",
      fr: "Faire le compte d'un invité, avec une fin et un code tiré par le boîtier, dit cette seule fois",
    },
    subject: "people",
    who: "operator",
    permission: "people.import",
    freshProof: "never",
    approval: "when-large",
    repeat: "runs-again",
    body: z.strictObject({
      name: text.exactOptional(),
      /** ms since 1970. */
      endsAt: time,
      credit: amount.exactOptional(),
      department: text.exactOptional(),
      groups: groupNames.exactOptional(),
      site: text.exactOptional(),
    }),
    answer: guestView,
  },
});
