// Routes for the demo controls of a kiosk. They work only if simulated devices are enabled, and only on that
// kiosk's printers.
import { z } from "zod";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, optionalFlag, printerName, time } from "#http/schemas/shapes.ts";

const trouble = z.enum(["jam", "empty", "off"]);

export const simulationView = z
  .object({
    cards: z.array(z.object({ name: z.string(), number: z.string() })),
    coins: z.boolean().describe("The terminal has a simulated coin acceptor."),
    copier: z.boolean().describe("A simulated copier is at this terminal."),
    printers: z.array(
      z.object({
        name: z.string(),
        trouble: trouble.exactOptional(),
        sides: z
          .array(z.object({ id: z.string(), at: time }))
          .describe("The sides of paper that the printer has printed, newest last."),
      }),
    ),
  })
  .meta({ id: "Simulation" });
export type SimulationView = z.output<typeof simulationView>;

const sidePicture = z.object({
  type: z.enum(["image/png", "image/jpeg"]),
  data: z.base64(),
  monochrome: optionalFlag.describe("Printed in black, whatever the document's colours."),
});
export type Picture = Readonly<z.output<typeof sidePicture>>;

export const simulationRoutes = defineRoutes("screen", {
  "GET /api/v1/kiosk/simulation": {
    summary: {
      en: "Simulated cards and printers beside this screen; refused where there are none",
      fr: "Les cartes et imprimantes simulées à côté de cet écran ; refusé s'il n'y en a pas",
    },
    who: "kiosk",
    answer: simulationView,
  },
  "PUT /api/v1/kiosk/simulation/printers/{printer}": {
    summary: {
      en: "Simulate a jam, an empty tray or a power-off on a printer. Without `trouble`, clear the fault",
      fr: "Simuler un bourrage, un bac vide ou l'arrêt d'une imprimante. Sans `trouble`, lever la panne",
    },
    who: "kiosk",
    ...usualSafeguards,
    params: z.object({ printer: printerName }),
    body: z.strictObject({ trouble: trouble.exactOptional() }),
    answer: done,
  },
  "GET /api/v1/kiosk/simulation/sides/{side}": {
    summary: {
      en: "The picture of a side that came out of a simulated printer",
      fr: "L'image d'une face sortie d'une imprimante simulée",
    },
    who: "kiosk",
    params: z.object({ side: z.string().min(1).max(200) }),
    answer: sidePicture,
  },
});
