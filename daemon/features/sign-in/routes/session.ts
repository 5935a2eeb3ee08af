// Routes by which a browser signs in and out.
import { z } from "zod";
import { permissions } from "#domain/access/role-permissions.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, optionalFlag, queryBoolean, typedLogin } from "#http/schemas/shapes.ts";
import { assertion } from "./passkey-shapes.ts";

export const sessionView = z
  .object({
    login: z.string(),
    name: z.string(),
    roles: z.array(z.string()),
    needsSecondFactor: optionalFlag.describe(
      "True if the user cannot use their role or manage their budget until they set up a second factor.",
    ),
    offersSecondFactor: optionalFlag.describe(
      "The user has a second factor or heads a budget, so the portal shows its set-up even without a role.",
    ),
    needsNewPassword: optionalFlag.describe(
      "The user's roles are withheld until an administrator sets their password anew.",
    ),
    mustChangePassword: optionalFlag.describe(
      "The user has signed in with a slip or a link. Nothing else works before `PUT /api/v1/me/password`.",
    ),
    ownDevice: optionalFlag.describe(
      "The device is the user's own, so the session does not end after a quarter of an hour without use.",
    ),
    permissions: z
      .array(z.enum(permissions))
      .describe("The user's administrative permissions, which decide the pages that the console shows."),
    scope: z
      .object({ sites: z.array(z.string()), departments: z.array(z.string()) })
      .exactOptional()
      .describe("The sites and departments to which the user's roles are limited."),
    visit: optionalFlag.describe(
      "The user is a visitor without an account, and is shown the visitors' page.",
    ),
    language: z
      .string()
      .exactOptional()
      .describe("The user's language. If absent, the page keeps its current language."),
    csrf: z
      .string()
      .describe("CSRF token. Send it in the `quoin-csrf` header of every request that changes data."),
    currency: z.string(),
    zone: z.string().describe("The site's time zone."),
    printerTitles: z
      .record(z.string(), z.string())
      .describe("Display titles of the printers, keyed by printer name."),
  })
  .meta({ id: "Session" });
export type SessionView = z.output<typeof sessionView>;
export const factorCode = z
  .string()
  .trim()
  .max(40)
  .describe("A code from an authenticator app, or a recovery code.");

export const ownDeviceAnswer = z
  .boolean()
  .exactOptional()
  .describe(
    "Whether the device is the user's own. If not, the session ends after a quarter of an hour without use. By default only a phone is.",
  );

export const sessionRoutes = defineRoutes("session", {
  "POST /api/v1/session": {
    summary: {
      en: "Sign in. Sets an HttpOnly cookie",
      fr: "Se connecter. Dépose un cookie HttpOnly",
    },
    who: "anyone",
    ...usualSafeguards,
    body: z.strictObject({
      login: typedLogin,
      password: z.string().min(1).max(256),
      ownDevice: ownDeviceAnswer,
      code: factorCode.exactOptional(),
      passkey: assertion
        .exactOptional()
        .describe(
          "Answers the options that the refusal `second-factor-needed` has as JSON in `with.passkey`.",
        ),
    }),
    answer: sessionView,
  },
  "POST /api/v1/session/entry": {
    summary: {
      en: "Complete a single sign-on after the redirect from the provider",
      fr: "Terminer une authentification unique après la redirection du fournisseur",
    },
    who: "anyone",
    ...usualSafeguards,
    body: z
      .strictObject({
        proof: z.string().min(1).max(100),
        ownDevice: ownDeviceAnswer,
        code: factorCode.exactOptional(),
        passkey: assertion.exactOptional(),
      })
      .describe("`proof` comes from the fragment of the URL that the browser was redirected back to."),
    answer: sessionView,
  },
  "POST /api/v1/session/link": {
    summary: {
      en: "Sign in with the single-use link from a password slip or a mail, to choose a password",
      fr: "Se connecter une fois avec le lien d'une fiche ou d'un e-mail, pour choisir un mot de passe",
    },
    who: "anyone",
    ...usualSafeguards,
    body: z
      .strictObject({
        link: z.string().max(200),
        ownDevice: ownDeviceAnswer,
        code: factorCode.exactOptional(),
        passkey: assertion.exactOptional(),
      })
      .describe("`link` is the fragment of the link's URL."),
    answer: sessionView,
  },
  "POST /api/v1/session/proof": {
    summary: {
      en: "Re-authenticate with my password or an authenticator code, as large amounts and access changes require",
      fr: "Se réauthentifier par mot de passe ou par code d'application, comme l'exigent les gros montants et les changements d'accès",
    },
    who: "person",
    reauthentication: "in-request",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ secret: z.string().min(1).max(256) }),
    answer: done,
  },
  "POST /api/v1/session/proof/entry": {
    summary: {
      en: "Complete a re-authentication after the redirect from the single sign-on provider",
      fr: "Terminer une réauthentification après la redirection du fournisseur d'authentification unique",
    },
    who: "person",
    reauthentication: "in-request",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ proof: z.string().min(1).max(100) }),
    answer: done,
  },
  "GET /api/v1/session/services": {
    summary: {
      en: "The single sign-on services offered on the sign-in page",
      fr: "Les services d'authentification unique proposés sur la page de connexion",
    },
    who: "anyone",
    answer: z.object({
      services: z.array(z.object({ name: z.string(), title: z.string() })),
      libraryCards: optionalFlag.describe("Set if patrons sign in with barcode and PIN."),
      directoryPasswords: optionalFlag.describe("Set if a directory checks its people's passwords."),
      resetsPasswords: optionalFlag.describe("Set if `POST /api/v1/password-reset` can mail a link."),
    }),
  },
  "GET /api/v1/session": {
    summary: { en: "The current session and its user", fr: "La session en cours et son utilisateur" },
    who: "person",
    permission: "account-or-visit",
    admitsSlip: true,
    answer: sessionView,
  },
  "DELETE /api/v1/session": {
    summary: {
      en: "Sign out. With `keepLink`, the link that a visitor got by mail stays valid",
      fr: "Se déconnecter. Avec `keepLink`, le lien qu'un visiteur a reçu par e-mail reste valable",
    },
    who: "person",
    permission: "account-or-visit",
    admitsSlip: true,
    ...usualSafeguards,
    query: z.object({ keepLink: queryBoolean.exactOptional() }),
    answer: done
      .extend({ next: z.string().exactOptional() })
      .describe("`next` is the URL to open in order to sign out at the sign-in service as well."),
  },
});
