// Routes for kiosks, the touch screens beside printers. Each kiosk has a token that ties it to one terminal,
// and it acts as that terminal's keypad.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import {
  cardNumber,
  done,
  jobSecret,
  optionalFlag,
  printerName,
  terminalName,
  time,
  typedLogin,
} from "#http/schemas/shapes.ts";
import type { Screen } from "#terminals/screen.ts";
import { deviceBoxQuery } from "./terminals.ts";

const terminal = z.object({ terminal: terminalName });
const screenId = z.string().min(8).max(128);

const screen = z
  .custom<Screen>((value) => typeof value === "object" && value !== null)
  .meta({ id: "KioskScreen", type: "object" });

const printers = z.array(
  z.object({
    name: z.string(),
    title: z.string().exactOptional(),
    location: z.string().exactOptional().describe("Where the printer stands."),
    state: z.string(),
    reasons: z.array(z.string()),
  }),
);

const cards = z.int().min(0).describe("Number of cards presented at the terminal so far.");

const choice = z.string().min(1).max(256);

/** See `Touch` in daemon/terminals/touch.ts. */
const touch = z.union([
  z.strictObject({ on: z.enum(["leave", "stop", "photocopy", "stay", "other-payer", "not-mine"]) }),
  z.strictObject({ on: z.enum(["document", "options"]), job: choice }),
  z.strictObject({ on: z.literal("printer"), printer: choice }),
  z.strictObject({ on: z.literal("print"), total: z.int().min(0), remedy: choice.exactOptional() }),
  z.strictObject({ on: z.literal("bank-card") }),
  z.strictObject({ on: z.literal("payer"), purse: choice }),
  z.strictObject({ on: z.literal("copies"), by: z.literal([1, -1]) }),
  z.strictObject({ on: z.enum(["color", "sides", "finishing", "layout"]), value: choice }),
]);
export type KioskTouch = z.output<typeof touch>;

export const kioskView = z
  .object({
    terminal: z.string(),
    currency: z.string(),
    zone: z.string().describe("The site's time zone."),
    printers,
    printerTitles: z
      .record(z.string(), z.string())
      .describe("Display titles of the printers, keyed by printer name."),
    uri: z.string().exactOptional().describe("The address people print to."),
    portal: z
      .string()
      .describe(
        "The URL of the user portal, for the kiosk's QR code. If the terminal has exactly one printer, the URL preselects that printer and includes a code that changes every few minutes.",
      ),
    signInService: z
      .string()
      .exactOptional()
      .describe("The title of a sign-in service whose passwords do not work at a terminal."),
    libraryCards: optionalFlag.describe("Set if the number of a library card can be typed like a code."),
    simulated: z
      .boolean()
      .describe("The terminal has a simulated reader, so the page shows the demo controls."),
    hasKeypad: z
      .boolean()
      .describe("A real keypad is plugged in, so the page shows which key does the same as each button."),
    hasReader: z.boolean().describe("Without a card reader, the page asks nobody to show a card."),
    placesToPay: z
      .object({ tills: z.array(z.string()).readonly(), online: z.boolean(), coins: z.boolean() })
      .describe("Where people add credit: at these tills, in the portal, and with coins at this terminal."),
  })
  .meta({ id: "Kiosk" });
export type KioskView = z.output<typeof kioskView>;
export type KioskScreen = Screen;

