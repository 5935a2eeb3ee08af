// Windows print servers whose queues print through a box; and logs of what servers and computers print by themselves.
import { z } from "zod";
import { skipReasons } from "../../domain/counted-print.ts";
import { routes } from "./route.ts";
import { queueName, text } from "./shapes.ts";

const operator = { who: "operator" as const };
const document = ["application/octet-stream"] as const;

export const windowsQueue = z
  .object({
    /** Name on the server. */
    name: z.string(),
    port: z.string(),
    driver: z.string(),
    location: z.string(),
    /** Address by which a box prints there. */
    uri: z.string().exactOptional(),
    /** Reason why it has none. */
    sentence: z.string().exactOptional(),
    /** Name that a printer and its queue can have here. */
    suggested: z.string(),
    /** Printer of the box with this address. */
    added: z.string().exactOptional(),
  })
  .meta({ id: "WindowsQueue" });
export type WindowsQueueView = z.output<typeof windowsQueue>;

const printLogAnswer = z.object({
  found: z.int(),
  counted: z.int(),
  impressions: z.int(),
  printers: z.array(z.string()).describe("printers that were added for it"),
  skipped: z
    .array(
      z.object({
        reason: z.enum(skipReasons),
        count: z.int(),
        sentence: z.string(),
        lines: z
          .array(z.object({ line: z.int(), text: z.string() }))
          .describe("the first twenty; in XML, events are numbered"),
      }),
    )
    .describe("lines that were not counted, by reason"),
});
export type PrintLogAnswer = z.output<typeof printLogAnswer>;

/** Names of Windows have at most 220 characters. */
const windowsName = z.string().min(1).max(256);

export const printServerRoutes = routes({
  "POST /api/v1/print-servers/windows/preview": {
    ...operator,
    summary:
      "Read the queues of a Windows print server out of what Get-Printer and Get-PrinterPort say (CSV or JSON). Changes nothing",
    answer: z.object({
      queues: z.array(windowsQueue),
      lpdPort: z.int().exactOptional().describe("where the box takes LPR; absent: it does not"),
    }),
    document,
  },
  "POST /api/v1/print-servers/windows/scripts": {
    ...operator,
    summary:
      "PowerShell scripts that point printers of a Windows print server at this box, and back. Changes nothing",
    body: z.strictObject({
      host: z
        .string()
        .max(253)
        .regex(/^[\w.:-]+$/),
      printers: z
        .array(z.strictObject({ name: windowsName, port: windowsName, queue: queueName }))
        .min(1)
        .max(2000),
    }),
    answer: z.object({ redirect: z.string(), undo: z.string() }),
  },
  "POST /api/v1/print-logs/script": {
    ...operator,
    summary:
      "Scripts by which computers tell this box what they print by themselves: PowerShell, and a shell script for Linux. Changes nothing",
    body: z.strictObject({ address: z.url({ protocol: /^https?$/ }).max(300) }),
    answer: z.object({ windows: z.string(), linux: z.string() }),
  },
  "POST /api/v1/print-logs": {
    ...operator,
    summary:
      "Count what a print server or a computer printed by itself: its log with event 307 (XML), or the page_log of CUPS. Nothing is charged, and a log that comes twice counts once",
    query: z.strictObject({
      server: text.exactOptional().describe("name of the server, for logs that do not say it"),
    }),
    answer: printLogAnswer,
    document,
  },
});
