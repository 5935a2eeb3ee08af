// Routes for printer manufacturers' drivers. They cover the driver that a queue is tied to, test documents
// produced by a driver, and overruns (unconverted jobs that printed more than was reserved for them).
import { z } from "zod";
import { driverOptions, removedCommands } from "#domain/jobs/driver-file.ts";
import {
  commandMeanings,
  driverColors,
  driverLanguages,
  maxDriverCodeLength,
  maxDriverCommands,
} from "#domain/printers/queue-driver.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, printerName } from "#http/schemas/shapes.ts";

const driverFields = {
  name: z.string().trim().min(1).max(200),
  language: z.enum(driverLanguages).describe("The driver's output format."),
  colors: z.enum(driverColors).exactOptional().describe("Colours of its printers; absent: as they report."),
  commands: z
    .array(
      z.object({ means: z.enum(commandMeanings), code: z.string().trim().min(1).max(maxDriverCodeLength) }),
    )
    .max(maxDriverCommands)
    .readonly()
    .exactOptional()
    .describe(
      "The PJL or PostScript that its PPD gives for each choice; &copies; stands for the number of copies.",
    ),
};

export const queueDriver = z
  .object({
    ...driverFields,
    printers: z.array(z.string()).describe("Printers that get its files unconverted."),
  })
  .meta({ id: "QueueDriver" });
export type QueueDriverView = z.output<typeof queueDriver>;

export const queueDriverIn = z.union([
  z.strictObject({
    ...driverFields,
    printers: z.array(printerName).max(64).exactOptional().describe("Absent: all printers of the queue."),
  }),
  z.literal(false),
]);

const overrun = z
  .object({
    job: z.string(),
    login: z.string().exactOptional(),
    userName: z.string().exactOptional(),
    printer: z.string(),
    counted: z.int(),
    reserved: z.int(),
    at: z.number(),
  })
  .meta({ id: "Overrun" });
export type OverrunView = z.output<typeof overrun>;

export const driverRoutes = defineRoutes("queues", {
  "POST /api/v1/print-servers/driver-trials": {
    summary: {
      en: "Inspect a file that a printer driver wrote, as a queue would. Prints and keeps nothing",
      fr: "Examiner un fichier écrit par un pilote, comme le ferait une file. N'imprime et ne garde rien",
    },
    who: "operator",
    permission: "queues.change",
    ...usualSafeguards,
    answer: z.object({
      format: z.string(),
      impressions: z.int(),
      options: z.array(z.enum(driverOptions)),
      removed: z
        .array(z.enum(removedCommands))
        .describe("Kinds of commands that would not reach the printer."),
      original: z.boolean().describe("A queue that is tied to the driver would pass it on unconverted."),
    }),
    document: ["application/octet-stream"],
  },
  "GET /api/v1/overruns": {
    summary: {
      en: "Pass-through driver jobs that printed more pages than were reserved. Their users' files are now converted",
      fr: "Les fichiers de pilote qui ont imprimé plus de pages que prévu. Les fichiers de leurs auteurs sont désormais convertis",
    },
    who: "operator",
    permission: "queues.change",
    answer: z.object({ overruns: z.array(overrun) }),
  },
  "DELETE /api/v1/overruns/{job}": {
    summary: {
      en: "Clear a page overrun, so that its user's driver files pass through unconverted again",
      fr: "Classer un dépassement : les fichiers de cette personne passent de nouveau sans conversion",
    },
    who: "operator",
    permission: "queues.change",
    ...usualSafeguards,
    params: z.object({ job: z.string().min(1).max(200) }),
    answer: done,
  },
});
