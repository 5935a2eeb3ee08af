// Visits of people without an account: they send documents, pay, and print with a code.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "../../../http/route.ts";
import { moneyOut, time } from "../../../http/schemas/shapes.ts";
import { sessionView } from "../../sign-in/routes.ts";

export const visitRoutes = defineRoutes("session", {
  "GET /api/v1/visits": {
    summary: {
      en: "Whether printing without an account is enabled, and the accepted media types",
      fr: "L'état d'activation de l'impression sans compte, et les formats acceptés",
    },
    who: "anyone",
    permission: "none",
    answer: z.object({ open: z.boolean(), documentFormats: z.array(z.string()) }),
  },
  "POST /api/v1/visits": {
    summary: {
      en: "Start a one-hour visitor session without an account. Sets an HttpOnly cookie",
      fr: "Commencer une visite d'une heure sans compte. Dépose un cookie HttpOnly",
    },
    who: "anyone",
    permission: "none",
    ...usualSafeguards,
    answer: sessionView,
  },
  "GET /api/v1/me/visit": {
    summary: {
      en: "My visitor session's expiry, and its code for printing at any terminal",
      fr: "L'expiration de ma visite, et son code pour imprimer à tout terminal",
    },
    subject: "me",
    who: "person",
    permission: "account-or-visit",
    answer: z.object({ endsAt: time, code: z.string() }),
  },
  "POST /api/v1/me/visit/voucher": {
    summary: {
      en: "Convert my remaining visitor credit into a voucher",
      fr: "Convertir en bon le crédit restant de ma visite",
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
