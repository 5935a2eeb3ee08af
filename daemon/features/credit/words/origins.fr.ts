// French texts for the origins of credit (taken, offered, carried over), and for gifts to several people.
import type { Translation } from "#words/shape.ts";
import type { origins as english } from "./origins.en.ts";

export const origins: Translation<typeof english> = {
  "origin.question": "De quel crédit s'agit-il ?",
  "origin.taken": "Encaisser",
  "origin.taken.hint":
    "La personne a payé. Cet argent lui appartient et compte dans les recettes, hors caisse.",
  "origin.taken.till": "La personne a payé. Cet argent lui appartient et entre dans la caisse.",
  "origin.offered": "Offrir",
  "origin.offered.hint": "Un cadeau de l'établissement. Il a une date de fin et n'est jamais remboursé.",
  "origin.carried-over": "Reprendre",
  "origin.carried-over.hint": "Le solde d'un autre logiciel. Il appartient à la personne, hors recettes.",
  "origin.until.hint": "Vide : fin de l'année.",
  "origin.source.question": "Si la liste a une colonne de crédit, de quoi s'agit-il ?",
  "money.offered": "crédit offert",
  "money.carried-over": "solde repris",
  "report.account.carried-over": "soldes repris",
  "audit.movement.carry-over": "solde repris",
  "gift.title": { one: "Offrir du crédit à {n} personne", other: "Offrir du crédit à {n} personnes" },
  "gift.everyone": "Offrir du crédit à tous",
  "gift.reason": "Crédit offert",
  "gift.cost": {
    one: "{amount} pour {n} personne, jusqu'au {day}. Coût : {total} au plus.",
    other: "{amount} pour chacune des {n} personnes, jusqu'au {day}. Coût : {total} au plus.",
  },
  "gift.act": "Offrir {total}",
  "gift.done": {
    one: "{total} offerts à {n} personne, jusqu'au {day}.",
    other: "{total} offerts à {n} personnes : {amount} chacune, jusqu'au {day}.",
  },
  "detail.no-members": "choisissez un groupe qui a des membres",
  "detail.cost-changed": "les membres ont changé, le total est maintenant de {total}",
  "detail.day-over": "choisissez aujourd'hui ou un jour à venir",
  "detail.only-offered": "seul un crédit offert a un dernier jour",
  "import.why.debt-not-carried": "La dette de {what} est ignorée. Une dette ne peut être que reprise.",
  "cli.help.grant.each": "Offrir une fois du crédit à chaque membre d'un groupe ou d'un service",
  "cli.option.gift-to": "Comme group:Atelier ou department:Accueil",
  "cli.usage.gift-to":
    "« {text} » ne désigne aucun groupe. Écrivez par exemple group:Atelier ou department:Accueil.",
  "cli.option.credit-as":
    "Le crédit de la liste est encaissé (taken), offert (offered) ou repris (carried-over)",
  "cli.option.guest-credit-as": "Le crédit de l'invité est encaissé (taken, par défaut) ou offert (offered)",
};
