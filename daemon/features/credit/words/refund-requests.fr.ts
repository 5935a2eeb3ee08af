// Remboursements demandés par les utilisateurs.

import type { Translation } from "../../../words/shape.ts";
import type { refundRequests as english } from "./refund-requests.en.ts";

export const refundRequests: Translation<typeof english> = {
  "thing.refund-request": "demande de remboursement",
  "message.refund-given": "{refunded} remboursés pour « {title} » : {reason}",
  "message.refund-pages": {
    one: "{n} page remboursée pour « {title} » : {reason}",
    other: "{n} pages remboursées pour « {title} » : {reason}",
  },
  "pay.refund.given-pages": {
    one: "{n} page remboursée : {reason}",
    other: "{n} pages remboursées : {reason}",
  },
  "refunds.given-pages": { one: "{n} page remboursée", other: "{n} pages remboursées" },
  "message.refund-refused": "« {title} » n'est pas remboursé : {reason}",
  "pay.refund": "Demander un remboursement",
  "pay.refund.pages": "Pages à rembourser",
  "pay.refund.why": "Que s'est-il passé ?",
  "pay.refund.send": "Envoyer",
  "pay.refund.asked": {
    one: "Remboursement demandé pour {n} page.",
    other: "Remboursement demandé pour {n} pages.",
  },
  "pay.refund.given": "{amount} remboursés : {reason}",
  "pay.refund.refused": "Pas de remboursement : {reason}",
  "menu.refunds": "Remboursements",
  "admin.page.refunds": "Demandes de remboursement",
  "refunds.hint": "Ces demandes viennent du portail.",
  "refunds.none": "Aucun remboursement à décider.",
  "refunds.none.hint": "Les demandes du portail apparaîtront ici.",
  "refunds.document": "Document",
  "refunds.pages": { one: "{n} page sur {printed}", other: "{n} pages sur {printed}" },
  "refunds.reason": "Motif donné",
  "refunds.decide": "Décider",
  "refunds.decide.pages": "Pages à rembourser",
  "refunds.decide.reason": "Votre réponse",
  "refunds.give": "Rembourser {amount}",
  "refunds.refuse": "Refuser",
  "refunds.given": "{amount} remboursés",
  "refunds.refused": "Refusé",
  "refunds.waiting": "À décider",
  "cli.help.refund": "Les remboursements demandés",
  "cli.help.refund.list": "Lister les demandes",
  "cli.help.refund.give": "Rembourser toutes les pages ou quelques-unes",
  "cli.help.refund.refuse": "Refuser une demande",
  "cli.option.refund-pages": "Nombre de pages à rembourser",
  "cli.no-refunds": "Aucune demande de remboursement.",
  "cli.refund-decided": "{login} : {amount} remboursés.",
  "cli.refund-refused": "{login} : pas de remboursement.",
};
