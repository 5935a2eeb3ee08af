// API routes with which a user lists their cards, and adds one by its number or at a reader.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { cardNumber, cardView, done, terminalName } from "../../../http/schemas/shapes.ts";

export const myCardRoutes = defineRoutes({
  "GET /api/v1/me/cards": {
    summary: {
      en: "My cards, and where the box waits for another to be shown",
      fr: "Mes cartes, et où le boîtier attend qu'on en présente une autre",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({
      cards: z.array(cardView),
      terminals: z.array(z.string()),
      /**
       * A card enrolment in progress. `ends` is the last characters of the card just read, awaiting the
       * user's confirmation.
       */
      reading: z.object({ terminal: z.string(), ends: z.string().exactOptional() }).exactOptional(),
    }),
  },
  "POST /api/v1/me/cards": {
    summary: {
      en: "Add a card by its number; without one: the card that was just read",
      fr: "Ajouter une carte par son numéro ; sans lui : la carte qui vient d'être lue",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ number: cardNumber.exactOptional() }),
    answer: done,
  },
  "DELETE /api/v1/me/cards/{card}": {
    summary: {
      en: "Remove a card of mine: from now on it opens nothing",
      fr: "Retirer une carte à moi : elle n'ouvre plus rien",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ card: z.string().max(200) }),
    answer: done,
  },
  "POST /api/v1/me/cards/reading": {
    summary: { en: "Wait for my new card at a reader", fr: "Attendre ma nouvelle carte à un lecteur" },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ terminal: terminalName }),
    answer: done,
  },
  "DELETE /api/v1/me/cards/reading": {
    summary: {
      en: "Wait no longer; what was read is forgotten",
      fr: "Ne plus attendre ; ce qui a été lu est oublié",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: done,
  },
});
