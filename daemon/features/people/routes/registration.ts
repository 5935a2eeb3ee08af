// API routes for self-registration: the user receives a code by mail, and confirms it to create the account.
import { z } from "zod";
import { ownDeviceAnswer, sessionView } from "#features/sign-in/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { login, longText, newPassword, text } from "#http/schemas/shapes.ts";

export const registrationRoutes = defineRoutes("session", {
  "GET /api/v1/registration": {
    summary: {
      en: "Whether self-registration is enabled, and the accepted mail domains",
      fr: "L'état d'activation de l'inscription libre, et les domaines e-mail acceptés",
    },
    who: "anyone",
    answer: z.object({ open: z.boolean(), domains: z.array(z.string()) }),
  },
  "POST /api/v1/registration": {
    summary: {
      en: "Send a code to a mail address, for a new account",
      fr: "Envoyer un code à une adresse e-mail, pour un nouveau compte",
    },
    who: "anyone",
    ...usualSafeguards,
    body: z.strictObject({ login, name: text, email: z.email().max(254) }),
    answer: z
      .object({ token: z.string() })
      .describe("The client sends `token` back together with the code from the mail."),
  },
  "POST /api/v1/registration/confirmation": {
    summary: {
      en: "Create an account with the mailed code, and sign in. Sets an HttpOnly cookie",
      fr: "Créer un compte avec le code reçu, et se connecter. Dépose un cookie HttpOnly",
    },
    who: "anyone",
    ...usualSafeguards,
    body: z.strictObject({
      token: longText,
      code: z.string().trim().min(1).max(16),
      password: newPassword,
      ownDevice: ownDeviceAnswer,
    }),
    answer: sessionView,
  },
});
