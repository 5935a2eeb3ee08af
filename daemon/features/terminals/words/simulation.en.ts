// English texts for the demo's simulation bar, which stands in for a card and a printer.
export const simulation = {
  "kiosk.simulation": "Simulation",
  "kiosk.simulation.card": "Card number",
  "kiosk.simulation.hold": "Hold up the card",
  "kiosk.simulation.cards": "Cards",
  "kiosk.simulation.keys": "Keypad",
  "kiosk.simulation.printers": "Printers",
  "kiosk.simulation.paper": "Printed sheets",
  "kiosk.simulation.paper.none": "Printed pages appear here.",
  "kiosk.simulation.side": "Printed page {n} at {printer}",
  "kiosk.simulation.side.none": "No picture of this page",
  "kiosk.simulation.mended": "Working",
  "kiosk.simulation.jam": "Jam",
  "kiosk.simulation.empty": "No paper",
  "kiosk.simulation.off": "Off",
  "kiosk.simulation.lost": "Connection lost. Retrying…",
} as const;
