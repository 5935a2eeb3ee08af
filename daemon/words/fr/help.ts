// French texts for the manual's pages, apart from the chapters themselves.
import type { help as english } from "../en/help.ts";
import type { Translation } from "../shape.ts";

export const help: Translation<typeof english> = {
  "help.title": "Manuel",
  "help.hint": "Pour imprimer, administrer et installer Quoin.",
  "help.contents": "Sommaire",
  "help.skip": "Aller au texte",
  "help.search": "Chercher dans le manuel",
  "help.search.none": "Aucun résultat. Essayez un autre mot.",
  "help.before": "Précédent",
  "help.after": "Suivant",
  "help.turn": "Pages précédente et suivante",
  "help.to-portal": "Mes documents",
  "help.to-console": "Console",
  "help.nowhere": "Cette page du manuel n'existe pas.",
  "help.nowhere.contents": "Voir le sommaire",
  "help.part.users": "Pour tous ceux qui impriment",
  "help.part.users.hint": "Imprimer, retirer, payer, et que faire quand une imprimante s'arrête.",
  "help.part.administrators": "Pour les administrateurs",
  "help.part.administrators.hint":
    "Préparer imprimantes, prix et comptes ; suivre les impressions et l'argent.",
  "help.part.technicians": "Pour les techniciens",
  "help.part.technicians.hint": "Installer un boîtier, brancher les lecteurs, dépanner.",
  "help.part.reference": "Les mots",
  "help.part.reference.hint": "La définition de chaque mot.",
};
