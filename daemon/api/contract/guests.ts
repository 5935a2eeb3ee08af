// Guests: accounts with an end, and the code on their slip.
import { z } from "zod";
import { routes } from "./route.ts";
import { amount, groupNames, text, time } from "./shapes.ts";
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

export const guestRoutes = routes({
  "POST /api/v1/guests": {
    who: "operator",
    summary: "Make an account for a guest, with an end and a drawn code that is told this once",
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
