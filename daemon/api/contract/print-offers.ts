// Offers of a cheaper printer for documents that a computer is about to print by itself.
import { z } from "zod";
import type { JobId } from "../../domain/ids.ts";
import { mostCopies } from "../../domain/document.ts";
import { routes } from "./route.ts";
import { moneyOut, text } from "./shapes.ts";

const operator = { who: "operator" as const };
const job = z.object({ job: z.uuid().transform((id) => id as JobId) });
const state = z.object({
  state: z
    .enum(["waiting", "taken", "declined"])
    .describe("taken: it prints, or printed, at the other printer"),
});

export const printOfferRoutes = routes({
  "POST /api/v1/print-offers": {
    ...operator,
    summary:
      "Offer the owner of a document (the body) a cheaper printer than the counted one: another of a queue that waits for cards. Without `job` there is no offer",
    query: z.strictObject({
      server: text,
      printer: text,
      login: text,
      title: text,
      copies: z.coerce.number().int().min(1).max(mostCopies).default(1),
      sides: z.enum(["one-sided", "two-sided-long-edge", "two-sided-short-edge"]).default("one-sided"),
      options: z
        .string()
        .max(4000)
        .default("")
        .describe("options of the job, as CUPS hands them to a backend"),
    }),
    answer: z.object({
      job: z.string().exactOptional(),
      printer: z.string().exactOptional(),
      saved: moneyOut.exactOptional(),
    }),
    document: ["application/octet-stream"],
  },
  "GET /api/v1/print-offers/{job}": {
    ...operator,
    summary: "What became of an offer",
    params: job,
    answer: state,
  },
  "DELETE /api/v1/print-offers/{job}": {
    ...operator,
    summary: "Take an offer back, unless it is taken: the computer prints the document itself",
    params: job,
    answer: state,
  },
});
