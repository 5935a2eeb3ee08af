// API routes that tell who still prints without TLS, and allow single devices to.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, time } from "#http/schemas/shapes.ts";

const plainPrinting = z
  .object({
    open: z
      .boolean()
      .describe("Whether IPP is answered without TLS to everybody, which only a box without TLS does."),
    tls: z.boolean().describe("Whether this box takes jobs over TLS."),
    allowed: z
      .array(z.object({ address: z.string(), allowedAt: time }))
      .describe("The devices that may print without TLS."),
    refused: z
      .array(z.object({ address: z.string(), lastAt: time }))
      .describe("The devices that this box told to encrypt, and that did not come back."),
    since: time.describe("The time from which the list is complete."),
    senders: z
      .array(
        z.object({
          address: z.string(),
          user: z
            .object({ login: z.string(), name: z.string() })
            .exactOptional()
            .describe("Absent if the jobs had no owner."),
          protocol: z.string().describe('"ipp", "lpd" or "socket".'),
          queue: z.string().describe("The queue of the last job."),
          jobs: z.int(),
          lastAt: time,
        }),
      )
      .describe("One entry for each computer, user and protocol, the latest first."),
  })
  .meta({ id: "PlainPrinting" });
export type PlainPrintingView = z.output<typeof plainPrinting>;

const device = z.object({ address: z.string().min(2).max(64).describe("The IP address of the device.") });

export const encryptionRoutes = defineRoutes("jobs", {
  "GET /api/v1/plain-printing": {
    summary: {
      en: "Who sent jobs to this box without encryption lately",
      fr: "Qui a récemment envoyé des impressions à ce boîtier sans chiffrement",
    },
    permission: "jobs.see",
    answer: plainPrinting,
  },
  "PUT /api/v1/plain-printing/devices/{address}": {
    summary: {
      en: "Allow one device to print without encryption",
      fr: "Autoriser un appareil à imprimer sans chiffrement",
    },
    permission: "settings.change",
    ...usualSafeguards,
    params: device,
    answer: done,
  },
  "DELETE /api/v1/plain-printing/devices/{address}": {
    summary: {
      en: "Demand encryption of a device again, or forget that it was refused",
      fr: "Exiger de nouveau le chiffrement d'un appareil, ou oublier qu'il a été refusé",
    },
    permission: "settings.change",
    ...usualSafeguards,
    params: device,
    answer: done,
  },
});
