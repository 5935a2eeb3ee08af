// Makers' drivers: the driver of a queue, trial pages, and originals of which a printer counted more than was reserved.
import { z } from "zod";
import { driverOptions, removedCommands } from "../../domain/driver-file.ts";
import { driverColors, driverLanguages } from "../../domain/queue-driver.ts";
import { routes } from "./route.ts";
import { done, printerName } from "./shapes.ts";

const driverFields = {
  name: z.string().trim().min(1).max(200),
  language: z.enum(driverLanguages).describe("format of the files that it writes"),
  colors: z.enum(driverColors).exactOptional().describe("colours of its printers; absent: as they report"),
};

export const queueDriver = z
  .object({
    ...driverFields,
    printers: z.array(z.string()).describe("printers that get its files unconverted"),
  })
  .meta({ id: "QueueDriver" });
export type QueueDriverView = z.output<typeof queueDriver>;

export const queueDriverIn = z.union([
  z.strictObject({
    ...driverFields,
    printers: z.array(printerName).max(64).exactOptional().describe("absent: all printers of the queue"),
  }),
  z.literal(false),
]);

const overrun = z
  .object({
    job: z.string(),
    login: z.string().exactOptional(),
    printer: z.string(),
    counted: z.int(),
    reserved: z.int(),
    at: z.number(),
  })
  .meta({ id: "Overrun" });
export type OverrunView = z.output<typeof overrun>;

export const driverRoutes = routes({
  "POST /api/v1/print-servers/driver-trials": {
    who: "operator",
    summary: "Inspect a file that a printer driver wrote, as a queue would. Prints and keeps nothing",
    answer: z.object({
      format: z.string(),
      impressions: z.int(),
      options: z.array(z.enum(driverOptions)),
      removed: z
        .array(z.enum(removedCommands))
        .describe("kinds of commands that would not reach the printer"),
      original: z.boolean().describe("a queue that is tied to the driver would pass it on unconverted"),
    }),
    document: ["application/octet-stream"],
  },
  "GET /api/v1/overruns": {
    who: "operator",
    summary:
      "Originals of which a printer counted more pages than were reserved. The files of these users are converted",
    answer: z.object({ overruns: z.array(overrun) }),
  },
  "DELETE /api/v1/overruns/{job}": {
    who: "operator",
    summary: "Clear an overrun: the files of its user pass as originals again",
    params: z.object({ job: z.string().min(1).max(200) }),
    answer: done,
  },
});
