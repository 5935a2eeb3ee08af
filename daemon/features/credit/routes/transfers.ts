// Transfers: credit that users give to each other.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { amount, done, moneyOut, typedLogin } from "../../../http/schemas/shapes.ts";

export const transferRoutes = defineRoutes({
  "POST /api/v1/me/transfers": {
    summary: { en: "Give credit of mine to somebody else", fr: "Donner de mon crédit à quelqu'un" },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "by-key",
    body: z.strictObject({ to: typedLogin, amount }),
    answer: z.object({ balance: moneyOut, toName: z.string().exactOptional() }),
  },
  "GET /api/v1/transfers": {
    summary: {
      en: "Whether people may give credit to each other",
      fr: "Si chacun peut donner du crédit à d'autres",
    },
    subject: "books",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ open: z.boolean() }),
  },
  "PUT /api/v1/transfers": {
    summary: {
      en: "Let people give credit to each other, or not",
      fr: "Permettre ou non de donner du crédit à d'autres",
    },
    subject: "books",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ open: z.boolean() }),
    answer: done,
  },
});
