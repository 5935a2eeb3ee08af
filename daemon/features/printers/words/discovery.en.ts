// English texts for discovering printers that are not set up yet.

export const discovery = {
  "discovery.silent": "No answer at this address. Check that the printer is on.",
  "discovery.silent-port":
    "Port 9100 is open, but nothing there says what it is. If it is your printer, type {uri}",
  "discovery.title": "Printers on this network",
  "discovery.looking": "Looking for printers…",
  "discovery.repeats": "This list updates automatically.",
  "discovery.none": "No printer found.",
  "discovery.none.hint": "Check that it is on, or type its address.",
  "discovery.search": "Search the network",
  "discovery.added": "Already added: {name}",
  "discovery.moved": "{name} has a new address",
  "discovery.moved.act": "Use this address",
  "discovery.moved.done": "{name} now uses its new address.",
  "discovery.moved.command": "{name} has moved. To use its new address: quoin printer add {name} --uri {uri}",
  "discovery.accept": "Accept this device",
  "discovery.address": "Name or address of the printer",
  "discovery.address.hint": "Shown on the printer's panel or status page.",
  "discovery.ask": "Find",
} as const;
