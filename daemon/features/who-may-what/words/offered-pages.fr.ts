// French texts for the pages that quotas offer.
import type { Translation } from "#words/shape.ts";
import type { offeredPages as english } from "./offered-pages.en.ts";

export const offeredPages: Translation<typeof english> = {
  "offer.price": "Offert",
  "offer.whole": "Offert · il vous reste {left}",
  "offer.part": { one: "{n} page offerte · {total} à payer", other: "{n} pages offertes · {total} à payer" },
  "offer.part.short": { one: "{n} offerte", other: "{n} offertes" },
  "offer.part.value": "Offert en partie · {total} à payer",
  "offer.none": "Au-delà de vos pages offertes · {total} à payer",
  "offer.too-few": "Au-delà de vos pages offertes · il vous reste {left}",
  "offer.cut-off": "Une partie du réseau est coupée : il manque ici des pages offertes.",
  "offer.together":
    "Ensemble, ces documents dépassent vos pages offertes. Rien de plus ne sera débité sans votre accord.",
  "offer.left.pages": { one: "{n} page", other: "{n} pages" },
  "offer.left.sheets": { one: "{n} feuille", other: "{n} feuilles" },
  "offer.left.color": { one: "{n} page couleur", other: "{n} pages couleur" },
  "offer.left.of-which-color": "dont {n} en couleur",
  "offer.pay-anyway": "Imprimer quand même · {total}",
  "offer.ended": {
    one: "{n} page offerte, d'une valeur de {amount}",
    other: "{n} pages offertes, d'une valeur de {amount}",
  },
  "offer.accept": "Accepter · Offert",
  "offer.column": "Offert",
  "portal.offered.refuse": "Il vous reste {left}.",
  "portal.offered.credit": "Il vous reste {left}. Au-delà, c'est payant. Votre crédit : {credit}.",
  "portal.payer.budget": "Budget {name}",
  "portal.payer.establishment": "Vos impressions",
  "portal.payer.free": "Offertes",
  "portal.color-pages": { one: "dont {n} en couleur", other: "dont {n} en couleur" },
  "quota.offered.pages": "Pages offertes",
  "quota.offered.color": "Pages couleur offertes",
  "quota.offered.sheets": "Feuilles offertes",
  "quota.offered.amount": "Montant offert",
  "quota.beyond.refuse": "Au-delà, l'impression est refusée",
  "quota.beyond.credit": "Au-delà, le crédit paie",
  "quota.pays": "Qui paie",
  "quota.pays.cap": "La personne paie. Le quota est un plafond",
  "quota.pays.refuse": "Offert. Au-delà du quota, l'impression est refusée",
  "quota.pays.credit": "Offert. Au-delà du quota, la personne paie",
  "cli.option.pay": "Payer avec le crédit si une coupure prive de pages offertes",
};
