// Transfers: credit that users give to each other.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { amount, done, moneyOut, typedLogin } from "#http/schemas/shapes.ts";

export const transferRoutes = defineRoutes("books", {
  "POST /api/v1/me/transfers/receiver": {
    summary: {
      en: "Look up the name of the user to whom I am about to transfer credit",
      fr: "Obtenir le nom de la personne à qui je vais transférer du crédit",
    },
    subject: "me",
    who: "person",
    ...usualSafeguards,
    body: z.strictObject({ to: typedLogin }),
    answer: z.object({ login: z.string(), name: z.string() }),
  },
  "POST /api/v1/me/transfers": {
    summary: {
      en: "Transfer some of my credit to another user",
      fr: "Transférer une partie de mon crédit à une autre personne",
    },
    subject: "me",
    who: "person",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    body: z.strictObject({ to: typedLogin, amount }),
    answer: z.object({ balance: moneyOut, toName: z.string().exactOptional() }),
  },
  "GET /api/v1/transfers": {
    summary: {
      en: "Whether credit transfers between users are enabled",
      fr: "L'état d'activation des transferts de crédit entre utilisateurs",
    },
    permission: "settings.change",
    answer: z.object({ open: z.boolean() }),
  },
  "PUT /api/v1/transfers": {
    summary: {
      en: "Enable or disable credit transfers between users",
      fr: "Activer ou désactiver les transferts de crédit entre utilisateurs",
    },
    permission: "settings.change",
    ...usualSafeguards,
    body: z.strictObject({ open: z.boolean() }),
    answer: done,
  },
});
