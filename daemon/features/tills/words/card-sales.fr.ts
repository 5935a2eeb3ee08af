// French texts for selling cards from a dispenser at a terminal.

import type { Translation } from "#words/shape.ts";
import type { cardSales as english } from "./card-sales.en.ts";

export const cardSales: Translation<typeof english> = {
  "coins.card": "Carte {number}",
  "coins.cards": "Carte, {terminal}",
  "keys.buy-card": "# acheter une carte",
  "keys.card-sale": "# acheter la carte   * annuler",
  "pad.buy-card.1": "Pas de carte ?",
  "pad.buy-card.2": "# en acheter une",
  "pad.card-sale.1": "# acheter",
  "pad.card-sale.2": "* annuler",
  "screen.card-sale": "Une carte coûte {price}. Insérez vos pièces : le reste devient du crédit.",
  "screen.card-sale.free": "Insérez vos pièces : elles deviennent le crédit de votre carte.",
  "screen.card-sale.ready": "Achetez votre carte, ou ajoutez des pièces.",
  "screen.card-sale.busy": "Votre carte arrive.",
  "screen.card-sale.sold": "Prenez votre carte. Crédit : {credit}. Votre identifiant : {login}",
  "kiosk.buy-card": "Acheter une carte",
  "kiosk.card-sale": "Insérez vos pièces",
  "kiosk.card-sale.price": "Une carte coûte {price}. Le reste devient du crédit.",
  "kiosk.card-sale.free": "Elles deviennent le crédit de votre carte.",
  "kiosk.card-sale.act": "Acheter la carte",
  "kiosk.card-sale.sold": "Prenez votre carte",
  "kiosk.card-sale.credit": "Crédit : {credit}",
  "kiosk.card-sale.login": "Votre identifiant : {login}",
  "kiosk.help.card-sale.1": "Insérez vos pièces, puis appuyez sur Acheter la carte.",
  "kiosk.help.card-sale.2": "Présentez votre nouvelle carte au lecteur pour imprimer.",
  "device.dispenser": "distributeur de cartes",
  "doctor.device-cards-empty": "{name} : il n'y a plus de cartes.",
  "doctor.device-cards-empty.remedy": "Remettez des cartes.",
  "doctor.device-card-lost": "{name} : la dernière carte n'a pas été vendue.",
  "doctor.device-card-lost.remedy": "Cherchez une carte coincée, puis achetez-en une pour essayer.",
  "refused.card-not-given": "Aucune carte n'est sortie.",
  "refused.card-unread": "Votre nouvelle carte est illisible. Rapportez-la à l'accueil.",
};
