// French texts for the console's backup page: downloading a backup, and restoring it by command.

import type { Translation } from "#words/shape.ts";
import type { download as english } from "./download.en.ts";

export const download: Translation<typeof english> = {
  "admin.page.backup": "Sauvegarde",
  "backup.hint": "Un seul fichier pour tout restaurer, ici ou sur une autre machine.",
  "backup.take": "Sauvegarder",
  "backup.holds": "Contenu",
  "backup.holds.accounts": "Personnes, cartes, codes[[ et crédit]]",
  "backup.holds.books": "Tous les comptes",
  "backup.holds.printing": "Imprimantes, files, terminaux[[ et prix]]",
  "backup.holds.settings": "Réglages, certificats et clés du boîtier",
  "backup.lacks": "Non compris",
  "backup.lacks.documents": "Les documents en attente",
  "backup.lacks.file": "Un fichier de réglages à part : copiez-le aussi",
  "backup.keep": "Gardez-la en lieu sûr",
  "backup.keep.why":
    "Elle contient les clés du boîtier. Rangez le fichier et sa phrase secrète à deux endroits.",
  "backup.passphrase": "Phrase secrète de cette sauvegarde",
  "backup.passphrase.hint": "12 caractères au moins. Notez-la : le fichier ne s'ouvre pas sans elle.",
  "backup.make": "Télécharger une sauvegarde",
  "backup.making": "Sauvegarde en cours. On peut continuer d'imprimer.",
  "backup.made": "Sauvegarde terminée : {file}, {size}.",
  "backup.restore": "Restaurer",
  "backup.restore.what":
    "Les données actuelles sont remplacées par celles de la sauvegarde. Une copie est gardée.",
};
