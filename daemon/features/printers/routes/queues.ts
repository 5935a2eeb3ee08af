// Routes of queues: the addresses that users print to.

import { z } from "zod";
import { isOneSite } from "#domain/access/address-range.ts";
import { identityStrengths } from "#domain/jobs/job.ts";
import { heldJobReports, maxQueuePrinters, queueModes } from "#domain/printers/printing.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import {
  done,
  maxSettingsBodyBytes,
  printerName,
  queryBoolean,
  queueName,
  sharedMark,
  version,
} from "#http/schemas/shapes.ts";
import { queueDriver, queueDriverIn } from "./drivers.ts";
import { queueDefaults } from "./print-options.ts";
import { titleIn } from "./printer-settings.ts";
import { title } from "./printers.ts";

const trustedComputer = z.union([z.ipv4(), z.ipv6(), z.cidrv4(), z.cidrv6()]).refine(isOneSite);

const release = z
  .enum(["manual", "automatic"])
  .describe("What a card tap does for users with no preference: list their jobs, or print them.");

const mode = z
  .enum(queueModes)
  .describe("`direct`: prints at once. `pull`: waits for a card. `tracked`: is recorded, and never held.");

const raw = z
  .boolean()
  .exactOptional()
  .describe(
    "Documents pass unchanged but for the names in their headers, also those that cannot be counted.",
  );

const least = z
  .enum(identityStrengths)
  .describe("The least certainty about a sender at which a job gets an owner.");

const tell = z
  .enum(heldJobReports)
  .describe("The state that clients are told for a held job. `auto` chooses by the client.");

export const queueView = z
  .object({
    name: z.string(),
    shared: sharedMark,
    mode,
    printers: z.array(z.string()),
    title: title.exactOptional(),
    trustedComputers: z.array(z.string()).describe("Addresses and networks whose user names are trusted."),
    release,
    least,
    tell,
    closed: z.boolean().describe("Accepts no jobs until it is reopened."),
    paused: z.boolean().describe("Holds all jobs, or only new ones, until it is resumed."),
    driver: queueDriver.exactOptional(),
    raw,
    default: z.boolean(),
    defaults: queueDefaults.describe("Default print options."),
    uri: z.string(),
    secureUri: z
      .string()
      .exactOptional()
      .describe(
        "The same address over TLS, which is the one to give to computers. Absent if the box has no TLS.",
      ),
    version,
  })
  .meta({ id: "Queue" });
export type QueueView = z.output<typeof queueView>;

const queue = z.object({ queue: queueName });

const dnsName = z
  .string()
  .trim()
  .toLowerCase()
  .max(200)
  .regex(/^(?:[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$/);

export const queueRoutes = defineRoutes("queues", {
  "GET /api/v1/queues": {
    summary: { en: "Every queue, with its address", fr: "Toutes les files, avec leur adresse" },
    permission: "printers.see",
    answer: z.object({ queues: z.array(queueView) }),
  },
  "PUT /api/v1/queues/{queue}": {
    summary: {
      en: "Add or change a queue. Omitted optional fields are kept; for a new queue `least` is `named` and `tell` is `auto`",
      fr: "Ajouter ou modifier une file. Les champs facultatifs omis sont conservés ; pour une nouvelle file, `least` vaut `named` et `tell` vaut `auto`",
    },
    permission: "equipment.change",
    ...usualSafeguards,
    params: queue,
    maxBodyBytes: maxSettingsBodyBytes,
    body: z.strictObject({
      mode,
      printers: z
        .array(printerName)
        .min(1)
        .max(maxQueuePrinters)
        .describe("A direct or tracked queue with several printers is a pool."),
      title: titleIn,
      trustedComputers: z
        .array(trustedComputer)
        .max(maxQueuePrinters)
        .exactOptional()
        .describe("Computers that sign people in: the user name they give is trusted as a sign-in."),
      least: least.exactOptional(),
      tell: tell.exactOptional(),
      release: release.exactOptional(),
      closed: z.boolean().exactOptional(),
      paused: z.boolean().exactOptional(),
      defaults: queueDefaults
        .exactOptional()
        .describe("The complete set of default print options; empty: none."),
      driver: queueDriverIn
        .exactOptional()
        .describe("The files of this driver pass to its printers unconverted; false: all are converted."),
      raw,
      makeDefault: z.boolean().default(false),
      version: version.exactOptional(),
    }),
    answer: queueView,
  },
  "GET /api/v1/queues/zone": {
    summary: {
      en: "DNS zone records that advertise the queues to networks without multicast",
      fr: "Les enregistrements de zone DNS qui annoncent les files aux réseaux sans multicast",
    },
    permission: "queues.change",
    answer: z.object({ zone: z.string().describe("The records, as a DNS zone file.") }),
  },
  "POST /api/v1/queues/zone/check": {
    summary: {
      en: "Check that the network's DNS server has the queues' records in the devices' search domain",
      fr: "Vérifier que le serveur DNS du réseau publie les enregistrements des files dans le domaine de recherche des appareils",
    },
    permission: "queues.change",
    ...usualSafeguards,
    body: z.strictObject({ domain: dnsName }),
    answer: z.object({
      found: z.boolean(),
      lines: z.array(z.object({ ok: z.boolean(), sentence: z.string() })),
    }),
  },
  "GET /api/v1/queues/addresses": {
    summary: {
      en: "The queues' print URLs, for the page that adds a printer",
      fr: "Les adresses où imprimer, pour la page qui ajoute une imprimante",
    },
    who: "anyone",
    answer: z.object({
      queues: z.array(z.object({ name: z.string(), uri: z.string(), default: z.boolean() })),
    }),
  },
  "GET /api/v1/queues/{queue}/windows-scripts": {
    summary: {
      en: "PowerShell scripts with which Intune or Group Policy adds a queue to Windows computers, and removes it",
      fr: "Les scripts PowerShell par lesquels Intune ou une stratégie de groupe ajoute une file aux postes Windows, et la retire",
    },
    permission: "equipment.change",
    params: queue,
    query: z.object({
      host: dnsName.exactOptional().describe("Name or IPv4 address at which the computers reach the box."),
    }),
    answer: z.object({
      uri: z.string(),
      scripts: z.array(z.object({ file: z.string(), text: z.string() })),
      smallWindow: z
        .object({ origin: z.string(), files: z.array(z.object({ file: z.string(), text: z.string() })) })
        .exactOptional()
        .describe(
          "Policies with which Edge and Chrome open the small window at sign-in. Absent without HTTPS.",
        ),
      lacks: z
        .enum(["name", "certificate"])
        .exactOptional()
        .describe("What the site needs so that the scripts still work after a box is replaced."),
    }),
  },
  "DELETE /api/v1/queues/{queue}": {
    summary: { en: "Remove a queue", fr: "Retirer une file" },
    permission: "equipment.change",
    ...usualSafeguards,
    rehearsable: true,
    params: queue,
    query: z.object({
      ifEmpty: queryBoolean.exactOptional().describe("Refuse while documents wait or print there."),
      successor: queueName
        .exactOptional()
        .describe("The queue that gets its waiting documents, and becomes the default one if this one is."),
    }),
    answer: done,
  },
});
