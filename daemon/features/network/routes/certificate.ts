// API routes for the box's TLS certificate (self-issued, uploaded or from ACME), and for trusting the box's
// own authority.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { optionalFlag, text, time } from "#http/schemas/shapes.ts";

const source = z.enum(["own", "uploaded", "acme"]);

const certificateFacts = z.object({
  subject: z.string(),
  issuer: z.string(),
  names: z.array(z.string()).describe("The DNS names and IP addresses that the certificate is valid for."),
  // Start and end of validity.
  from: time,
  until: time,
  expired: optionalFlag.describe("Set once `until` has passed by the clock of the box."),
  fingerprint: z.string().describe("SHA-256 as browsers show it."),
  end: z
    .enum(["self", "public", "given", "open"])
    .describe(
      "Where the certificate's chain of issuers ends. `self`: the certificate is self-signed. `public`: at a publicly trusted authority. `given`: at an authority that was uploaded with it. `open`: at an issuer whose certificate is missing.",
    ),
});

const acme = z.object({
  directory: z.string().describe("The URL of the ACME server's directory."),
  email: z.string(),
  names: z.array(z.string()),
  keyId: z.string().exactOptional(),
  root: z.boolean().describe("True if a root certificate for the ACME server itself was configured."),
  step: z
    .enum(["directory", "account", "order", "proof", "certificate"])
    .exactOptional()
    .describe("The step that the running request for a certificate from the ACME server has reached."),
  problem: z.string().exactOptional().describe("Reason of the last failure, as a sentence."),
  failures: z.int(),
  nextAt: time.exactOptional(),
});

const constraints = z
  .object({
    domains: z.array(z.string()).describe("The permitted DNS names, each with the names below it."),
    networks: z.array(z.string()),
    addedNames: z
      .array(z.string())
      .describe("The box's names that devices with an earlier certificate of the authority do not accept."),
    wasUnconstrained: z
      .boolean()
      .describe("True if an earlier certificate of the authority permits every name."),
    reissuedAt: time
      .exactOptional()
      .describe("When the current certificate of the authority replaced an earlier one."),
  })
  .describe("The name constraints of the box's authority.");

const stoppedComputers = z
  .array(
    z.object({
      host: z.string(),
      until: time.describe("When the remembered certificate ends."),
      addresses: z.array(z.string()),
      hasOthers: z.boolean().describe("There may be computers that are not listed."),
      sentence: z.string(),
      command: z.string().describe("Makes a Linux computer forget the certificate."),
    }),
  )
  .describe("The computers whose CUPS refuses the new certificate, by host.");

export const plainTraffic = ["pages", "programs", "ipp", "lpd", "printers", "ftp", "smtp", "syslog"] as const;
export type PlainTraffic = (typeof plainTraffic)[number];

const certificateView = z
  .object({
    source,
    inForce: certificateFacts
      .exactOptional()
      .describe("The certificate in use; absent if no listener of this box uses TLS."),
    authority: certificateFacts.exactOptional(),
    constraints: constraints.exactOptional(),
    acme: acme.exactOptional(),
    names: z.array(z.string()).describe("Host names that the operator configured for all boxes."),
    local: z
      .string()
      .exactOptional()
      .describe("The box's name quoin-XXXX.local, if it is announced on the local network."),
    encryptedOrigin: z
      .string()
      .exactOptional()
      .describe("Where the pages have a certificate that browsers trust."),
    unencrypted: z.array(z.enum(plainTraffic)).describe("What this box's settings let travel unencrypted."),
    stoppedComputers,
    apart: optionalFlag.describe("This box does not share the other boxes' certificate."),
  })
  .meta({ id: "Certificate" });
export type CertificateView = z.output<typeof certificateView>;

const file = z
  .base64()
  .min(1)
  .max(60_000)
  .describe("A certificate or key file, in base64. A whole request is limited to 64 KB.");
const upload = z.strictObject({
  files: z.array(file).min(1).max(8),
  passphrase: z.string().max(256).default(""),
});
const orderedNames = z.array(z.string().trim().toLowerCase().max(253)).min(1).max(20);

