// Routes by which a browser signs in and out.
import { z } from "zod";
import { permissions } from "../../../domain/permissions.ts";
import { defineRoutes } from "../../../http/route.ts";
import { done, typedLogin } from "../../../http/schemas/shapes.ts";

export const sessionView = z
  .object({
    login: z.string(),
    name: z.string(),
    roles: z.array(z.string()),
    /** The user has a role, and may use it once they have set up a second factor. */
    needsSecondFactor: z.literal(true).exactOptional(),
    /** Permissions over the affairs of others, by which the console shows its pages. */
    permissions: z.array(z.enum(permissions)),
    /** The user has no account, and a page of their own. */
    visit: z.literal(true).exactOptional(),
    /** Language of the user; absent: as the page is set. */
    language: z.string().exactOptional(),
    /** To be sent as the header `quoin-csrf` with everything that changes something. */
    csrf: z.string(),
    currency: z.string(),
    /** The place's time zone. */
    zone: z.string(),
    /** Names of printers that people read, by those of their addresses. */
    printerTitles: z.record(z.string(), z.string()),
  })
  .meta({ id: "Session" });
export type SessionView = z.output<typeof sessionView>;
/** Code of an app, or a recovery code. */
export const factorCode = z.string().trim().max(40);

export const sessionRoutes = defineRoutes({
  "POST /api/v1/session": {
    summary: {
      en: "Sign in. Sets a cookie no script can read",
      fr: "Se connecter. Pose un cookie qu'aucun script ne peut lire",
    },
    subject: "session",
    who: "anyone",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({
      login: typedLogin,
      password: z.string().min(1).max(256),
      code: factorCode.exactOptional(),
    }),
    answer: sessionView,
  },
  "POST /api/v1/session/entry": {
    summary: {
      en: "Sign in after a sign-in service has sent the browser back",
      fr: "Se connecter après le retour d'un service de connexion",
    },
    subject: "session",
    who: "anyone",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    /** `proof`: was behind the # of the address to which the browser was sent back. */
    body: z.strictObject({ proof: z.string().min(1).max(100), code: factorCode.exactOptional() }),
    answer: sessionView,
  },
  "POST /api/v1/session/proof": {
    summary: {
      en: "Prove again that it is me, by my password or a code of my app: large amounts ask for it",
      fr: "Prouver encore que c'est moi, par mon mot de passe ou un code de mon application : les gros montants le demandent",
    },
    subject: "session",
    who: "person",
    permission: "account",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ secret: z.string().min(1).max(256) }),
    answer: done,
  },
  "GET /api/v1/session/services": {
    summary: { en: "Services at which people can sign in", fr: "Les services où l'on peut se connecter" },
    subject: "session",
    who: "anyone",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ services: z.array(z.object({ name: z.string(), title: z.string() })) }),
  },
  "GET /api/v1/session": {
    summary: { en: "Who is signed in", fr: "Qui est connecté" },
    subject: "session",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: sessionView,
  },
  "DELETE /api/v1/session": {
    summary: { en: "Sign out", fr: "Se déconnecter" },
    subject: "session",
    who: "person",
    permission: "account-or-visit",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    /** `next`: page that ends the session at the sign-in service, too. */
    answer: done.extend({ next: z.string().exactOptional() }),
  },
});
