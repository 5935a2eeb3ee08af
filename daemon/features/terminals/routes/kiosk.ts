// Routes for kiosks, the touch screens beside printers. Each kiosk has a token that ties it to one terminal,
// and it acts as that terminal's keypad.
import { z } from "zod";
import { defineRoutes } from "../../../http/route.ts";
import { cardNumber, done, jobSecret, terminalName, time, typedLogin } from "../../../http/schemas/shapes.ts";
import type { Screen } from "../../../terminals/screen.ts";

const terminal = z.object({ terminal: terminalName });
const screenId = z.string().min(8).max(128);

/**
 * The state of the terminal's session, for the kiosk page to draw (see `Screen` in
 * daemon/terminals/screen.ts). It never contains secrets or the digits of a code that the user is typing.
 */
const screen = z
  .custom<Screen>((value) => typeof value === "object" && value !== null)
  .meta({ id: "KioskScreen", type: "object" });

const printers = z.array(
  z.object({
    name: z.string(),
    title: z.string().exactOptional(),
    state: z.string(),
    reasons: z.array(z.string()),
  }),
);

/** Number of cards presented at the terminal so far. */
const cards = z.int().min(0);

export const kioskView = z
  .object({
    terminal: z.string(),
    currency: z.string(),
    /** The site's time zone. */
    zone: z.string(),
    printers,
    /** Display titles of the printers, keyed by printer name. */
    printerTitles: z.record(z.string(), z.string()),
    /** The address people print to. */
    uri: z.string().exactOptional(),
    /**
     * The URL of the user portal, for the kiosk's QR code. If the terminal has exactly one printer, the URL
     * preselects that printer and includes a code that changes every few minutes.
     */
    portal: z.string(),
    /** The terminal has a simulated reader, so the page shows the demo controls. */
    simulated: z.boolean(),
    /** A real keypad is plugged in, so the page shows which key does the same as each button. */
    hasKeypad: z.boolean(),
  })
  .meta({ id: "Kiosk" });
export type KioskView = z.output<typeof kioskView>;
export type KioskScreen = Screen;

export const kioskRoutes = defineRoutes({
  "GET /api/v1/terminals/{terminal}/screens": {
    summary: { en: "Screens that stand for a terminal", fr: "Les écrans qui tiennent lieu d'un terminal" },
    subject: "terminals",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: terminal,
    answer: z.object({ screens: z.array(z.object({ id: z.string(), createdAt: time })) }),
  },
  "POST /api/v1/terminals/{terminal}/screens": {
    summary: {
      en: "Bind a screen to a terminal: whoever opens the address is that terminal. Shown once",
      fr: "Lier un écran à un terminal : qui ouvre l'adresse est ce terminal. Montrée une seule fois",
    },
    subject: "terminals",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: terminal,
    answer: z.object({ address: z.string(), token: z.string() }),
  },
  "DELETE /api/v1/terminals/{terminal}/screens/{screen}": {
    summary: { en: "Unbind a screen", fr: "Délier un écran" },
    subject: "terminals",
    who: "operator",
    permission: "queues.change",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    params: terminal.extend({ screen: screenId }),
    answer: done,
  },
  "POST /api/v1/kiosk": {
    summary: {
      en: "Become the terminal a token stands for. Sets a cookie no script can read",
      fr: "Devenir le terminal dont un jeton tient lieu. Pose un cookie qu'aucun script ne peut lire",
    },
    subject: "screen",
    who: "anyone",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ token: z.string().min(8).max(128) }),
    answer: kioskView,
  },
  "GET /api/v1/kiosk": {
    summary: { en: "Which terminal this screen is", fr: "Quel terminal est cet écran" },
    subject: "screen",
    who: "kiosk",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: kioskView,
  },
  "GET /api/v1/kiosk/live": {
    summary: {
      en: "What the terminal shows and how the printers beside it are, each time it changes",
      fr: "Ce que montre le terminal et comment vont les imprimantes à côté, à chaque changement",
    },
    subject: "screen",
    who: "kiosk",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    answer: z.object({ screen, printers, cards }),
    lines: true,
  },
  "POST /api/v1/kiosk/keys": {
    summary: { en: "Press keys: 0 to 9, # or *", fr: "Appuyer sur des touches : 0 à 9, # ou *" },
    subject: "screen",
    who: "kiosk",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({
      keys: z
        .string()
        .min(1)
        .max(64)
        .regex(/^[0-9#*]+$/),
      /**
       * The terminal counts the cards presented to it. This is the count at the time when the kiosk drew the
       * screen that the user touched. If another card has been presented since, the key presses are ignored.
       */
      cards: cards.exactOptional(),
    }),
    answer: done,
  },
  "POST /api/v1/kiosk/sign-in": {
    summary: {
      en: "Type a login, and a password or PIN; the screen says what comes of it",
      fr: "Taper un identifiant, et un mot de passe ou un PIN ; l'écran dit ce qu'il en est",
    },
    subject: "screen",
    who: "kiosk",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ login: typedLogin, secret: z.string().min(1).max(1024) }),
    answer: done,
  },
  "POST /api/v1/kiosk/unlock": {
    summary: {
      en: "Type the secret that the screen asks for, of a job or after a card; the screen says what comes of it",
      fr: "Taper le secret que demande l'écran, pour une impression ou après une carte ; l'écran dit ce qu'il en est",
    },
    subject: "screen",
    who: "kiosk",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ secret: jobSecret }),
    answer: done,
  },
  "POST /api/v1/kiosk/activity": {
    summary: {
      en: "Search the activity that the screen asks for; the screen shows what is found",
      fr: "Chercher l'activité que demande l'écran ; l'écran montre ce qui est trouvé",
    },
    subject: "screen",
    who: "kiosk",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ search: z.string().max(100) }),
    answer: done,
  },
  "POST /api/v1/kiosk/read": {
    summary: {
      en: "Say that the message on the screen was read; the next one follows, or the list",
      fr: "Dire que le message affiché a été lu ; le suivant s'affiche, ou la liste",
    },
    subject: "screen",
    who: "kiosk",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ message: z.string().min(1).max(128) }),
    answer: done,
  },
  "POST /api/v1/kiosk/card": {
    summary: {
      en: "Hold a card to the simulated reader; refused where there is none",
      fr: "Présenter une carte au lecteur simulé ; refusé s'il n'y en a pas",
    },
    subject: "screen",
    who: "kiosk",
    permission: "none",
    freshProof: "never",
    approval: "never",
    repeat: "runs-again",
    body: z.strictObject({ number: cardNumber }),
    answer: done,
  },
});
