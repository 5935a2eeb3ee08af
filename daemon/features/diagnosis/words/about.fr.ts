// French texts for the box's version information.

import type { Translation } from "#words/shape.ts";
import type { about as english } from "./about.en.ts";

export const about: Translation<typeof english> = {
  "admin.page.about": "À propos",
  "about.hint": "Version, licence et logiciels utilisés.",
  "about.quoin": "Quoin",
  "about.id": "Numéro du boîtier",
  "about.license": "Licence",
  "about.place": "Adresses et disque",
  "about.data": "Répertoire de données",
  "about.disk": "Espace libre",
  "about.disk.of": "{free} sur {total}",
  "about.packages": "Logiciels libres",
  "about.packages.what": "Quoin utilise ces logiciels libres.",
  "about.packages.show": "Afficher la liste",
  "about.package": "Paquet",
  "about.package.version": "Version du paquet",
  "about.package.unsaid": "non indiquée",
  "about.packages.none": "Liste indisponible",
  "about.packages.none.hint": "Réinstallez Quoin pour l'obtenir.",
};
