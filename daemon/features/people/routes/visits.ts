// Visits of people without an account: they send documents, pay, and print with a code.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { moneyOut, time } from "../../../http/schemas/shapes.ts";
import { sessionView } from "../../sign-in/routes.ts";

export const visitRoutes = defineRoutes({
  "GET /api/v1/visits": {
    summary: {
      en: "Whether people print without an account here, and the formats of documents, as media types",
      fr: "Si on imprime ici sans compte, et les formats de documents",
    },
    subject: "session",
    who: "anyone",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ open: z.boolean(), documentFormats: z.array(z.string()) }),
  },
  "POST /api/v1/visits": {
    summary: {
      en: "Begin a visit without an account. It lasts an hour. Sets a cookie no script can read",
      fr: "Commencer une visite sans compte. Elle dure une heure. Dépose un cookie qu'aucun script ne lit",
    },
    subject: "session",
    who: "anyone",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: sessionView,
  },
  "GET /api/v1/me/visit": {
    summary: {
      en: "My visit: its end, and the code with which I print at any terminal",
      fr: "Ma visite : sa fin, et le code avec lequel j'imprime à chaque terminal",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ endsAt: time, code: z.string() }),
  },
  "POST /api/v1/me/visit/voucher": {
    summary: {
      en: "Turn what is left of my visit's money into a voucher",
      fr: "Changer en bon ce qui reste de l'argent de ma visite",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "by-key",
    answer: z.object({ code: z.string(), amount: moneyOut }),
  },
});
