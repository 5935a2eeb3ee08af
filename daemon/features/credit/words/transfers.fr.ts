// Crédit que les utilisateurs se donnent.

import type { Translation } from "#words/shape.ts";
import type { transfers as english } from "./transfers.en.ts";

export const transfers: Translation<typeof english> = {
  "refused.transfers-off": "On ne peut pas donner de crédit à d'autres ici.",
  "detail.yourself": "choisissez quelqu'un d'autre",
  "money.transfer": "don de crédit",
  "pay.give": "Donner du crédit",
  "pay.give.hint": "De votre crédit à celui de quelqu'un d'autre.",
  "pay.give.to": "Identifiant du destinataire",
  "pay.give.to.needed": "Saisissez d'abord son identifiant.",
  "pay.give.other": "Autre somme",
  "pay.give.act": "Donner {amount}",
  "pay.give.receiver": "Pour {name} ({login})",
  "message.gift": "{name} vous a donné {amount} de crédit.",
  "message.gift.subject": "Crédit reçu",
  "pay.given": "{amount} donnés à {login}.",
  "transfers.open": "Chacun peut donner du crédit à d'autres",
  "cli.help.transfer": "Permettre de donner du crédit à d'autres : on ou off",
  "cli.transfers-on": "Chacun peut donner du crédit à d'autres.",
  "cli.transfers-off": "On ne peut pas donner de crédit à d'autres.",
};
