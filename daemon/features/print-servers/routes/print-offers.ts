// API routes that offer a cheaper printer for a document that a computer is about to print directly.
import { z } from "zod";
import { maxTicketCopies } from "#domain/jobs/document.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { jobId, moneyOut, sides, text } from "#http/schemas/shapes.ts";

const job = z.object({ job: jobId });
const state = z.object({
  state: z
    .enum(["waiting", "taken", "declined"])
    .describe("taken: it prints, or printed, at the other printer."),
});

export const printOfferRoutes = defineRoutes("queues", {
  "POST /api/v1/print-offers": {
    summary: {
      en: "Offer a user a cheaper card-release printer for a document (the body) meant for a desk printer. `job` is absent if there is no offer",
      fr: "Proposer une imprimante à carte moins chère pour un document (le corps) destiné à une imprimante de bureau. `job` est absent s'il n'y a pas d'offre",
    },
    permission: "prints.count",
    ...usualSafeguards,
    query: z.strictObject({
      server: text,
      printer: text,
      login: text,
      title: text,
      copies: z.coerce.number().int().min(1).max(maxTicketCopies).default(1),
      sides: sides.default("one-sided"),
      options: z
        .string()
        .max(4000)
        .default("")
        .describe("Options of the job, as CUPS hands them to a backend."),
    }),
    answer: z.object({
      job: z.string().exactOptional(),
      printer: z.string().exactOptional(),
      saved: moneyOut.exactOptional(),
    }),
    hasOwnLimit: true,
    document: ["application/octet-stream"],
  },
  "GET /api/v1/print-offers/{job}": {
    summary: {
      en: "The status of an offer of a cheaper printer",
      fr: "L'état d'une offre d'imprimante moins chère",
    },
    permission: "prints.count",
    params: job,
    answer: state,
  },
  "DELETE /api/v1/print-offers/{job}": {
    summary: {
      en: "Withdraw an offer that was not accepted, so that the computer prints the document itself",
      fr: "Retirer une offre, sauf si elle est acceptée : l'ordinateur imprime le document lui-même",
    },
    permission: "prints.count",
    ...usualSafeguards,
    params: job,
    answer: state,
  },
});
