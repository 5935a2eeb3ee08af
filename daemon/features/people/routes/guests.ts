// API route that creates a guest: a temporary account with a code to hand over.
import { z } from "zod";
import { newCreditOrigins } from "#domain/money/credit-origin.ts";
import { defineRoutes } from "#http/route.ts";
import { amount, groupNames, text, time } from "#http/schemas/shapes.ts";
import { payingTill } from "./person-fields.ts";
import { userView } from "./users.ts";

export const guestView = z
  .object({
    user: userView,
    code: z
      .string()
      .describe(
        "The guest's code, which serves as their password and replaces a card at printers. It is returned only once.",
      ),
    page: z.string().describe("Address of the page where guests sign in."),
  })
  .meta({ id: "Guest" });
export type GuestView = z.output<typeof guestView>;

export const guestRoutes = defineRoutes("people", {
  "POST /api/v1/guests": {
    summary: {
      en: "Create a guest account with an expiry date and a generated code, which is returned only here",
      fr: "Créer un compte invité avec une date d'expiration et un code généré, renvoyé ici seulement",
    },
    permission: "people.change",
    reauthentication: "never",
    approval: "when-large",
    repeat: "runs-again",
    body: z.strictObject({
      name: text.exactOptional(),
      endsAt: time.describe("When the account expires."),
      credit: amount.exactOptional(),
      creditAs: z
        .enum(newCreditOrigins)
        .exactOptional()
        .describe("Whether the guest paid for the credit or is given it; absent: taken."),
      till: payingTill
        .exactOptional()
        .describe("The open till that takes the guest's payment, and how they paid."),
      department: text.exactOptional(),
      groups: groupNames.exactOptional(),
      site: text.exactOptional(),
    }),
    answer: guestView,
  },
});
