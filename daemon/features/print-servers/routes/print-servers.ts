// API routes that redirect a Windows print server's queues through a box, and import the print logs of
// servers and computers.

import { z } from "zod";
import { driverOptions, removedCommands } from "#domain/jobs/driver-file.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { refusedRow, unusedFields } from "#http/schemas/list-files.ts";
import { queueName, text } from "#http/schemas/shapes.ts";
import { skipReasons } from "../rules/counted-print.ts";

const document = ["application/octet-stream"] as const;

export const windowsQueue = z
  .object({
    name: z.string().describe("The queue's name on the Windows server."),
    port: z.string(),
    driver: z.string(),
    location: z.string(),
    uri: z.string().exactOptional().describe("The URI at which a box can reach the queue's printer."),
    sentence: z
      .string()
      .exactOptional()
      .describe("If `uri` is absent, a sentence that says why a box cannot print to this queue's printer."),
    suggested: z.string().describe("A free name for the printer and its queue on the box."),
    added: z.string().exactOptional().describe("The box's existing printer with this URI, if any."),
  })
  .meta({ id: "WindowsQueue" });
export type WindowsQueueView = z.output<typeof windowsQueue>;

const printLogAnswer = z.object({
  found: z.int(),
  counted: z.int(),
  impressions: z.int(),
  printers: z.array(z.string()).describe("Printers that the import added."),
  skipped: z
    .array(
      z.object({
        reason: z.enum(skipReasons),
        count: z.int(),
        sentence: z.string(),
        lines: z
          .array(z.object({ line: z.int(), text: z.string() }))
          .describe("The first twenty; in XML, events are numbered."),
      }),
    )
    .describe("Lines that were not counted, by reason."),
});
export type PrintLogAnswer = z.output<typeof printLogAnswer>;

/** A Windows printer or port name, which has at most 220 characters. */
const windowsName = z.string().min(1).max(256);

export const printServerRoutes = defineRoutes("queues", {
  "POST /api/v1/print-servers/driver-trials": {
    summary: {
      en: "Inspect a file that a printer driver wrote, as a queue would. Prints and keeps nothing",
      fr: "Examiner un fichier écrit par un pilote, comme le ferait une file. N'imprime et ne garde rien",
    },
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
  "POST /api/v1/print-servers/windows/preview": {
    summary: {
      en: "Preview a Windows print server's queues from the output of Get-Printer and Get-PrinterPort (CSV or JSON)",
      fr: "Prévisualiser les files d'un serveur d'impression Windows à partir de la sortie de Get-Printer et Get-PrinterPort (CSV ou JSON)",
    },
    permission: "queues.change",
    ...usualSafeguards,
    answer: z.object({
      queues: z.array(windowsQueue),
      refused: z.array(refusedRow),
      ...unusedFields,
      lpdPort: z.int().exactOptional().describe("The box's LPR port; absent if LPR is off."),
    }),
    document,
  },
  "POST /api/v1/print-servers/windows/scripts": {
    summary: {
      en: "Generate PowerShell scripts that redirect a Windows print server's printers to this box, and undo that",
      fr: "Générer les scripts PowerShell qui redirigent les imprimantes d'un serveur Windows vers ce boîtier, et annulent la redirection",
    },
    permission: "queues.change",
    ...usualSafeguards,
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
    summary: {
      en: "Generate the scripts for Windows, Linux and macOS with which computers report their direct prints to this box",
      fr: "Générer les scripts pour Windows, Linux et macOS par lesquels des ordinateurs déclarent leurs impressions directes à ce boîtier",
    },
    permission: "queues.change",
    ...usualSafeguards,
    body: z.strictObject({ address: z.url({ protocol: /^https?$/ }).max(300) }),
    answer: z.object({ windows: z.string(), linux: z.string(), macos: z.string() }),
  },
  "POST /api/v1/print-logs": {
    summary: {
      en: "Import a print log: Windows events 307 and 805 (XML) or the CUPS page_log. Each print is counted once and not charged",
      fr: "Importer un journal d'impression : événements Windows 307 et 805 (XML) ou page_log de CUPS. Chaque impression est comptée une fois, sans débit",
    },
    permission: "prints.count",
    ...usualSafeguards,
    query: z.strictObject({
      server: text.exactOptional().describe("Name of the server, for logs that do not say it."),
    }),
    answer: printLogAnswer,
    document,
  },
});
