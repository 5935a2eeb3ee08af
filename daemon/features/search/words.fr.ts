// French texts of the search.
import type { Translation } from "#words/shape.ts";
import type { search as english } from "./words.en.ts";

export const search: Translation<typeof english> = {
  "search.kind.person": "Personnes",
  "search.kind.job": "Impressions",
  "search.kind.receipt": "Reçus",
  "search.kind.order": "Commandes",
  "search.kind.vouchers": "Bons",
  "search.kind.activity": "Activités",
  "search.detail": "détails",
  "search.card": "sa carte",
  "search.card.expired": "sa carte, expirée le {at}",
  "search.card.revoked": "son ancienne carte",
  "search.voucher.unused": "Ce bon n'a pas servi.",
  "search.read": "lire carte",
  "search.read.what": "à qui elle est, par le lecteur d'un terminal",
  "search.read.where": "À quel terminal ?",
  "search.read.now": "Présentez la carte au lecteur de {terminal}.",
  "cli.help.search": "Chercher une personne, une carte, une impression, un reçu, une commande ou un bon",
};
