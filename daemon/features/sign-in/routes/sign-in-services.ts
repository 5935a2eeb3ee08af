// Routes that configure external sign-in services: CAS, OpenID Connect and SAML.

import { z } from "zod";
import type { MetadataRead } from "#domain/access/identity-provider.ts";
import { matchedFields, metadataProblems, providerKinds } from "#domain/access/identity-provider.ts";
import { namePattern, type ProviderName } from "#domain/ids.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import { done, longText, time, version } from "#http/schemas/shapes.ts";
import { adviceCodes } from "../providers/advice-codes.ts";
import type { ServiceProviderUrls } from "../providers/protocol.ts";

const params = z.object({
  service: z
    .string()
    .regex(namePattern)
    .transform((value) => value as ProviderName),
});

const optionalText = (maxLength: number) => z.string().trim().max(maxLength).exactOptional();

/** The fields that an administrator can edit. An empty string clears a field. */
const editableFields = {
  title: optionalText(64),
  client: optionalText(256).describe("The client id that the service gave to the box."),
  issuer: optionalText(1024),
  certificate: optionalText(20_000),
  signOut: optionalText(1024),
  signsRequests: z
    .boolean()
    .exactOptional()
    .describe("SAML: whether the box signs its requests. A new service does."),
  metadataAddress: optionalText(1024).describe(
    "SAML: the address of the provider's metadata, or of a federation's list, in which `issuer` chooses.",
  ),
  metadataCertificate: optionalText(20_000).describe(
    "SAML: the certificate with which that metadata must be signed. A list needs one.",
  ),
  attribute: optionalText(256),
  groupsAttribute: optionalText(256),
  departmentAttribute: optionalText(256),
  finds: z
    .enum(matchedFields)
    .exactOptional()
    .describe("The user's field that is compared with the name from the service."),
  domain: optionalText(253),
  fenced: z
    .boolean()
    .exactOptional()
    .describe("Whether people of other domains and tenants are refused. A new domain turns this on."),
  otherDomains: z
    .array(
      z
        .string()
        .trim()
        .max(253)
        .regex(/^[^\s@,]+$/),
    )
    .max(50)
    .exactOptional()
    .describe("Domains whose people are let in as well."),
  addsPeople: z
    .boolean()
    .exactOptional()
    .describe("Whether a first sign-in creates a user who does not exist."),
  offered: z.boolean().exactOptional(),
  forOperators: z
    .boolean()
    .exactOptional()
    .describe("Whether the service may sign in people who have a role. A new one may not."),
};

export const signInServiceView = z
  .object({
    name: z.string(),
    kind: z.enum(providerKinds),
    address: z.string(),
    ...editableFields,
    finds: z
      .enum(matchedFields)
      .describe("The user's field that is compared with the name from the service."),
    addsPeople: z.boolean().describe("Whether a first sign-in creates a user who does not exist."),
    offered: z.boolean(),
    forOperators: z
      .boolean()
      .describe("Whether the service may sign in people who have a role. A new one may not."),
    onlyLinkedOperators: z
      .literal(true)
      .exactOptional()
      .describe(
        "Until `forOperators` is set, only those who already use the service may sign in with a role.",
      ),
    secret: z.boolean().describe("Whether a client secret is stored. The secret itself is never returned."),
    register: z
      .object({
        answer: z.string(),
        entity: z.string(),
        signOut: z.string(),
        afterSignOut: z.string(),
        start: z.string(),
      } satisfies ShapeOf<ServiceProviderUrls>)
      .exactOptional()
      .describe("The box's URLs to register at the service. Absent until the box has a public name."),
    metadataRead: z
      .object({
        at: time,
        validUntil: time.exactOptional(),
        failed: z.object({ at: time, problem: z.enum(metadataProblems), told: z.string() }).exactOptional(),
      } satisfies ShapeOf<MetadataRead>)
      .exactOptional()
      .describe(
        "When the metadata was last read from its address, until when it is valid, and why the last attempt failed.",
      ),
    problem: z.string().exactOptional().describe("Why sign-ins with an offered service fail at this box."),
    version,
  })
  .meta({ id: "SignInService" });
export type SignInServiceView = z.output<typeof signInServiceView>;

export const signInTrialView = z
  .object({
    named: z.string().describe("The name by which the sign-in service identified the person."),
    facts: z.array(z.object({ name: z.string(), values: z.array(z.string()) })),
    user: z
      .object({ login: z.string(), name: z.string() })
      .exactOptional()
      .describe("The user that this sign-in maps to. Absent if no user matches."),
    groups: z.array(z.string()).exactOptional().describe("The groups that this sign-in would give the user."),
    department: z.string().exactOptional(),
    advice: z
      .array(z.object({ code: z.enum(adviceCodes), value: z.string().exactOptional(), text: z.string() }))
      .exactOptional()
      .describe("What has to be changed, at the service or here."),
    signOut: z.string().exactOptional().describe("SAML: the address to open in order to test signing out."),
  })
  .meta({ id: "SignInTrial" });
export type SignInTrialView = z.output<typeof signInTrialView>;

export const signInServiceRoutes = defineRoutes("people", {
  "GET /api/v1/sign-in-services": {
    summary: {
      en: "The configured single sign-on services",
      fr: "Les services d'authentification unique configurés",
    },
    permission: "settings.change",
    answer: z.object({ services: z.array(signInServiceView) }),
  },
  "PUT /api/v1/sign-in-services/{service}": {
    summary: {
      en: "Add or change a sign-in service. Omitted fields are kept",
      fr: "Ajouter ou modifier un service de connexion. Les champs omis sont conservés",
    },
    permission: "settings.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      kind: z.enum(providerKinds).exactOptional(),
      address: z.string().trim().max(1024).exactOptional(),
      metadata: z
        .string()
        .trim()
        .max(60_000)
        .exactOptional()
        .describe("The SAML provider's metadata, from which its address, id and certificates are read."),
      secret: longText.exactOptional(),
      ...editableFields,
      version: version.exactOptional(),
    }),
    answer: signInServiceView,
  },
  "DELETE /api/v1/sign-in-services/{service}": {
    summary: { en: "Remove a sign-in service", fr: "Supprimer un service de connexion" },
    permission: "settings.change",
    ...usualSafeguards,
    rehearsable: true,
    params,
    answer: done,
  },
  "POST /api/v1/sign-in-services/{service}/refresh": {
    summary: {
      en: "Read a SAML service's metadata from its address now",
      fr: "Relire maintenant les métadonnées d'un service SAML à leur adresse",
    },
    permission: "settings.change",
    ...usualSafeguards,
    params,
    answer: signInServiceView,
  },
  "GET /api/v1/sign-in-services/{service}/trial": {
    summary: {
      en: "The result of this browser's last test of a sign-in service",
      fr: "Le résultat du dernier test d'un service de connexion par ce navigateur",
    },
    permission: "settings.change",
    params,
    answer: signInTrialView,
  },
});
