// French texts for the demo's simulation bar, which stands in for a card and a printer.

import type { Translation } from "#words/shape.ts";
import type { simulation as english } from "./simulation.en.ts";

export const simulation: Translation<typeof english> = {
  "kiosk.simulation": "Simulation",
  "kiosk.simulation.card": "Numéro de carte",
  "kiosk.simulation.hold": "Présenter la carte",
  "kiosk.simulation.cards": "Cartes",
  "kiosk.simulation.keys": "Clavier",
  "kiosk.simulation.printers": "Imprimantes",
  "kiosk.simulation.paper": "Feuilles sorties",
  "kiosk.simulation.paper.none": "Les pages imprimées apparaissent ici.",
  "kiosk.simulation.side": "Page imprimée {n} sur {printer}",
  "kiosk.simulation.side.none": "Pas d'image de cette page",
  "kiosk.simulation.mended": "En marche",
  "kiosk.simulation.jam": "Bourrage",
  "kiosk.simulation.empty": "Sans papier",
  "kiosk.simulation.off": "Éteinte",
  "kiosk.simulation.lost": "Connexion perdue. Nouvel essai…",
};
