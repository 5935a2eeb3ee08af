// API routes that offer a cheaper printer for a document that a computer is about to print directly.
import { z } from "zod";
import { maxTicketCopies } from "../../../domain/jobs/document.ts";
import { defineRoutes, note } from "../../../http/route.ts";
import { jobId, moneyOut, text } from "../../../http/schemas/shapes.ts";

const job = z.object({ job: jobId });
const state = z.object({
  state: z
    .enum(["waiting", "taken", "declined"])
    .meta(
      note(
        "taken: it prints, or printed, at the other printer",
        "taken : elle s'imprime, ou s'est imprimée, à l'autre imprimante",
      ),
    ),
});

export const printOfferRoutes = defineRoutes({
  "POST /api/v1/print-offers": {
    summary: {
      en: "Offer the owner of a document (the body) a cheaper printer than the counted one: another of a queue that waits for cards. Without `job` there is no offer",
      fr: "Proposer au propriétaire d'un document (le corps) une imprimante moins chère que celle qui est comptée : une autre d'une file qui attend les cartes. Sans `job`, il n'y a pas d'offre",
    },
    subject: "queues",
    who: "operator",
    permission: "prints.count",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    query: z.strictObject({
      server: text,
      printer: text,
      login: text,
      title: text,
      copies: z.coerce.number().int().min(1).max(maxTicketCopies).default(1),
      sides: z.enum(["one-sided", "two-sided-long-edge", "two-sided-short-edge"]).default("one-sided"),
      options: z
        .string()
        .max(4000)
        .default("")
        .meta(
          note(
            "options of the job, as CUPS hands them to a backend",
            "options de l'impression, telles que CUPS les passe à un backend",
          ),
        ),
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
    summary: { en: "What became of an offer", fr: "Ce qu'est devenue une offre" },
    subject: "queues",
    who: "operator",
    permission: "prints.count",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: job,
    answer: state,
  },
  "DELETE /api/v1/print-offers/{job}": {
    summary: {
      en: "Take an offer back, unless it is taken: the computer prints the document itself",
      fr: "Retirer une offre, sauf si elle est acceptée : l'ordinateur imprime le document lui-même",
    },
    subject: "queues",
    who: "operator",
    permission: "prints.count",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: job,
    answer: state,
  },
});
