// French texts for printing files from the site's cloud storage.

import type { Translation } from "#words/shape.ts";
import type { clouds as english } from "./clouds.en.ts";

export const clouds: Translation<typeof english> = {
  "thing.cloud": "cloud",
  "cloud.title": "Imprimer depuis {cloud}",
  "cloud.permission": "Connectez-vous à {cloud} pour choisir un fichier. Votre mot de passe y reste.",
  "cloud.sign-in": "Se connecter",
  "cloud.open": "Ouvrir {cloud}",
  "cloud.waits": "Autorisez l'accès dans {cloud}, puis revenez ici.",
  "cloud.back": "Retour",
  "cloud.empty": "Ce dossier est vide.",
  "cloud.send": "Envoyer",
  "cloud.sent": "« {name} » est prêt à imprimer.",
  "cloud.account": "Connecté en tant que {login}",
  "cloud.end": "Retirer l'accès",
};
