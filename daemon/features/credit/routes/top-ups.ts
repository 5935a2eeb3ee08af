// Top-ups and adjustments: credit that an operator books on a user's account by hand.
import { z } from "zod";
import { defineRoutes, note } from "../../../http/route.ts";
import { amount, moneyOut, text, typedLogin } from "../../../http/schemas/shapes.ts";

const params = z.object({ login: typedLogin });

export const topUpRoutes = defineRoutes({
  "POST /api/v1/users/{login}/top-ups": {
    summary: { en: "Add credit", fr: "Recréditer" },
    subject: "people",
    who: "operator",
    permission: "money.add",
    freshProof: "large-amounts",
    approval: "when-large",
    repeat: "by-key",
    params,
    body: z.strictObject({ amount, reason: text }),
    answer: z.object({
      balance: moneyOut,
      alone: z
        .literal(true)
        .optional()
        .meta(
          note(
            "The box is cut off: it tells the balance as far as it knows, and books it when it is linked again",
            "Le boîtier est isolé : il dit le solde tel qu'il le connaît, et le reportera une fois relié",
          ),
        ),
    }),
  },
  "POST /api/v1/users/{login}/adjustments": {
    summary: { en: "Correct credit, up or down", fr: "Corriger le crédit, en plus ou en moins" },
    subject: "people",
    who: "operator",
    permission: "money.correct",
    freshProof: "large-amounts",
    approval: "when-large",
    repeat: "by-key",
    params,
    body: z.strictObject({ amount, reason: text }),
    answer: z.object({ balance: moneyOut }),
  },
});
