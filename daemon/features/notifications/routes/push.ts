// API routes for web push subscriptions, which notify a user while no page is open.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { done } from "../../../http/schemas/shapes.ts";

const endpoint = z.url().max(1_000);
const secret = (maxLength: number) =>
  z
    .string()
    .regex(/^[A-Za-z0-9_-]+$/)
    .max(maxLength);

export const pushRoutes = defineRoutes({
  "GET /api/v1/me/push": {
    summary: {
      en: "The key that a browser asks for, and the addresses of those that get my messages",
      fr: "La clé que demande un navigateur, et les adresses de ceux qui reçoivent mes messages",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ key: z.string(), endpoints: z.array(z.string()) }),
  },
  "PUT /api/v1/me/push": {
    summary: {
      en: "Show my messages in this browser, too, while no page is open",
      fr: "Afficher aussi mes messages dans ce navigateur, sans page ouverte",
    },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ endpoint, key: secret(100), auth: secret(50) }),
    answer: done,
  },
  "DELETE /api/v1/me/push": {
    summary: { en: "Show them there no more", fr: "Ne plus les y afficher" },
    subject: "me",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({ endpoint }),
    answer: done,
  },
});
