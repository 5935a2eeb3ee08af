// The trial of a release: what a terminal would answer to a person with a made-up document.

import { z } from "zod";
import { maxDocumentPages, maxTicketCopies } from "#domain/jobs/document.ts";
import { stepTopics } from "#domain/jobs/release-refusals.ts";
import { stepOutcomes, trialSizes, wayNames } from "#domain/jobs/release-step.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import {
  moneyOut,
  printerName,
  purse,
  queueName,
  sides,
  text,
  time,
  typedLogin,
} from "#http/schemas/shapes.ts";

/** The first moment of the year 2200. */
const latestTime = 7_258_118_400_000;

const step = z
  .object({
    topic: z.enum(stepTopics),
    outcome: z.enum(stepOutcomes),
    code: z.string().describe("For a step that refuses or asks, the code of the refusal."),
    facts: z.record(z.string(), z.union([z.string(), z.number()])),
    title: z.string(),
    sentence: z.string(),
  })
  .meta({ id: "ReleaseStep" });

const price = {
  price: moneyOut.describe("What the purse pays."),
  purse,
  offered: z.int().describe("Sides that quotas offer."),
};

const trialView = z
  .object({
    verdict: z.enum(["allowed", "asks", "refused"]),
    title: z.string().describe("The verdict in a few words."),
    summary: z
      .string()
      .describe(
        "What the print costs the person, or else the first change that would let it print, or else why it is refused.",
      ),
    code: z.string().exactOptional().describe("The code of the refusal or the question."),
    sentence: z.string().exactOptional(),
    queue: z.string().exactOptional(),
    cost: z.object(price).exactOptional().describe("Absent if the print is refused before it has a price."),
    steps: z.array(step),
    ways: z
      .array(
        z.object({
          way: z.enum(wayNames),
          pages: z.int().exactOptional(),
          copies: z.int().exactOptional(),
          missing: moneyOut.exactOptional(),
          ...price,
          sentence: z.string(),
          steps: z.array(step),
        }),
      )
      .describe("Changes after which the print is allowed. Each has the steps from the one that refused."),
  })
  .meta({ id: "ReleaseTrial" });
export type TrialView = z.output<typeof trialView>;

export const trialRoutes = defineRoutes("people", {
  "POST /api/v1/limits/trial": {
    summary: {
      en: "Simulate the release of a document by a user, and explain each step",
      fr: "Simuler la libération d'un document par une personne, et expliquer chaque étape",
    },
    permission: "people.see",
    ...usualSafeguards,
    body: z.strictObject({
      login: typedLogin,
      printer: printerName,
      queue: queueName
        .exactOptional()
        .describe(
          "Defaults to the printer's usual queue: not a confidential one, and a pull queue before others.",
        ),
      at: time.min(0).max(latestTime).exactOptional().describe("Defaults to now."),
      pages: z.int().min(1).max(maxDocumentPages).default(1),
      colorPages: z
        .int()
        .min(0)
        .max(maxDocumentPages)
        .default(0)
        .describe("How many of the pages have colour."),
      size: z.enum(trialSizes).default("a4"),
      sides: sides.default("one-sided"),
      copies: z.int().min(1).max(maxTicketCopies).default(1),
      title: text.exactOptional(),
      activity: text.exactOptional(),
      purse: purse.exactOptional(),
    }),
    answer: trialView,
  },
});
