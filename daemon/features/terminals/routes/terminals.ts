// Routes that set up terminals, show their screens, and send them simulated cards and keys.

import { z } from "zod";
import { deviceStates } from "#domain/printers/device-kinds.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import {
  cardNumber,
  done,
  printerName,
  sharedMark,
  terminalName,
  time,
  version,
} from "#http/schemas/shapes.ts";
import { paymentDeviceView } from "./payment-options.ts";

const maxTerminalPrinters = 16;

const terminal = z.object({ terminal: terminalName });

export const deviceBoxQuery = z.strictObject({
  box: z
    .string()
    .max(100)
    .exactOptional()
    .describe("The id of the device's box, if it is not the terminal's."),
});

export const terminalDevice = z
  .object({
    name: z.string(),
    kind: z.string(),
    state: z.enum(deviceStates),
    sentence: z
      .string()
      .exactOptional()
      .describe("A sentence that describes the device's fault, in the caller's language."),
    detail: z.string().exactOptional().describe("The path or the system's message behind the fault."),
    profile: z.string().exactOptional().describe("The reader profile that the device uses."),
    payment: paymentDeviceView.exactOptional(),
    changedAt: time.exactOptional().describe("When the device's state last changed."),
    heardAt: time.exactOptional().describe("When the device last read a usable card or had a key pressed."),
    droppedAt: time
      .exactOptional()
      .describe("When the reader last read something that was not a usable card."),
    droppedAs: z.enum(["unreadable", "payment-card", "random-number", "no-number"]).exactOptional(),
  })
  .describe(
    "A terminal's card reader, keypad or payment device. The timestamps of its activity cover only the period since the box started. No field reveals which card was read or which keypad key was pressed.",
  );

export const terminalView = z
  .object({
    name: z.string(),
    shared: sharedMark,
    printers: z.array(z.string()),
    version,
    screens: z.int(),
    devices: z.array(terminalDevice),
  })
  .meta({ id: "Terminal" });
export type TerminalView = z.output<typeof terminalView>;
export const screenView = z
  .object({
    terminal: z.string(),
    state: z.string(),
    lines: z.array(z.string()),
    twoLines: z.tuple([z.string(), z.string()]).describe("The same screen for a display of two lines."),
  })
  .describe("Current screen of a terminal, rendered by the box in the caller's language.")
  .meta({ id: "Screen" });
export type ScreenView = z.output<typeof screenView>;

export const terminalRoutes = defineRoutes("terminals", {
  "GET /api/v1/terminals": {
    summary: {
      en: "All terminals, with their devices",
      fr: "Tous les terminaux, avec leurs appareils",
    },
    permission: "printers.see",
    answer: z.object({ terminals: z.array(terminalView) }),
  },
  "PUT /api/v1/terminals/{terminal}": {
    summary: { en: "Add or change a terminal", fr: "Ajouter ou modifier un terminal" },
    permission: "equipment.change",
    ...usualSafeguards,
    params: terminal,
    body: z.strictObject({
      printers: z.array(printerName).min(1).max(maxTerminalPrinters),
      version: version.exactOptional(),
    }),
    answer: terminalView,
  },
  "DELETE /api/v1/terminals/{terminal}": {
    summary: {
      en: "Remove a terminal and its paired screens",
      fr: "Retirer un terminal et ses écrans associés",
    },
    permission: "equipment.change",
    ...usualSafeguards,
    rehearsable: true,
    params: terminal,
    query: z.object({
      successor: terminal.shape.terminal
        .exactOptional()
        .describe("The terminal at which people then sign in for its copiers and scanners."),
    }),
    answer: done,
  },
  "GET /api/v1/terminals/{terminal}/screen": {
    summary: { en: "A terminal's current screen", fr: "L'écran actuel d'un terminal" },
    permission: "queues.change",
    params: terminal,
    answer: screenView,
  },
  "GET /api/v1/terminals/{terminal}/live": {
    summary: {
      en: "A live stream of a terminal's screen",
      fr: "Le flux en direct de l'écran d'un terminal",
    },
    permission: "queues.change",
    params: terminal,
    answer: screenView,
    lines: true,
  },
  "POST /api/v1/terminals/{terminal}/card": {
    summary: { en: "Hold a card to a simulated reader", fr: "Présenter une carte à un lecteur simulé" },
    permission: "queues.change",
    ...usualSafeguards,
    params: terminal,
    body: z.strictObject({ number: cardNumber }),
    answer: screenView,
  },
  "POST /api/v1/terminals/{terminal}/keys": {
    summary: {
      en: "Press keys: 0 to 9, # or * as on the pad",
      fr: "Appuyer sur des touches : 0 à 9, # ou * comme au clavier",
    },
    permission: "queues.change",
    ...usualSafeguards,
    params: terminal,
    body: z.strictObject({
      keys: z
        .string()
        .min(1)
        .max(64)
        .regex(/^[0-9#*]+$/),
    }),
    answer: screenView,
  },
});