export const kioskRoutes = defineRoutes("screen", {
  "GET /api/v1/terminals/{terminal}/screens": {
    summary: { en: "The screens paired with a terminal", fr: "Les écrans associés à un terminal" },
    subject: "terminals",
    permission: "equipment.change",
    params: terminal,
    answer: z.object({
      screens: z.array(
        z.object({
          id: z.string(),
          createdAt: time,
          unencrypted: z.boolean().describe("Whether the screen may use plain HTTP."),
          undecided: z.boolean().describe("Whether it may only because an earlier version linked it."),
        }),
      ),
    }),
  },
  "POST /api/v1/terminals/{terminal}/screens": {
    summary: {
      en: "Create a URL that pairs any browser that opens it with a terminal. It is returned only here",
      fr: "Créer une adresse qui associe à un terminal tout navigateur qui l'ouvre. Elle n'est renvoyée qu'ici",
    },
    subject: "terminals",
    permission: "equipment.change",
    ...usualSafeguards,
    params: terminal,
    query: deviceBoxQuery.extend({
      unencrypted: z
        .stringbool()
        .exactOptional()
        .describe("Lets this one screen use plain HTTP, for a browser that cannot do TLS."),
    }),
    answer: z.object({
      address: z.string(),
      panelAddress: z.string().describe("The same link for a browser that runs no scripts."),
      token: z.string(),
    }),
  },
  "POST /api/v1/screen-code": {
    summary: {
      en: "A short URL that pairs one screen, once, within ten minutes. A terminal that does not exist by then is created beside `printer`",
      fr: "Une adresse courte qui associe un seul écran, une fois, dans les dix minutes. Un terminal qui n'existe pas alors est créé à côté de `printer`",
    },
    subject: "terminals",
    permission: "settings.change",
    ...usualSafeguards,
    body: z.strictObject({ terminal: terminalName, printer: printerName }),
    answer: z.object({ address: z.string(), lastsMs: z.int() }),
  },
  "DELETE /api/v1/terminals/{terminal}/screens/{screen}": {
    summary: { en: "Unpair a screen from its terminal", fr: "Dissocier un écran de son terminal" },
    subject: "terminals",
    permission: "equipment.change",
    ...usualSafeguards,
    params: terminal.extend({ screen: screenId }),
    answer: done,
  },
  "POST /api/v1/terminals/{terminal}/screens/{screen}/unencrypted": {
    summary: { en: "Let one screen use plain HTTP", fr: "Autoriser un écran à utiliser HTTP en clair" },
    subject: "terminals",
    permission: "equipment.change",
    ...usualSafeguards,
    params: terminal.extend({ screen: screenId }),
    answer: done,
  },
  "POST /api/v1/kiosk": {
    summary: {
      en: "Pair this browser with a terminal, using a token or the code of a short URL. Sets an HttpOnly cookie",
      fr: "Associer ce navigateur à un terminal, avec un jeton ou le code d'une adresse courte. Dépose un cookie HttpOnly",
    },
    who: "anyone",
    ...usualSafeguards,
    body: z.strictObject({ token: z.string().min(8).max(128) }),
    answer: kioskView,
  },
  "GET /api/v1/kiosk": {
    summary: { en: "The terminal that this screen is paired with", fr: "Le terminal associé à cet écran" },
    who: "kiosk",
    answer: kioskView,
  },
  "GET /api/v1/kiosk/live": {
    summary: {
      en: "A live stream of this terminal's screen and its printers' status",
      fr: "Le flux en direct de l'écran de ce terminal et de l'état de ses imprimantes",
    },
    who: "kiosk",
    answer: z.object({ screen, printers, cards }),
    lines: true,
  },
  "POST /api/v1/kiosk/keys": {
    summary: { en: "Press keys: 0 to 9, # or *", fr: "Appuyer sur des touches : 0 à 9, # ou *" },
    who: "kiosk",
    ...usualSafeguards,
    body: z.strictObject({
      keys: z
        .string()
        .min(1)
        .max(64)
        .regex(/^[0-9#*]+$/),
      cards: cards
        .exactOptional()
        .describe(
          "The number of cards that had been presented when the touched screen was drawn. If another card has been presented since, the keys are ignored.",
        ),
    }),
    answer: done,
  },
  "POST /api/v1/kiosk/touch": {
    summary: {
      en: "Touch a document, a printer, an option or a key. The result appears on the screen",
      fr: "Toucher un document, une imprimante, une option ou une touche. Le résultat s'affiche à l'écran",
    },
    who: "kiosk",
    ...usualSafeguards,
    body: z.strictObject({ touch, cards: cards.exactOptional() }),
    answer: done,
  },
  "POST /api/v1/kiosk/sign-in": {
    summary: {
      en: "Sign in at the terminal with a login and a password or PIN. The result appears on the screen",
      fr: "Se connecter au terminal par identifiant et mot de passe ou PIN. Le résultat s'affiche à l'écran",
    },
    who: "kiosk",
    ...usualSafeguards,
    body: z.strictObject({ login: typedLogin, secret: z.string().min(1).max(1024) }),
    answer: done,
  },
  "POST /api/v1/kiosk/unlock": {
    summary: {
      en: "Enter the PIN or password requested for a job or a card. The result appears on the screen",
      fr: "Saisir le PIN ou le mot de passe demandé pour une impression ou une carte. Le résultat s'affiche à l'écran",
    },
    who: "kiosk",
    ...usualSafeguards,
    body: z.strictObject({ secret: jobSecret }),
    answer: done,
  },
  "POST /api/v1/kiosk/activity": {
    summary: {
      en: "Search for an activity to charge. The results appear on the screen",
      fr: "Chercher une activité à imputer. Les résultats s'affichent à l'écran",
    },
    who: "kiosk",
    ...usualSafeguards,
    body: z.strictObject({ search: z.string().max(100) }),
    answer: done,
  },
  "POST /api/v1/kiosk/read": {
    summary: {
      en: "Mark the message on the screen as read, and show the next one or the job list",
      fr: "Marquer le message affiché comme lu, et passer au suivant ou à la liste des impressions",
    },
    who: "kiosk",
    ...usualSafeguards,
    body: z.strictObject({ message: z.string().min(1).max(128) }),
    answer: done,
  },
  "POST /api/v1/kiosk/card": {
    summary: {
      en: "Hold a card to the simulated reader; refused where there is none",
      fr: "Présenter une carte au lecteur simulé ; refusé s'il n'y en a pas",
    },
    who: "kiosk",
    ...usualSafeguards,
    body: z.strictObject({ number: cardNumber }),
    answer: done,
  },
});
