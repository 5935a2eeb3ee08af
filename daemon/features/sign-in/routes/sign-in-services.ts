// Services outside the box where people sign in: CAS, OpenID Connect, SAML.
import { z } from "zod";
import { namePattern, type ProviderName } from "../../../domain/ids.ts";
import { matchedFields, providerKinds } from "../../../domain/identity-provider.ts";
import { defineRoutes } from "../../../http/route.ts";
import { done, longText, version } from "../../../http/schemas/shapes.ts";

const params = z.object({
  service: z
    .string()
    .regex(namePattern)
    .transform((value) => value as ProviderName),
});

const optional = (most: number) => z.string().trim().max(most).exactOptional();

/** Fields that people type; an empty one is taken away. */
const changeable = {
  title: optional(64),
  client: optional(256),
  issuer: optional(1024),
  certificate: optional(20_000),
  signOut: optional(1024),
  attribute: optional(256),
  finds: z.enum(matchedFields).exactOptional(),
  domain: optional(253),
  addsPeople: z.boolean().exactOptional(),
  offered: z.boolean().exactOptional(),
};

export const signInServiceView = z
  .object({
    name: z.string(),
    kind: z.enum(providerKinds),
    address: z.string(),
    ...changeable,
    finds: z.enum(matchedFields),
    addsPeople: z.boolean(),
    offered: z.boolean(),
    /** Says that there is a client secret, which is never told. */
    secret: z.boolean(),
    /** Addresses of the boxes that the service has to know; absent: they have no public name yet. */
    register: z.object({ answer: z.string(), entity: z.string(), signOut: z.string() }).exactOptional(),
    version,
  })
  .meta({ id: "SignInService" });
export type SignInServiceView = z.output<typeof signInServiceView>;

export const signInTrialView = z
  .object({
    /** Name that the service gave the person. */
    named: z.string(),
    facts: z.array(z.object({ name: z.string(), values: z.array(z.string()) })),
    /** User whom it signs in; absent: none. */
    user: z.object({ login: z.string(), name: z.string() }).exactOptional(),
  })
  .meta({ id: "SignInTrial" });

export const signInServiceRoutes = defineRoutes({
  "GET /api/v1/sign-in-services": {
    summary: { en: "Services where people sign in", fr: "Les services où l'on se connecte" },
    subject: "people",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ services: z.array(signInServiceView) }),
  },
  "PUT /api/v1/sign-in-services/{service}": {
    summary: {
      en: "Add or change a sign-in service. A field that is not given stays as it is",
      fr: "Ajouter ou modifier un service de connexion. Un champ qui n'est pas donné reste comme il est",
    },
    subject: "people",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    body: z.strictObject({
      kind: z.enum(providerKinds).exactOptional(),
      address: z.string().trim().max(1024).exactOptional(),
      /** SAML: the provider's description, from which address, id and certificates are read. */
      metadata: z.string().trim().max(60_000).exactOptional(),
      secret: longText.exactOptional(),
      ...changeable,
      version: version.exactOptional(),
    }),
    answer: signInServiceView,
  },
  "DELETE /api/v1/sign-in-services/{service}": {
    summary: { en: "Remove a sign-in service", fr: "Supprimer un service de connexion" },
    subject: "people",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: done,
  },
  "GET /api/v1/sign-in-services/{service}/trial": {
    summary: {
      en: "Answer of the service to the trial that this browser has just made",
      fr: "La réponse du service à l'essai que ce navigateur vient de faire",
    },
    subject: "people",
    who: "operator",
    permission: "settings.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params,
    answer: signInTrialView,
  },
});
