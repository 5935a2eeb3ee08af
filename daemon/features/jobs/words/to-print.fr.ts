// French texts for the portal's list of documents to print.

import type { Translation } from "#words/shape.ts";
import type { toPrint as english } from "./to-print.en.ts";

export const toPrint: Translation<typeof english> = {
  "portal.to-print": "À imprimer",
  "portal.to-print.none": "Envoyez un document pour l'imprimer.",
  "portal.to-print.taken.pdf": "PDF ou images",
  "portal.to-print.taken.text": "PDF, images ou texte",
  "portal.to-print.taken.office": "PDF, Word, Excel, PowerPoint, images ou texte",
  "portal.printing": {
    one: "{n} page en cours d'impression à {printer}[[ · {price}]]",
    other: "{n} pages en cours d'impression à {printer}[[ · {price}]]",
  },
  "portal.pages.tap": "Touchez les pages à imprimer",
  "portal.pages.one": "Page {page}",
  "portal.preview.show": "Voir les feuilles",
  "portal.preview.side": "Face {side} sur {sides}",
  "portal.preview.previous": "Face précédente",
  "portal.preview.next": "Face suivante",
  "portal.preview.edge": "L'imprimante peut couper ce qui entre dans le bord gris.",
  "portal.paper": "Papier",
  "portal.paper.own": "comme le document",
  "portal.paper.other": "autre format",
  "portal.messages.count": { one: "{n} message", other: "{n} messages" },
  "portal.messages.none": "Aucun message.",
  "kiosk.portal": "Envoyer un document",
  "kiosk.portal.hint": "Scannez ce code avec votre téléphone.",
  "kiosk.portal.code": "Code de la page {address}",
  "kiosk.cheaper": "[[{price} à |→ ]]{printer}",
  "admin.printer.code": "Code QR de l'imprimante",
  "admin.printer.code.hint": "Collez ce code sur l'imprimante. Les téléphones y ouvrent le portail.",
  "admin.printer.code.take": "Télécharger le code",
  "refused.not-at-printer": "Hors du réseau du site, scannez le code affiché par l'imprimante.",
  "refused.not-at-printer.named": "Hors du réseau du site, scannez le code affiché à {name}.",
};
