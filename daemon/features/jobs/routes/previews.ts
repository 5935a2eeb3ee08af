// API routes for the preview of a held job's sides, in the portal and on a terminal's touch screen.
import { z } from "zod";
import { defineRoutes } from "#http/route.ts";
import { jobRef, printerName } from "#http/schemas/shapes.ts";

const side = z.coerce
  .number()
  .int()
  .min(1)
  .max(100_000)
  .default(1)
  .describe("Beyond the last side, the last is shown.");

const sidePreviewView = z.object({
  side: z.int().describe("The side that is shown, from 1."),
  sides: z.int().describe("The sides of one copy."),
  firstSide: z
    .int()
    .describe("The first side that will print. Above 1 only for the rest of a stopped print."),
  colorSides: z.array(z.int()).describe("The sides that are charged as colour."),
  png: z.string().describe("The picture of the side, in Base64."),
  hasEdge: z.boolean().describe("The picture shades the edge that the printer cannot print."),
});
export type SidePreviewView = z.output<typeof sidePreviewView>;

export const myPreviewRoutes = defineRoutes("me", {
  "GET /api/v1/me/jobs/{job}/preview": {
    summary: {
      en: "A side of one of my held jobs, as a printer would print it",
      fr: "Une face d'une de mes impressions en attente, telle qu'une imprimante la sortirait",
    },
    who: "person",
    permission: "account-or-visit",
    params: z.object({ job: jobRef }),
    query: z.object({ printer: printerName, side }),
    answer: sidePreviewView,
  },
});

export const kioskPreviewRoutes = defineRoutes("screen", {
  "GET /api/v1/kiosk/jobs/{job}/preview": {
    summary: {
      en: "A side of the document whose options are open on this screen, as it would print with them",
      fr: "Une face du document dont les options sont ouvertes à cet écran, telle qu'elle sortirait avec elles",
    },
    who: "kiosk",
    params: z.object({ job: jobRef }),
    query: z.object({ side }),
    answer: sidePreviewView,
  },
});