const acmeOrder = z.strictObject({
  directory: z.string().trim().max(500).describe("The URL of the ACME server's directory."),
  email: z.string().trim().max(200),
  names: orderedNames.describe("The DNS names to certify. The first is the one shown to users."),
  keyId: text
    .exactOptional()
    .describe("External account binding: the key id issued by the ACME server's operator."),
  hmac: z.string().trim().max(400).exactOptional().describe("The HMAC key that was issued with `keyId`."),
  root: z
    .string()
    .max(20_000)
    .exactOptional()
    .describe("The root certificate (PEM) for verifying the ACME server, if it is not publicly trusted."),
  agreed: z.literal(true).describe("Accepts the ACME server's terms of service."),
});
export type AcmeOrderBody = z.output<typeof acmeOrder>;

const change = z
  .discriminatedUnion("source", [
    z.strictObject({ source: z.literal("own") }),
    upload.extend({ source: z.literal("uploaded") }),
    z.strictObject({ source: z.literal("acme"), names: orderedNames }),
  ])
  .describe("A change of the certificate, which is not made.");
export type CertificateChangeBody = z.input<typeof change>;

export const certificateRoutes = defineRoutes("certificate", {
  "GET /api/v1/certificate": {
    summary: {
      en: "The active TLS certificate, and any pending order",
      fr: "Le certificat TLS actif, et la commande éventuellement en cours",
    },
    permission: "settings.change",
    answer: certificateView,
  },
  "POST /api/v1/certificate/preview": {
    summary: {
      en: "Check what new host names, addresses or another certificate would mean for devices",
      fr: "Vérifier l'effet de nouveaux noms, d'adresses ou d'un autre certificat sur les appareils",
    },
    permission: "settings.change",
    ...usualSafeguards,
    body: z
      .strictObject({ hosts: z.string().max(12_000).default(""), change: change.exactOptional() })
      .describe("`hosts` are separated by spaces, commas or line breaks."),
    answer: z.object({
      outside: z.array(z.object({ host: z.string(), sentence: z.string() })),
      stoppedComputers: stoppedComputers.exactOptional(),
    }),
  },
  "PUT /api/v1/certificate": {
    summary: {
      en: "Install a TLS certificate at all boxes, with its chain and key, as PEM, DER or PFX files in any order",
      fr: "Installer un certificat TLS sur tous les boîtiers, avec sa chaîne et sa clé, en fichiers PEM, DER ou PFX dans un ordre quelconque",
    },
    permission: "settings.change",
    ...usualSafeguards,
    audit: { act: "certificate set", when: "after" },
    body: upload,
    answer: certificateView,
  },
  "DELETE /api/v1/certificate": {
    summary: {
      en: "Revert to the box's own certificate. Deletes an uploaded certificate and its key, and stops ACME renewals",
      fr: "Revenir au certificat du boîtier. Supprime le certificat importé et sa clé, et arrête les renouvellements ACME",
    },
    permission: "settings.change",
    ...usualSafeguards,
    audit: { act: "certificate removed", when: "after" },
    answer: certificateView,
  },
  "PUT /api/v1/certificate/acme": {
    summary: {
      en: "Order a certificate from an ACME server and renew it automatically. Responds before it is issued",
      fr: "Commander un certificat à un serveur ACME et le renouveler automatiquement. Répond avant son émission",
    },
    permission: "settings.change",
    ...usualSafeguards,
    audit: { act: "certificate ordered", when: "after" },
    body: acmeOrder,
    answer: certificateView,
  },
  "POST /api/v1/certificate/acme/order": {
    summary: {
      en: "Retry the ACME certificate order now",
      fr: "Relancer maintenant la commande de certificat ACME",
    },
    permission: "settings.change",
    ...usualSafeguards,
    audit: { act: "certificate ordered", when: "after" },
    answer: certificateView,
  },
  "GET /api/v1/trust": {
    summary: {
      en: "Whether the box uses its own certificate authority, and that authority's details",
      fr: "Indiquer si le boîtier utilise sa propre autorité de certification, et laquelle",
    },
    who: "anyone",
    answer: z.object({
      box: z.string(),
      source,
      https: z
        .string()
        .exactOptional()
        .describe("HTTPS address of the web pages; absent if the box has none."),
      authority: certificateFacts.pick({ subject: true, fingerprint: true, until: true }).exactOptional(),
    }),
  },
});
